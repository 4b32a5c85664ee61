// Alpaca's SDK over every endpoint and the stream. OTHER_KEY and OTHER_SECRET are those of the counterparty.
import assert from 'node:assert/strict';
import { after, beforeEach, test } from 'node:test';
import { cashOf, connect, exact, listen, streamUrl, until } from './alpaca.mjs';

const symbol = 'AAPL';
const me = connect();
const other = connect(process.env.OTHER_KEY, process.env.OTHER_SECRET);
const { orders, positions } = me;
const heard = await listen(me);
const exits = { takeProfit: { limitPrice: 110 }, stopLoss: { stopPrice: 90, limitPrice: 89 } };

const limit = (who, side, qty, limitPrice, more) => who.orders.limit({ symbol, side, qty, limitPrice, ...more });
const get = ({ id }) => orders.getOrderByOrderID({ orderId: id });
const cancel = ({ id }) => orders.deleteOrderByOrderID({ orderId: id });
const replace = ({ id }, patchOrderRequest) => orders.patchOrderByOrderId({ orderId: id, patchOrderRequest });
const ids = list => list.map(each => each.id);
const has = (actual, expected) =>
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map(name => [name, actual[name] ?? null])), expected);

async function tradeAt(price) {
  await limit(other, 'buy', 1, price);
  await limit(me, 'sell', 1, price);
}

/** Compares all that the stream told of some orders, in its order, and returns it. */
async function told(expected, stream = heard) {
  const updates = () => stream.updates.filter(update => expected.some(([, order]) => order.id === update.order.id));
  await until('the stream tells ' + expected.map(([event]) => event), () => updates().length >= expected.length);
  assert.deepEqual(updates().map(each => [each.event, each.order.id]), expected.map(([event, { id }]) => [event, id]));
  return updates();
}

beforeEach(() => Promise.all([me, other].map(who => who.orders.deleteAllOrders())));
after(heard.close);

test('lists assets, and tells the time', async () => {
  const [pair, ...more] = await me.assets.getV2Assets({ assetClass: 'crypto', status: 'active' });
  has(pair, { symbol: 'BTC/USD', fractionable: true, minOrderSize: '0.001', priceIncrement: '0.1', tradable: true });
  assert.deepEqual(more, []);
  for (const symbolOrAssetId of ['BTC/USD', 'BTCUSD', pair.id]) {
    assert.deepEqual(await me.assets.getV2AssetsSymbolOrAssetId({ symbolOrAssetId }), pair);
  }
  const clock = await me.clock.legacyClock();
  assert.ok(clock.isOpen && clock.nextClose > clock.timestamp);
  const days = await me.calendar.legacyCalendar({ start: new Date('2030-01-01'), end: new Date('2030-01-02') });
  assert.deepEqual(days.map(day => day.open + '-' + day.close), ['00:00-23:59', '00:00-23:59']);
});

test('fills in parts, and values the position', async context => {
  const before = await positions.getOpenPosition({ symbolOrAssetId: symbol });
  await limit(other, 'sell', 3, 100);
  await limit(other, 'sell', 1, 101);
  const stream = me.stream({ url: streamUrl });
  context.after(() => stream.disconnect());
  stream.connect();
  const order = await me.submitAndWait({ symbol, side: 'buy', type: 'market', qty: 4 }, { stream });
  has(order, { status: 'filled', filledQty: '4', filledAvgPrice: '100.25', type: 'market' });
  assert.deepEqual(await get(order), order);
  const qty = +before.qty + 4;
  has((await told([['new', order], ['partial_fill', order], ['fill', order]]))[2],
    { price: '101', qty: '1', positionQty: `${qty}` });
  const position = () => positions.getOpenPosition({ symbolOrAssetId: order.assetId });
  await until('the price is fresh', async () => (await position()).currentPrice === '101', 200);
  has(await position(), { qty: `${qty}`, marketValue: `${qty * 101}`, unrealizedPl: '3' });
  const account = await me.account.getAccount();
  assert.equal(exact(account.equity),
    (await positions.getAllOpenPositions()).reduce((sum, each) => sum + exact(each.marketValue), exact(account.cash)));
  assert.deepEqual((await me.collectActivities({ orderId: order.id })).map(each => each.netAmount ?? each.cumQty),
    ['-0.202', '4', '-0.6', '3']);
});

test('answers an order that is sent again as before', async () => {
  const order = await limit(me, 'buy', 1, 50, { clientOrderId: 'twice' });
  assert.deepEqual(await limit(me, 'buy', 1, 50, { clientOrderId: 'twice' }), order);
  await cancel(order);
  await assert.rejects(limit(me, 'buy', 1, 50, { clientOrderId: 'twice' }), { status: 422, code: 40010001 });
  await assert.rejects(limit(me, 'buy', 2, 50, { clientOrderId: 'twice' }), { status: 422, code: 40010001 });
  await assert.rejects(cancel(order), { status: 422, message: /already in "canceled" state/ });
  has((await orders.getAllOrders({ status: 'all' }))[0], { id: order.id, status: 'canceled' });
});

