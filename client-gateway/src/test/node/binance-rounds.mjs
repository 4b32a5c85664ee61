// A careful bot: it trades AAPL against the demo's makers in rounds, until its input is closed, while parts of the
// venue are killed. After each round it holds the venue's orders, trades and balances against its own journal.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { eventually, has } from './binance.mjs';

const BOOK_UPDATES = 100;

/** A decimal as a whole number, so that sums are exact. */
function units(decimal) {
  const [whole, fraction = ''] = String(decimal).split('.');
  return BigInt(whole + fraction.padEnd(12, '0'));
}
const sum = (rows, value) => rows.reduce((total, row) => total + value(row), 0n);

/** What a client's streams have told. */
export const seen = {
  bookUpdates: 0,
  bestBid: undefined,
  orders: new Map(),
  /** The client's ids of the orders that were sent since the private stream was last lost. */
  expected: new Set(),
  onOrder(order, eventSeq) {
    const before = this.orders.get(order.clientOrderId);
    if (before && before.eventSeq !== eventSeq) {
      assert.ok(before.eventSeq < eventSeq && before.status === 'open' && before.filled <= order.filled,
        `out of order: ${JSON.stringify([before, order])}`);
    }
    this.orders.set(order.clientOrderId, { status: order.status, filled: order.filled, eventSeq });
  },
};

/** Gives a function that repeats a request while it fails in a way that passes. */
export const retrying = isPassing => async request => {
  for (const deadline = Date.now() + 180_000; ; await pause(200)) {
    try {
      return await request();
    } catch (error) {
      if (!isPassing(error) || Date.now() > deadline) throw error;
    }
  }
};

/** The client answers with orders, trades and balances in ccxt's terms. */
export async function tradeInRounds(client, retry) {
  let isOver = false;
  process.stdin.on('end', () => { isOver = true; }).resume();
  const journal = [];
  const opening = await retry(client.balances);

  async function send(request) {
    const clientOrderId = randomUUID();
    await retry(client.listening);
    seen.expected.add(clientOrderId);
    const order = await request(clientOrderId);
    assert.equal(order.clientOrderId, clientOrderId);
    return order;
  }

  /** An attempt whose answer was lost may have cancelled the order: only then may the next one be refused so. */
  function unlessCancelled(code, request, otherwise) {
    let attempts = 0;
    return retry(() => request().finally(() => attempts++).catch(error => {
      if (attempts > 1 && client.codeOf(error) === code) return otherwise();
      throw error;
    }));
  }

  async function quoteAndTrade() {
    const price = Number((seen.bestBid * 0.98).toFixed(2));
    const first = await send(id => retry(() => client.limitBuy(id, 1, price)));
    has(await retry(() => client.fetch(first.id)), { status: 'open', amount: 1, price });
    const second = await send(id =>
      unlessCancelled(-2022, () => client.edit(first.id, id, 2, price), () => client.limitBuy(id, 2, price)));
    has(second, { status: 'open', amount: 2 });
    const cancelled = await unlessCancelled(-2011, () => client.cancel(second.id), () => client.fetch(second.id));
    has(cancelled, { id: second.id, status: 'canceled' });
    const side = journal.filter(order => order.filled).length % 2 ? 'sell' : 'buy';
    const taken = await send(id => retry(() => client.market(id, side, 1)));
    journal.push({ ...first, status: 'canceled' }, cancelled, taken);
    return taken.filled;
  }

  async function everything(page) {
    const rows = new Map();
    for (let since = 1, size = -1; rows.size > size;) {
      size = rows.size;
      for (const row of await retry(() => page(since))) {
        rows.set(row.id, row);
        since = row.timestamp;
      }
    }
    return [...rows.values()];
  }

  async function audit() {
    const brief = ({ id, clientOrderId, status, filled }) => ({ id, clientOrderId, status, filled });
    assert.deepEqual((await everything(client.orders)).map(brief), journal.map(brief));

    const trades = await everything(client.trades);
    assert.deepEqual(trades.map(trade => [trade.order, trade.amount, trade.cost]),
      journal.filter(order => order.filled).map(order => [order.id, order.filled, order.cost]));
    const sign = trade => trade.side === 'buy' ? 1n : -1n;
    const { USD, AAPL } = await retry(client.balances);
    assert.equal(units(USD.free),
      units(opening.USD.free) - sum(trades, trade => sign(trade) * units(trade.cost) + units(trade.fee.cost)));
    assert.equal(units(AAPL?.free ?? 0),
      units(opening.AAPL?.free ?? 0) + sum(trades, trade => sign(trade) * units(trade.amount)));
    assert.equal(units(USD.used), 0n);

    await eventually(() => journal.filter(order => seen.expected.has(order.clientOrderId))
      .forEach(({ clientOrderId, status, filled }) => has(seen.orders.get(clientOrderId) ?? {}, { status, filled })));
  }

  await eventually(() => assert.ok(seen.bestBid, 'the book has no bid'));
  for (let round = 1; !isOver; round++) {
    const goal = seen.bookUpdates + BOOK_UPDATES;
    let filled = 0;
    const isWhole = () => filled > 0 && seen.bookUpdates > goal;
    while (!isWhole() && !isOver) {
      filled += await quoteAndTrade();
      await pause(300); // Keeps well within the weight limit.
    }
    await audit();
    if (isWhole()) console.log(`round ${round} ok`);
  }
  process.exit(0);
}
