// Binance's own connector trades AAPL with another trader.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { apiSocket, eventually, has, spot, streamSocket, wsUrl } from './binance.mjs';

const AAPL = 'AAPLUSD';
const { OTHER_KEY, OTHER_SECRET, ED25519_KEY, ED25519_PEM } = process.env;
const rest = spot();
const other = spot(OTHER_KEY, OTHER_SECRET);
const data = request => request.then(answer => answer.data, error => assert.fail(JSON.stringify(error.response?.data)));
const refusal = request => request.then(() => assert.fail('not refused'), error => error.response.data);
const limit = (who, side, quantity, price, more) =>
  data(who.newOrder(AAPL, side, 'LIMIT', { quantity, price, timeInForce: 'GTC', ...more }));
const find = (messages, isMeant) => eventually(() => messages.find(isMeant) ?? assert.fail(`no ${isMeant}`));

afterEach(() => Promise.all([rest.cancelOpenOrders(AAPL), other.cancelOpenOrders(AAPL)]));

test('tells of a trade on every stream and endpoint', async t => {
  const messages = [];
  const socket = streamSocket({ message: each => messages.push(each) }, { combinedStreams: true });
  t.after(() => socket.disconnect());
  socket.subscribe(['depth@100ms', 'depth5', 'trade', 'aggTrade', 'kline_1s', 'ticker', 'miniTicker', 'bookTicker']
    .map(kind => `aaplusd@${kind}`));
  const told = async (kind, isMeant = () => true) =>
    (await find(messages, each => each.stream === `aaplusd@${kind}` && isMeant(each.data))).data;
  await told('depth5');

  await limit(other, 'BUY', 10, 320.14);
  const { fills: [{ tradeId }], transactTime } = await limit(rest, 'SELL', 3, 320);
  const trade = { p: '320.14', q: '3', T: transactTime, m: true };
  has(await told('trade'), { e: 'trade', s: AAPL, t: tradeId, ...trade });
  has(await told('aggTrade'), { a: tradeId, ...trade });
  const { u } = await told('depth@100ms', each => String(each.b) === '320.14,7');
  const book = { lastUpdateId: u, bids: [['320.14', '7']], asks: [] };
  assert.deepEqual(await told('depth5', each => each.lastUpdateId === u), book);
  assert.deepEqual(await data(rest.depth(AAPL)), book);
  has(await told('bookTicker', each => each.B === '7'), { b: '320.14', u });
  await told('ticker', each => each.c === '320.14' && each.B === '7');
  await told('miniTicker', each => each.c === '320.14');
  // The venue's clock moves with its events.
  await eventually(async () =>
    assert.ok((await limit(rest, 'BUY', 1, 1, { timeInForce: 'IOC' })).transactTime > transactTime + 1000));
  const { k } = await told('kline_1s', each => each.k.x && each.k.c === '320.14');
  has(k, { t: transactTime - transactTime % 1000, T: k.t + 999 });

  has((await data(rest.trades(AAPL))).at(-1), { id: tradeId, quoteQty: '960.42', isBuyerMaker: true });
  await eventually(async () => has((await data(rest.historicalTrades(AAPL, { fromId: tradeId })))[0], { id: tradeId }));
  has((await data(rest.aggTrades(AAPL, { startTime: transactTime, endTime: transactTime })))[0], trade);
  assert.deepEqual(await data(rest.aggTrades(AAPL, { startTime: transactTime + 1 })), []);
  assert.deepEqual(await data(rest.uiklines(AAPL, '1s', { endTime: k.t, limit: 1 })),
    [[k.t, k.o, k.h, k.l, k.c, k.v, k.T, k.q, k.n, k.V, k.Q, '0']]);
  assert.ok(Math.abs((await data(rest.avgPrice(AAPL))).price - 320) < 1);
  assert.deepEqual(await data(rest.tickerPrice('', [AAPL])), [{ symbol: AAPL, price: '320.14' }]);
  has(await data(rest.bookTicker(AAPL)), { bidQty: '7', askPrice: '0' });
  has(await data(rest.ticker24hr(AAPL, [], 'MINI')), { lastPrice: '320.14', bidPrice: undefined });
  assert.deepEqual((await data(rest.exchangeInfo({ symbol: AAPL }))).symbols.map(each => each.symbol), [AAPL]);
});

test('subscribes by message, and tells of a level that came and went within one update', async t => {
  const messages = [];
  const socket = streamSocket({ message: each => messages.push(each) });
  t.after(() => socket.disconnect());
  socket.bookTicker(AAPL);
  await find(messages, each => each.s === AAPL);
  const ask = (id, method, ...params) => {
    socket.send(JSON.stringify({ id, method, params }));
    return find(messages, each => each.id === id);
  };
  has(await ask(1, 'SUBSCRIBE', 'aaplusd@depth'), { result: null });
  await ask(2, 'UNSUBSCRIBE', 'aaplusd@bookTicker');
  has(await ask(3, 'LIST_SUBSCRIPTIONS'), { result: ['aaplusd@depth'] });
  await ask(4, 'SET_PROPERTY', 'combined', true);
  has(await ask(5, 'GET_PROPERTY', 'combined'), { result: true });
  const prices = ['301.00', '302.00', '303.00', '304.00'];
  for (const price of prices) await rest.cancelOrder(AAPL, { orderId: (await limit(rest, 'BUY', 1, price)).orderId });
  for (const price of prices) await find(messages, each => each.data?.b.some(level => String(level) === `${price},0`));
});

