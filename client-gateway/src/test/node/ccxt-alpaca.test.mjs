// ccxt's class for Alpaca, with nothing changed but its addresses.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import ccxt from 'ccxt';
import { apiKey, eventually, has, secret, url, wsUrl } from './binance.mjs';

const BTC = 'BTC/USD';

test('trades with the ids that it makes itself', async t => {
  const gavel = new ccxt.pro.alpaca({ apiKey, secret, enableRateLimit: false, timeout: 30_000 });
  gavel.urls.api.trader = url;
  gavel.urls.api.ws.trading = `${wsUrl}/stream`;
  await gavel.loadHttpProxyAgent();
  t.after(() => gavel.close());
  const sentId = () => JSON.parse(gavel.last_request_body).client_order_id;

  let order = await gavel.createOrder(BTC, 'limit', 'buy', 1, 900);
  has(order, { clientOrderId: sentId(), status: 'open' });
  has(await gavel.fetchOrder(order.id), { clientOrderId: order.clientOrderId });

  // ccxt does not tell when its stream has begun.
  const watched = gavel.watchOrders();
  await eventually(async () => {
    order = await gavel.editOrder(order.id, BTC, 'limit', 'buy', 2, 901);
    assert.ok(gavel.orders?.length);
  });
  has(order, { clientOrderId: sentId(), amount: 2 });
  assert.match((await watched)[0].clientOrderId, /^ccxt_[0-9a-f]{32}$/);
  assert.deepEqual((await gavel.fetchOpenOrders(BTC, 1, 10)).map(each => each.clientOrderId), [order.clientOrderId]);

  await gavel.cancelOrder(order.id);
  assert.deepEqual(await gavel.cancelAllOrders(), []);
  assert.deepEqual(await gavel.fetchMyTrades(BTC, 1, 10), []);
  has((await gavel.fetchBalance()).total, { BTC: 100, USD: 1_000_000 });
});
