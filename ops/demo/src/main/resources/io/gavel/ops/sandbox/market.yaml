# What "./gavel sandbox" lists where it is given no file. The shares keep New York's hours, and the pair never closes.

assets:
  - {symbol: USD, decimals: 4}
  - {symbol: BTC, decimals: 8}

calendars:
  - {group: 1, zone: America/New_York}

instruments:
  - {symbol: AAPL, group: 1, referencePrice: 320}
  - {symbol: MSFT, group: 1, referencePrice: 510}
  - {symbol: BTC/USD, tick: 0.1, lot: 0.001, referencePrice: 60000}