test('rejects what the account cannot pay', async () => {
  await assert.rejects(limit(me, 'buy', 9e8, 100, { clientOrderId: 'dear' }), { status: 403, code: 40310000 });
  await told([['rejected', await orders.getOrderByClientOrderId({ clientOrderId: 'dear' })]]);
});

test('makes a new order of each replace, also for a stream that began later', async context => {
  const first = await limit(me, 'buy', 5, 50, { clientOrderId: 'first' });
  await limit(other, 'sell', 2, 50);
  const second = await replace(first, { limitPrice: '51', clientOrderId: 'second' });
  const late = await listen(me);
  context.after(late.close);
  const third = await replace(second, { qty: '7' });
  has(third, { replaces: second.id, qty: '7', limitPrice: '51', filledQty: '2', status: 'partially_filled' });
  has(await replace(first, { limitPrice: '51', clientOrderId: 'second' }), { id: second.id, status: 'replaced' });
  has(await orders.getOrderByClientOrderId({ clientOrderId: 'first' }),
    { status: 'replaced', replacedBy: second.id, limitPrice: '50', qty: '5' });
  await assert.rejects(cancel(first), { status: 422 });
  await assert.rejects(replace(first, { qty: '9' }), { status: 422 });
  await assert.rejects(replace(first, { limitPrice: '52', clientOrderId: 'second' }), { status: 422 });
  await assert.rejects(replace(third, { qty: '9', timeInForce: 'gtc' }), { status: 422 });
  assert.deepEqual(ids(await orders.getAllOrders({ status: 'closed', limit: 2 })), ids([second, first]));
  assert.deepEqual(ids(await orders.deleteAllOrders()), [third.id]);
  await told([['replaced', second], ['new', third], ['canceled', third]], late);
});

test('spends a notional, and knows each time in force', async () => {
  await limit(other, 'sell', 1, 50000, { symbol: 'BTC/USD' });
  has(await get(await orders.market({ symbol: 'BTCUSD', side: 'buy', notional: 520 })),
    { symbol: 'BTC/USD', notional: '520', qty: null, filledQty: '0.01', status: 'filled' });
  for (const [timeInForce, status] of Object.entries({ gtc: 'new', cls: 'new', ioc: 'canceled', fok: 'canceled' })) {
    has(await get(await limit(me, 'buy', 1, 50, { timeInForce })), { timeInForce, status });
  }
  await assert.rejects(limit(me, 'buy', 1, 50, { timeInForce: 'opg' }), { status: 422 });
});

test('stops, and trails', async () => {
  await tradeAt(100);
  const sell = { symbol, side: 'sell', qty: 1 };
  has(await replace(await orders.stop({ ...sell, stopPrice: 80 }), { stopPrice: '81' }),
    { type: 'stop', stopPrice: '81', limitPrice: null });
  has(await orders.stopLimit({ ...sell, stopPrice: 80, limitPrice: 79 }), { type: 'stop_limit', limitPrice: '79' });
  has(await orders.trailingStop({ ...sell, trailPercent: 12.5 }), { trailPercent: '12.5', stopPrice: '87.5' });
  const trailing = await orders.trailingStop({ ...sell, trailPrice: 2 });
  await tradeAt(105);
  await limit(other, 'buy', 1, 102);
  await tradeAt(103);
  has(await get(trailing), { type: 'trailing_stop', trailPrice: '2', stopPrice: '103', filledAvgPrice: '102' });
});

test('hands the rest of an OCO to its stop-loss', async () => {
  await tradeAt(100);
  const profit = await orders.oco({ symbol, side: 'sell', qty: 5, ...exits });
  has(profit, { orderClass: 'oco', type: 'limit', limitPrice: '110', stopPrice: null });
  await assert.rejects(replace(profit.legs[0], { stopPrice: '92', limitPrice: '91' }), { status: 422 });
  const loss = await replace(profit.legs[0], { stopPrice: '92' });
  has(loss, { status: 'held', type: 'stop_limit', stopPrice: '92', limitPrice: '89', replaces: profit.legs[0].id });
  await limit(other, 'buy', 2, 110);
  await tradeAt(92);
  has(await get(loss), { status: 'new', qty: '3' });
  const larger = await replace(loss, { qty: '4' });
  await limit(other, 'buy', 9, 89);
  await told([['new', profit], ['held', loss], ['partial_fill', profit], ['canceled', profit], ['new', loss],
    ['replaced', loss], ['new', larger], ['fill', larger]]);
  has(await get(profit), { qty: '5', filledQty: '2', filledAvgPrice: '110' });
  has(await get(larger), { qty: '4', filledQty: '4', filledAvgPrice: '89' });
});