test('shares /stream with Alpaca', async t => {
  const messages = [];
  const socket = streamSocket({ open: () => socket.bookTicker(AAPL), message: each => messages.push(each) });
  t.after(() => socket.disconnect());
  socket.initConnect(`${wsUrl}/stream`);
  await find(messages, each => each.stream === 'aaplusd@bookTicker');
});

test('pages through orders and trades', async () => {
  await limit(other, 'SELL', 3, 320);
  const placed = [await limit(rest, 'BUY', 1, 320), await limit(rest, 'BUY', 1, 320), await limit(rest, 'BUY', 1, 320)];
  const [a, b, c] = placed.map(order => order.orderId);
  const ids = async request => (await data(request)).map(row => row.orderId);
  assert.deepEqual(await ids(rest.allOrders(AAPL, { limit: 2 })), [b, c]);
  assert.deepEqual(await ids(rest.allOrders(AAPL, { orderId: a, limit: 2 })), [a, b]);
  assert.deepEqual(await ids(rest.myTrades(AAPL, { limit: 2 })), [b, c]);
  assert.deepEqual(await ids(rest.myTrades(AAPL, { fromId: placed[0].fills[0].tradeId, limit: 2 })), [a, b]);
  assert.deepEqual(await ids(rest.myTrades(AAPL, { orderId: b })), [b]);
});

test('tests an order, acknowledges one, trails a stop, and tells of half a replace', async () => {
  assert.deepEqual(await data(rest.newOrderTest(AAPL, 'BUY', 'LIMIT_MAKER', { quantity: 1, price: 300 })), {});
  assert.deepEqual(await data(rest.openOrders()), []);
  has(await data(rest.newOrder(AAPL, 'SELL', 'STOP_LOSS', { quantity: 1, trailingDelta: 1000 })),
    { stopPrice: '288.00', isWorking: false });
  const signer = spot(ED25519_KEY, '', { privateKey: ED25519_PEM, privateKeyAlgo: 'Ed25519' });
  has(await limit(signer, 'BUY', 1, 300, { newClientOrderId: 'ack', newOrderRespType: 'ACK' }), { status: undefined });
  const replace = (mode, quantity) => refusal(
    rest.cancelAndReplace(AAPL, 'BUY', 'LIMIT_MAKER', mode, { cancelOrigClientOrderId: 'ack', quantity, price: 300 }));
  has((await replace('STOP_ON_FAILURE', 999_999_999)).data, { cancelResult: 'SUCCESS', newOrderResult: 'FAILURE' });
  has((await replace('ALLOW_FAILURE', 1)).data, { cancelResult: 'FAILURE', newOrderResult: 'SUCCESS' });
  has(await refusal(rest.createListenKey()), { code: -1020 });
});

test('has one order cancel the other', async () => {
  const legs = list => list.orderReports.map(leg => `${leg.type} ${leg.price} ${leg.stopPrice} ${leg.status}`);
  const old = await data(rest.signRequest('POST', '/api/v3/order/oco',
    { symbol: AAPL, side: 'BUY', quantity: 1, price: 300, stopPrice: 340, listClientOrderId: 'old' }));
  assert.deepEqual(legs(old), ['STOP_LOSS 0 340.00 NEW', 'LIMIT_MAKER 300.00 0 NEW']);
  assert.deepEqual(await data(rest.getOpenOCOOrders()), [old]);
  has(await data(rest.cancelOCOOrder(AAPL, { listClientOrderId: 'old' })), { listOrderStatus: 'ALL_DONE' });

  const { orderListId } = await data(rest.newOCOOrder(AAPL, 'SELL', 2, 'LIMIT_MAKER', 'STOP_LOSS_LIMIT',
    { abovePrice: 330, belowStopPrice: 319, belowPrice: 318, belowTimeInForce: 'GTC' }));
  await limit(other, 'BUY', 3, 319);
  await limit(rest, 'SELL', 1, 319);
  assert.deepEqual(legs(await data(rest.getOCOOrder({ orderListId }))),
    ['STOP_LOSS_LIMIT 318.00 319.00 FILLED', 'LIMIT_MAKER 330.00 0 EXPIRED']);
});

test('reports its own orders in order on the WebSocket API', async t => {
  const messages = [];
  const api = await new Promise(open => apiSocket({ open, message: each => messages.push(each) }));
  t.after(() => api.disconnect());
  const answer = id => find(messages, each => each.id === id);
  api.sendSignatureMessage('userDataStream.subscribe.signature', { id: 'listen' });
  has(await answer('listen'), { status: 200, result: { subscriptionId: 0 } });
  api.newOrder(AAPL, 'BUY', 'LIMIT', { id: 'place', quantity: 5, price: 320.1, timeInForce: 'GTC' });
  const { orderId } = (await answer('place')).result;
  await limit(other, 'SELL', 2, 320);
  api.cancelOrder(AAPL, { id: 'cancel', orderId });
  has((await answer('cancel')).result, { status: 'CANCELED', executedQty: '2' });
  await find(messages, each => each.event?.x === 'CANCELED');
  assert.deepEqual(messages.filter(each => each.event?.x).map(({ event: { i, x, X, l, z } }) => [i, x, X, l, z]), [
    [orderId, 'NEW', 'NEW', '0', '0'],
    [orderId, 'TRADE', 'PARTIALLY_FILLED', '2', '2'],
    [orderId, 'CANCELED', 'CANCELED', '0', '2']]);

  api.sendSignatureMessage('userDataStream.subscribe.signature', { id: 'twice' });
  has((await answer('twice')).error, { code: -2035 });
  api.sendMessage('userDataStream.unsubscribe');
  api.sendSignatureMessage('userDataStream.subscribe.signature', { id: 'again' });
  has(await answer('again'), { status: 200 });
});
