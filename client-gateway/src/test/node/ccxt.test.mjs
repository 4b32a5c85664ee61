// ccxt trades BTC/USD, in which nothing has happened before, with another trader. Fees: 0.1% maker, 0.2% taker.
import assert from 'node:assert/strict';
import { after, afterEach, test } from 'node:test';
import ccxt from 'ccxt';
import { eventually, has, pointedHere } from './binance.mjs';

const BTC = 'BTC/USD';
const { OTHER_KEY, OTHER_SECRET, ED25519_KEY, ED25519_PEM } = process.env;
const client = options => pointedHere(ccxt, { enableRateLimit: false, ...options });
const gavel = await client();
const other = await client({ apiKey: OTHER_KEY, secret: OTHER_SECRET });
const limit = (who, side, amount, price, params) => who.createOrder(BTC, 'limit', side, amount, price, params);
const sides = book => [book.bids, book.asks].map(side => Array.from(side, ([price, amount]) => [price, amount]));

afterEach(() => Promise.all([gavel.cancelAllOrders(BTC), other.cancelAllOrders(BTC)]));
after(() => gavel.close());

test('loads the markets', async () => {
  const markets = await gavel.loadMarkets();
  assert.deepEqual(Object.keys(markets).sort(), ['AAPL/USD', BTC]);
  has(markets[BTC], { id: 'BTCUSD', spot: true, active: true });
  has(markets[BTC].precision, { price: 0.1, amount: 0.001 });
  assert.ok(Math.abs(await gavel.fetchTime() - Date.now()) < 30_000);
  assert.deepEqual([await gavel.fetchTrades(BTC), await gavel.fetchOHLCV(BTC)], [[], []]);
  has(await gavel.fetchTicker(BTC), { last: undefined, baseVolume: 0 });
});

test('creates, fetches, edits and cancels, each once', async () => {
  const order = await limit(gavel, 'buy', 0.5, 900.1, { clientOrderId: 'one' });
  has(await limit(gavel, 'buy', 0.5, 900.1, { clientOrderId: 'one' }), { info: order.info });
  await assert.rejects(limit(gavel, 'buy', 0.6, 900.1, { clientOrderId: 'one' }), /Duplicate order/);
  has(await gavel.fetchOrder(order.id, BTC), { clientOrderId: 'one', status: 'open', price: 900.1, remaining: 0.5 });

  const edit = clientOrderId => gavel.editOrder(order.id, BTC, 'limit', 'buy', 0.25, 901, { clientOrderId });
  const { id } = await edit('two');
  has(await edit('two'), { id, amount: 0.25, price: 901 });
  await assert.rejects(edit('three'), /"code":-2022/);
  assert.deepEqual((await gavel.fetchOpenOrders(BTC)).map(each => each.id), [id]);

  has(await gavel.cancelOrder(id, BTC), { id, status: 'canceled' });
  await assert.rejects(gavel.cancelOrder(id, BTC), ccxt.OrderNotFound);
  assert.deepEqual((await gavel.fetchCanceledOrders(BTC)).map(each => each.clientOrderId), ['one', 'two']);
});

test('tells fills, fees and balances to the last decimal, by REST and on the streams', async () => {
  const before = await gavel.fetchBalance();
  await gavel.authenticate();
  const watched = Promise.all([gavel.watchOrders(BTC), gavel.watchMyTrades(BTC), gavel.watchBalance()]);
  await limit(other, 'sell', 0.1, 1000);
  await limit(other, 'sell', 0.3, 1100);
  const order = await gavel.createOrder(BTC, 'market', 'buy', 0.2);
  has(order, { status: 'closed', filled: 0.2, cost: 210, average: 1050 });

  const brief = trades => Array.from(trades, each => [each.price, each.amount, each.fee.cost, each.takerOrMaker]);
  const taken = [[1000, 0.1, 0.2, 'taker'], [1100, 0.1, 0.22, 'taker']];
  assert.deepEqual(brief(await gavel.fetchMyTrades(BTC)), taken);
  assert.deepEqual(brief(await other.fetchMyTrades(BTC)), [[1000, 0.1, 0.1, 'maker'], [1100, 0.1, 0.11, 'maker']]);
  const plus = (asset, change) => Number(ccxt.Precise.stringAdd(String(before.free[asset]), change));
  const free = { USD: plus('USD', '-210.42'), BTC: plus('BTC', '0.2') };
  has((await gavel.fetchBalance()).free, free);
  has((await other.fetchBalance()).used, { BTC: 0.2 });
  await watched;
  await eventually(() => {
    has(gavel.orders.at(-1), { id: order.id, status: 'closed', cost: 210 });
    assert.deepEqual(brief(gavel.myTrades), taken);
    has(gavel.balance.spot.free, free);
  });
});