test('starts the legs of a bracket when its entry is filled', async () => {
  const entry = await orders.bracket({ symbol, side: 'buy', qty: 2, limitPrice: 100, ...exits });
  const [profit, loss] = entry.legs;
  has(profit, { orderClass: 'bracket', side: 'sell', status: 'held', qty: '2', limitPrice: '110' });
  has(await orders.getOrderByClientOrderId({ clientOrderId: loss.clientOrderId }), { id: loss.id });
  assert.deepEqual(await orders.getAllOrders({ nested: true }), [entry]);
  await assert.rejects(replace(profit, { limitPrice: '111' }), { status: 422 });
  await limit(other, 'sell', 2, 100);
  assert.deepEqual(ids(await orders.getAllOrders({ side: 'sell' })), ids([loss, profit]));
  const higher = await replace(profit, { limitPrice: '111' });
  await limit(other, 'buy', 2, 111);
  await told([['new', entry], ['fill', entry], ['new', profit], ['replaced', profit], ['new', higher],
    ['fill', higher], ['canceled', loss]]);
  assert.deepEqual((await get(entry)).legs.map(leg => leg.status), ['filled', 'canceled']);
});

test('cancels an OTO as a whole, or starts its one leg', async () => {
  const oto = () => orders.oto({ symbol, side: 'buy', qty: 2, limitPrice: 100, stopLoss: { stopPrice: 90 } });
  const cancelled = await oto();
  await limit(other, 'sell', 1, 100);
  await cancel(cancelled.legs[0]);
  await told([['new', cancelled], ['partial_fill', cancelled], ['canceled', cancelled], ['canceled', cancelled.legs[0]]]);
  const { legs: [leg] } = await oto();
  await limit(other, 'sell', 2, 100);
  has(await get(leg), { orderClass: 'oto', type: 'stop', side: 'sell', status: 'new' });
  assert.deepEqual(ids(await orders.deleteAllOrders()), [leg.id]);
});

test('guards the part that a market entry got, and sells nothing that its exit could not buy back', async () => {
  await limit(other, 'sell', 1, 100);
  const partial = await get(await orders.bracket({ symbol, side: 'buy', qty: 3, ...exits }));
  assert.deepEqual([partial, ...partial.legs].map(each => `${each.status} ${each.qty}`), ['canceled 3', 'new 1', 'held 1']);
  await limit(other, 'buy', 1, 100);
  const entry = await orders.oto({ symbol, side: 'sell', qty: 1, stopLoss: { stopPrice: 5e6, limitPrice: 5e6 } });
  has(await get(entry), { status: 'canceled', filledQty: '0' });
  has(await get(entry.legs[0]), { status: 'canceled', side: 'buy' });
  await told([['new', entry], ['canceled', entry], ['canceled', entry.legs[0]]]);
  await limit(me, 'sell', 1, 100);
});

test('closes positions', async () => {
  const { qty } = await positions.getOpenPosition({ symbolOrAssetId: symbol });
  await limit(other, 'buy', qty, 1);
  has(await positions.deleteOpenPosition({ symbolOrAssetId: symbol, percentage: 10 }), { qty: `${Math.floor(qty / 10)}` });
  has(await positions.deleteOpenPosition({ symbolOrAssetId: symbol, qty: 3 }), { qty: '3', side: 'sell' });
  await limit(me, 'sell', 1, 200);
  const closeAll = async cancelOrders => (await me.closeAllPositions({ cancelOrders })).map(each => each.status);
  assert.deepEqual(await closeAll(false), [403, 200]);
  assert.deepEqual(await closeAll(true), [200, 200]);
  await assert.rejects(positions.getOpenPosition({ symbolOrAssetId: symbol }), { status: 404, code: 40410000 });
});

test('pages through orders, each as the stream told it last', async () => {
  const all = await orders.getAllOrders({ status: 'all', limit: 500 });
  const list = async query => ids(await orders.getAllOrders({ status: 'all', limit: 500, ...query }));
  const paged = [];
  for (let page; (page = await list({ limit: 3, beforeOrderId: paged.at(-1) })).length;) paged.push(...page);
  assert.deepEqual(paged, ids(all));
  assert.deepEqual(await list({ direction: 'asc', afterOrderId: paged.at(-1) }), paged.toReversed().slice(1));
  assert.deepEqual(await list({ symbols: 'BTC/USD' }), ids(all.filter(order => order.assetClass === 'crypto')));
  assert.deepEqual(await list({ after: all[3].submitted_at }), paged.slice(0, 3));
  assert.deepEqual(await list({ until: all[3].submitted_at }), paged.slice(4));
  await told([['new', all[0]], ['canceled', all[0]]]);
  for (const order of all) {
    assert.deepEqual({ ...heard.updates.findLast(each => each.order.id === order.id).order, legs: order.legs }, order);
  }
});

test('pages through activities that add up to the cash', async () => {
  const all = await me.collectActivities({ pageSize: 5 });
  assert.equal(cashOf(all), exact((await me.account.getAccount()).cash));
  assert.deepEqual(await me.collectActivities({ pageSize: 3, direction: 'asc' }), all.toReversed());
  assert.deepEqual(ids(await me.collectActivitiesByType({ activityType: 'FILL' })), ids(all.filter(each => each.price)));
  assert.deepEqual(await me.collectActivities({ category: 'non_trade_activity' }), all.filter(each => !each.price));
  assert.deepEqual(await me.collectActivities({ date: new Date('2020-01-01') }), []);
});
