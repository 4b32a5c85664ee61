assets: [{symbol: USD, decimals: 4}]
instruments: [{symbol: AAPL, quote: USD, tick: 0.01, lot: 1}]
participants: [{name: alice}, {name: bob}]
accounts: [{name: alice}, {name: bob}]
openingBalances:
  - {account: alice, asset: USD, amount: 1000000}
  - {account: bob, asset: AAPL, amount: 1000}
