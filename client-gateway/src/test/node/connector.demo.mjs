// Binance's own connector trades on the demo: see binance-rounds.mjs.
import assert from 'node:assert/strict';
import { apiSocket, eventually, spot, streamSocket } from './binance.mjs';
import { retrying, seen, tradeInRounds } from './binance-rounds.mjs';

const AAPL = 'AAPLUSD';
const STATUS = { NEW: 'open', PARTIALLY_FILLED: 'open', FILLED: 'closed', CANCELED: 'canceled', EXPIRED: 'expired' };
const rest = spot();
const codeOf = error => error.response?.data.code;
const retry = retrying(error => error.isAxiosError &&
  (!error.response || error.response.status >= 500 || [-1003, -1021].includes(codeOf(error))));
assert.ok((await retry(() => rest.exchangeInfo())).data.symbols.some(each => each.symbol === AAPL));

let lastUpdateId;
streamSocket({
  open: () => { lastUpdateId = undefined; },
  message: ({ data }) => {
    if (data.e === 'depthUpdate') {
      if (lastUpdateId) assert.equal(data.U, lastUpdateId + 1);
      lastUpdateId = data.u;
      seen.bookUpdates++;
    } else {
      seen.bestBid = Number(data.b) || seen.bestBid;
    }
  },
}, { combinedStreams: true }).subscribe(['aaplusd@depth@100ms', 'aaplusd@bookTicker']);

let isListening = false;
let lastEventSeq = 0;
const subscribe = () => api.sendSignatureMessage('userDataStream.subscribe.signature');
const api = apiSocket({
  open: subscribe,
  close: () => {
    isListening = false;
    seen.expected.clear();
  },
  message: ({ status, error, event }) => {
    isListening ||= status === 200;
    if (error) setTimeout(() => isListening || subscribe(), 200);
    if (event?.e === 'executionReport') {
      assert.ok(event.I > lastEventSeq, `report ${event.I} came after ${lastEventSeq}`);
      lastEventSeq = event.I;
      seen.onOrder({ clientOrderId: event.c, status: STATUS[event.X], filled: Number(event.z) }, event.I);
    }
  },
});

const order = raw => ({
  id: raw.orderId, clientOrderId: raw.clientOrderId, timestamp: raw.time, status: STATUS[raw.status],
  price: Number(raw.price), amount: Number(raw.origQty), filled: Number(raw.executedQty), cost: raw.cummulativeQuoteQty,
});
const trade = raw => ({
  id: raw.id, order: raw.orderId, timestamp: raw.time, side: raw.isBuyer ? 'buy' : 'sell', amount: Number(raw.qty),
  cost: raw.quoteQty, fee: { cost: raw.commission },
});
const one = ({ data }) => order(data.newOrderResponse ?? data);
const limit = (newClientOrderId, quantity, price) => ({ newClientOrderId, quantity, price, timeInForce: 'GTC' });

await tradeInRounds({
  codeOf,
  listening: () => eventually(() => assert.ok(isListening, 'no user data stream')),
  limitBuy: (...terms) => rest.newOrder(AAPL, 'BUY', 'LIMIT', limit(...terms)).then(one),
  market: (newClientOrderId, side, quantity) =>
    rest.newOrder(AAPL, side.toUpperCase(), 'MARKET', { newClientOrderId, quantity }).then(one),
  edit: (cancelOrderId, ...terms) =>
    rest.cancelAndReplace(AAPL, 'BUY', 'LIMIT', 'STOP_ON_FAILURE', { cancelOrderId, ...limit(...terms) }).then(one),
  fetch: orderId => rest.getOrder(AAPL, { orderId }).then(one),
  cancel: orderId => rest.cancelOrder(AAPL, { orderId }).then(one),
  orders: async startTime => (await rest.allOrders(AAPL, { startTime })).data.map(order),
  trades: async startTime => (await rest.myTrades(AAPL, { startTime })).data.map(trade),
  balances: async () => Object.fromEntries(
    (await rest.account()).data.balances.map(({ asset, free, locked }) => [asset, { free, used: locked }])),
}, retry);
