// ccxt watches a book while the market data gateway is restarted. It prints the prices of its bids.
import ccxt from 'ccxt';
import { pointedHere } from './binance.mjs';
import { retrying } from './binance-rounds.mjs';

setTimeout(() => process.exit(1), 120_000);
const gavel = await pointedHere(ccxt);
const retry = retrying(error => error instanceof ccxt.OperationFailed && !(error instanceof ccxt.ChecksumError));
for (;;) {
  const { bids } = await retry(() => gavel.watchOrderBook('AAPL/USD'));
  console.log(`bids ${Array.from(bids, ([price]) => price)}`);
}