test('tells the public of those trades', async () => {
  await limit(other, 'buy', 0.3, 990);
  const day = { open: 1000, high: 1100, low: 1000, last: 1100, baseVolume: 0.2, quoteVolume: 210 };
  await eventually(async () => has(await gavel.fetchTicker(BTC), { ...day, percentage: 10, bid: 990, bidVolume: 0.3 }));
  has((await gavel.fetchTickers())[BTC], day);
  has(await gavel.watchTicker(BTC), day);
  has((await gavel.watchBidsAsks([BTC]))[BTC], { bid: 990 });
  const trades = await gavel.fetchTrades(BTC);
  assert.deepEqual(trades.map(each => [each.price, each.side]), [[1000, 'buy'], [1100, 'buy']]);
  await eventually(async () => assert.deepEqual(await gavel.fetchTrades(BTC, trades[0].timestamp, 1), [trades[0]]));
  for (const timeframe of Object.keys(gavel.timeframes)) {
    const [first] = await gavel.fetchOHLCV(BTC, timeframe);
    assert.deepEqual(first.slice(1), [1000, 1100, 1000, 1100, 0.2], timeframe);
    assert.deepEqual(await gavel.fetchOHLCV(BTC, timeframe, 1, 1), [first], timeframe);
  }
  assert.equal((await gavel.watchOHLCV(BTC, '4h')).at(-1)[4], 1100);
});

test('keeps a book that is fetched while it changes', async () => {
  let isChanging = true;
  const changing = (async () => {
    for (let i = 0; isChanging; i++) {
      const { id } = await (i % 2 ? limit(other, 'buy', 0.001, 990 - i % 7) : limit(other, 'sell', 0.001, 1010 + i));
      if (i % 3) await other.cancelOrder(id, BTC);
    }
  })();
  let book;
  try {
    for (let i = 0; i < 20; i++) book = await gavel.watchOrderBook(BTC);
  } finally {
    isChanging = false;
  }
  await changing;
  await eventually(async () => assert.deepEqual(sides(book), sides(await gavel.fetchOrderBook(BTC, 1000))));
  assert.ok(book.bids.length && book.asks.length);
});

test('places each kind of order', async () => {
  await limit(other, 'sell', 1, 1100);
  has(await limit(gavel, 'buy', 1, 900, { postOnly: true }), { status: 'open', postOnly: true });
  has(await limit(gavel, 'buy', 1, 900, { timeInForce: 'IOC' }), { status: 'expired' });
  has(await limit(gavel, 'buy', 2, 1100, { timeInForce: 'FOK' }), { status: 'expired', filled: 0 });
  has((await limit(gavel, 'buy', 1, 900, { icebergQty: '0.1' })).info, { icebergQty: '0.100' });
  has(await limit(gavel, 'sell', 1, 790, { triggerPrice: 800 }), { status: 'open', triggerPrice: 800 });
  has(await gavel.createMarketBuyOrderWithCost(BTC, 111), { filled: 0.1, cost: 110 });
  has((await limit(gavel, 'sell', 1, 900, { selfTradePrevention: 'expire_taker' })).info, { status: 'EXPIRED_IN_MATCH' });
  assert.equal((await gavel.cancelAllOrders(BTC)).length, 3);
});

test('tells errors apart', async () => {
  await limit(other, 'sell', 1, 1100);
  await assert.rejects(limit(gavel, 'buy', 900_000, 1000), ccxt.InsufficientFunds);
  await assert.rejects(limit(gavel, 'buy', 1, 1100, { postOnly: true }), ccxt.OrderImmediatelyFillable);
  await assert.rejects(limit(gavel, 'buy', 2_000_000, 1), ccxt.InvalidOrder);
  await assert.rejects(gavel.fetchOrder('77', BTC), ccxt.OrderNotFound);
  await assert.rejects(gavel.publicGetDepth({ symbol: 'NOPE' }), ccxt.BadSymbol);
  await assert.rejects((await client({ secret: 'wrong' })).fetchBalance(), ccxt.AuthenticationError);
  assert.ok((await gavel.fetchOrders(BTC)).every(order => order.status !== 'rejected'));
});

test('trades over the WebSocket API', async () => {
  const first = await gavel.createOrderWs(BTC, 'limit', 'buy', 1, 900);
  const { id } = await gavel.editOrderWs(first.id, BTC, 'limit', 'buy', 2, 901);
  has(await gavel.fetchOrderWs(id, BTC), { status: 'open', amount: 2 });
  assert.deepEqual((await gavel.fetchOpenOrdersWs(BTC)).map(each => each.id), [id]);
  has(await gavel.cancelOrderWs(id, BTC), { status: 'canceled' });
  await assert.rejects(gavel.cancelOrderWs(id, BTC), ccxt.OrderNotFound);
  assert.deepEqual((await gavel.fetchBalanceWs()).info.balances, (await gavel.fetchBalance()).info.balances);
});

test('places an OCO with the three ids that it makes itself', async () => {
  const symbol = 'BTCUSD';
  const list = await gavel.privatePostOrderListOco({
    symbol, side: 'SELL', quantity: 1,
    aboveType: 'LIMIT_MAKER', abovePrice: 2000, belowType: 'STOP_LOSS', belowStopPrice: 500,
  });
  const sent = new URLSearchParams(gavel.last_request_body);
  const ids = ['list', 'below', 'above'].map(name => sent.get(`${name}ClientOrderId`));
  assert.deepEqual([list.listClientOrderId, ...list.orders.map(leg => leg.clientOrderId)], ids);
  has(await gavel.privateDeleteOrder({ symbol, origClientOrderId: ids[1] }), { status: 'CANCELED' });
});

test('signs with Ed25519', async t => {
  const signer = await client({ apiKey: ED25519_KEY, secret: ED25519_PEM });
  t.after(() => signer.close());
  const { id } = await limit(signer, 'buy', 1, 900);
  has(await signer.cancelOrderWs(id, BTC), { status: 'canceled' });
});
