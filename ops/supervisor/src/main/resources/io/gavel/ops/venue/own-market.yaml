# The venue's reference data. Once the hosts run, apply it from this folder: ./gavel apply market.yaml --venue .
# docs/operating/market-file.md has all keys. A venue never forgets an asset or a participant.

dayRoll: 00:00 UTC

assets:
  - {symbol: USD, decimals: 4}

#instruments:
#  - {symbol: ACME, quote: USD, tick: 0.01, lot: 1}

# Each new participant's password is made in secrets/NAME.password, beside this file. No host gets it.
participants:
  - {name: house}
  # Name three people or more. Each adds a second factor at his first logon to the console.
  #- {name: NAME, role: OPERATOR}

accounts:
  - {name: house}

# Rates are in basis points.
feeAccount: house
fees:
  - {class: 0, maker: 1, taker: 2, auction: 1}
