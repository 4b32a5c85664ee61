// A careful bot on Alpaca's SDK, against the demo, while its leader and its gateway may be killed.
// It trades in rounds until its standard input is closed. Nobody else may use its account meanwhile.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { cashOf, connect, exact, listen, until } from './alpaca.mjs';

const symbol = 'AAPL';
const trading = connect();
const { orders } = trading;
let isRunning = true;
process.stdin.on('end', () => isRunning = false).resume();

/** Sends the same request until the answer is certain. */
async function surely(request) {
  let attempt = 0;
  const { answer } = await until('a request is answered', async () => {
    try {
      return { answer: await request(attempt++) };
    } catch (error) {
      const isCut = error.name === 'FetchError' || error.message === 'terminated';
      if (!isCut && error.status !== 429 && !(error.status >= 500)) throw error;
      console.log('again after:', error.message);
    }
  }, 250);
  return answer;
}

const fetchOrder = ({ id }) => surely(() => orders.getOrderByOrderID({ orderId: id }));
const place = (order, clientOrderId = randomUUID()) =>
  surely(() => orders.submit({ symbol, timeInForce: 'gtc', clientOrderId, ...order }));

async function balances() {
  const { cash, buyingPower } = await surely(() => trading.account.getAccount());
  const positions = await surely(() => trading.positions.getAllOpenPositions());
  assert.equal(buyingPower, cash, 'nothing is held between rounds');
  return { cash: exact(cash), shares: exact(positions.find(each => each.symbol === symbol)?.qty ?? '0') };
}

/** The makers' quotes can be away for a moment after a failover; a market order is then cancelled. */
const trade = (side, expected) => until('the makers fill an order', async () => {
  const placed = await place({ type: 'market', side, qty: 1 });
  const order = await until('a market order ends', () => fetchOrder(placed).then(now => now.status !== 'new' && now));
  expected.push(`new ${order.id}`, `${order.status === 'filled' ? 'fill' : 'canceled'} ${order.id}`);
  return order.status === 'filled' && order;
}, 250);

async function restReplaceAndCancel(price, expected) {
  const first = await place({ type: 'limit', side: 'buy', qty: 2, limitPrice: price.toFixed(2) });
  assert.deepEqual(await surely(() => orders.getOrderByClientOrderId({ clientOrderId: first.clientOrderId })), first);
  const patchOrderRequest = { qty: '3', limitPrice: (price - 0.05).toFixed(2), clientOrderId: randomUUID() };
  const second = await surely(() => orders.patchOrderByOrderId({ orderId: first.id, patchOrderRequest }));
  assert.deepEqual([second.replaces, second.qty], [first.id, '3']);
  assert.equal((await fetchOrder(first)).replacedBy, second.id);
  await surely(attempt => orders.deleteOrderByOrderID({ orderId: second.id }).catch(error => {
    if (attempt === 0 || error.status !== 422) throw error; // else an attempt without an answer has cancelled it
  }));
  assert.equal((await fetchOrder(second)).status, 'canceled');
  expected.push(`new ${first.id}`, `replaced ${first.id}`, `new ${second.id}`, `canceled ${second.id}`);
}

const heard = await listen(trading);
let before = await balances();
let [lastOrder] = await surely(() => orders.getAllOrders({ status: 'all', limit: 1 }));
let [lastActivity] = await surely(() => trading.accountActivities.getAccountActivities({ pageSize: 1 }));
let missed = [];

for (let round = 1; round === 1 || isRunning; round++) {
  const session = await until('the stream listens', () => heard.session);
  const expected = [];
  const side = round % 2 ? 'buy' : 'sell';
  const filled = await trade(side, expected);
  await restReplaceAndCancel(filled.filledAvgPrice * 0.98, expected);

  const listed = await surely(() =>
    orders.getAllOrders({ status: 'all', direction: 'asc', limit: 500, afterOrderId: lastOrder?.id }));
  assert.deepEqual(listed.map(order => `new ${order.id}`), expected.filter(event => event.startsWith('new')));

  const activities = await surely(() =>
    trading.accountActivities.getAccountActivities({ direction: 'asc', pageToken: lastActivity?.id }));
  assert.deepEqual(activities.map(each => [each.activityType, each.orderId, each.price]),
    [['FILL', filled.id, filled.filledAvgPrice], ['FEE', filled.id, undefined]]);
  const after = await balances();
  assert.deepEqual(after,
    { cash: before.cash + cashOf(activities), shares: before.shares + exact(side === 'buy' ? '1' : '-1') });

  // Alpaca's stream cannot resume: over a reconnect events may be missing, but never doubled or out of order.
  const told = () => heard.updates.map(({ event, order }) => `${event} ${order.id}`);
  await until('the stream tells the round', () => heard.session !== session || told().includes(expected.at(-1)));
  const events = told();
  const isDue = event => events.includes(event) || heard.session === session && expected.includes(event);
  assert.deepEqual(events, [...missed, ...expected].filter(isDue));
  missed = [...missed, ...expected].filter(event => !events.includes(event));
  heard.updates.length = 0;

  [before, lastOrder, lastActivity] = [after, listed.at(-1), activities.at(-1)];
  console.log(`round ${round} ok`);
  await pause(200);
}
heard.close();
