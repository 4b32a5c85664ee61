// ccxt trades on the demo: see binance-rounds.mjs.
import assert from 'node:assert/strict';
import ccxt from 'ccxt';
import { pointedHere } from './binance.mjs';
import { retrying, seen, tradeInRounds } from './binance-rounds.mjs';

const AAPL = 'AAPL/USD';
const gavel = await pointedHere(ccxt);
const isPassing = error => error instanceof ccxt.OperationFailed && !(error instanceof ccxt.ChecksumError);
const retry = retrying(isPassing);
// When a logon fails, ccxt tells its caller, and also rejects a promise of its own that nobody awaits.
process.on('unhandledRejection', error => {
  if (!isPassing(error)) throw error;
});
await retry(() => gavel.loadMarkets(true));

async function watchBook() {
  for (;;) {
    const { bids, asks } = await retry(() => gavel.watchOrderBook(AAPL));
    assert.ok(!bids.length || !asks.length || bids[0][0] < asks[0][0], `crossed book: ${bids[0]} / ${asks[0]}`);
    seen.bestBid = bids[0]?.[0] ?? seen.bestBid;
    seen.bookUpdates++;
  }
}

async function watchOrders() {
  for (;;) {
    const orders = await retry(() => gavel.watchOrders(AAPL).catch(error => {
      seen.expected.clear();
      throw error;
    }));
    orders.forEach(order => seen.onOrder(order, Number(order.info.I)));
  }
}

await Promise.all([watchBook(), watchOrders(), tradeInRounds({
  codeOf: error => error instanceof ccxt.OrderNotFound ? -2011 : Number(/"code":(-\d+)/.exec(error.message)?.[1]),
  listening: () => gavel.authenticate(),
  limitBuy: (clientOrderId, amount, price) => gavel.createOrder(AAPL, 'limit', 'buy', amount, price, { clientOrderId }),
  market: (clientOrderId, side, amount) => gavel.createOrder(AAPL, 'market', side, amount, undefined, { clientOrderId }),
  edit: (id, clientOrderId, amount, price) => gavel.editOrder(id, AAPL, 'limit', 'buy', amount, price, { clientOrderId }),
  fetch: id => gavel.fetchOrder(id, AAPL),
  cancel: id => gavel.cancelOrder(id, AAPL),
  orders: since => gavel.fetchOrders(AAPL, since),
  trades: since => gavel.fetchMyTrades(AAPL, since),
  balances: () => gavel.fetchBalance(),
}, retry)]);
