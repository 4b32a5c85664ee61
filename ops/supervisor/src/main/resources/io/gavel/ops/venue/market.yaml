# The venue's reference data. The first "./gavel up" applies it, and after a change "./gavel apply market.yaml" does.
# docs/operating/market-file.md has all keys. A list may also be the name of a CSV file.
# Assets, participants and opening balances are for good: edit the examples before the first start of a real venue.

dayRoll: 00:00 UTC

assets:
  - {symbol: USD, decimals: 4}
  - {symbol: BTC, decimals: 8}

instruments:
  - {symbol: AAPL, quote: USD, tick: 0.01, lot: 1}
  - {symbol: BTC/USD, tick: 0.1, lot: 0.001}

# A new participant's password is in secrets/NAME.password, which is made where it is missing.
participants:
  # The client gateway logs on as this one.
  - {name: gateway, role: GATEWAY}
  - {name: house}
  - {name: alice}
  - {name: bob}

accounts:
  - {name: house}
  - {name: alice}
  - {name: bob}

openingBalances:
  - {account: alice, asset: USD, amount: 1000000}
  - {account: bob, asset: AAPL, amount: 1000}
  - {account: bob, asset: BTC, amount: 10}

# Rates are in basis points.
feeAccount: house
fees:
  - {class: 0, maker: 1, taker: 2, auction: 1}

fixSessions:
  - {compId: ALICE, participant: alice}
