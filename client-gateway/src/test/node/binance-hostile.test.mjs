// Hostile requests in Binance's dialect. SECOND_URL is another gateway of the venue, with a limit and no market data.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { afterEach, test } from 'node:test';
import { apiKey, apiSocket, eventually, has, secret, spot, streamSocket, url } from './binance.mjs';

const { OTHER_KEY, OTHER_SECRET, READ_KEY, READ_SECRET, SECOND_URL } = process.env;
const symbol = 'AAPLUSD';
const ORDER = { symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: '10', price: '300' };
let recvWindow = 30_000;

function signed(params, by = secret) {
  const text = String(new URLSearchParams({ timestamp: Date.now(), recvWindow: recvWindow++, ...params }));
  return `${text}&signature=${createHmac('sha256', by).update(text).digest('hex')}`;
}
const request = (method, path, query, { key = apiKey, at = url, body } = {}) =>
  fetch(`${at}/api/v3/${path}?${query}`, { method, body, headers: key ? { 'X-MBX-APIKEY': key } : {} });
const json = async (...args) => (await request(...args)).json();
async function refused(code, ...args) {
  const answer = await request(...args);
  const error = await answer.json();
  assert.ok(answer.status >= 400 && answer.status < 500 && error.code < 0 && error.code === (code ?? error.code),
    `${JSON.stringify(args)}: ${answer.status} ${JSON.stringify(error)}`);
}
const assertOpen = async count => assert.equal((await json('GET', 'openOrders', signed({ symbol }))).length, count);

afterEach(() => spot().cancelOpenOrders(symbol));

test('refuses what is forged, late or not permitted', async () => {
  await refused(-1022, 'POST', 'order', signed(ORDER, OTHER_SECRET));
  await refused(-1022, 'POST', 'order', signed(ORDER).replace('price=300', 'price=301'));
  await refused(-1022, 'POST', 'order', `${signed(ORDER)}&icebergQty=1`);
  await refused(-1022, 'POST', 'order', signed(ORDER), { body: 'icebergQty=1' });
  await refused(-1022, 'POST', 'order', signed(ORDER).slice(0, -2));
  await refused(-1101, 'POST', 'order', signed(ORDER), { body: 'price=1' });
  await refused(-1102, 'POST', 'order', signed(ORDER).split('&signature')[0]);
  const [query, rest] = signed(ORDER).split('0&price');
  await refused(-1100, 'POST', 'order', query, { body: `0&price${rest}` });
  await refused(-2014, 'POST', 'order', signed(ORDER), { key: null });
  await refused(-2015, 'POST', 'order', signed(ORDER), { key: 'nobody' });
  await refused(-2015, 'POST', 'order', signed(ORDER, READ_SECRET), { key: READ_KEY });
  await refused(-1021, 'POST', 'order', signed({ ...ORDER, timestamp: Date.now() - 61_000 }));
  await refused(-1021, 'POST', 'order', signed({ ...ORDER, timestamp: Date.now() + 61_000 }));
  await refused(-1100, 'POST', 'order', signed({ ...ORDER, recvWindow: 60_001 }));
  await assertOpen(0);
});

test('lets no replay place or cancel an order', async () => {
  const order = signed(ORDER);
  const { orderId } = await json('POST', 'order', order);
  await refused(-1021, 'POST', 'order', order);
  await refused(-1021, 'POST', 'order', '', { body: order });
  has(await json('POST', 'order', order, { at: SECOND_URL }), { orderId });

  const [question, trial] = [signed({ symbol, orderId }), signed(ORDER)];
  has(await json('GET', 'order', question), { status: 'NEW' });
  await refused(-1021, 'DELETE', 'order', question);
  await refused(-1104, 'DELETE', 'openOrders', question, { at: SECOND_URL });
  assert.deepEqual(await json('POST', 'order/test', trial), {});
  await refused(-1021, 'POST', 'order', trial);
  await assertOpen(1);
});

test("keeps an order from another trader's hands", async () => {
  const { orderId, clientOrderId } = await json('POST', 'order', signed(ORDER));
  const his = params => [signed({ symbol, ...params }, OTHER_SECRET), { key: OTHER_KEY }];
  for (const id of [{ orderId }, { origClientOrderId: clientOrderId }]) {
    await refused(-2013, 'GET', 'order', ...his(id));
    await refused(-2011, 'DELETE', 'order', ...his(id));
  }
  await refused(-2022, 'POST', 'order/cancelReplace',
    ...his({ ...ORDER, cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: orderId }));
  await refused(-1104, 'POST', 'order', ...his({ ...ORDER, accountId: 1 }));
  assert.deepEqual(await json('DELETE', 'openOrders', ...his({})), []);
  await refused(-2011, 'DELETE', 'order', signed({ symbol: 'BTCUSD', orderId }));
  await assertOpen(1);
});

test('refuses injection in every field, and huge and broken bodies', async () => {
  const times = ['symbol', 'startTime', 'endTime', 'limit'];
  for (const [method, path, good, fields] of [
    ['POST', 'order', ORDER, [...Object.keys(ORDER), 'newClientOrderId', 'icebergQty', 'timestamp', 'recvWindow']],
    ['DELETE', 'order', { symbol }, ['orderId', 'origClientOrderId']],
    ['GET', 'myTrades', { symbol }, [...times, 'orderId', 'fromId']],
    ['GET', 'klines', { symbol, interval: '1m' }, [...times, 'interval']],
  ]) {
    for (const field of fields) {
      await Promise.all(["' OR 1=1; --", '1e+999999999', '9'.repeat(500), '\0', '\r\nX: y', '1&limit=1', '', '٣']
        .map(value => refused(undefined, method, path, signed({ ...good, [field]: value }))));
    }
  }
  await refused(-1013, 'POST', 'order', signed({ ...ORDER, price: '300.001' }));
  for (const body of ['a='.padEnd(20_000, 'a'), 'a=%zz', '{"a":', Buffer.from([0xff, 0, 0xfe])]) {
    await refused(-1100, 'POST', 'order', '', { body });
  }
  await refused(-1020, 'GET', 'nothing', '');
  await assertOpen(0);
});

test('refuses broken and forged messages, and goes on', async t => {
  const messages = [];
  const message = each => messages.push(each);
  const api = await new Promise(open => apiSocket({ open, message }));
  const stream = await new Promise(open => streamSocket({ open, message }).subscribe(''));
  t.after(() => [api, stream].forEach(socket => socket.disconnect()));
  const code = async (socket, text) => {
    socket.send(typeof text === 'string' ? text : JSON.stringify(text));
    return (await eventually(() => messages.pop() ?? assert.fail('no answer'))).error?.code;
  };
  for (const text of ['{', '['.repeat(4000), 'null', '{"method":7,"params":7,"id":{}}']) {
    assert.ok(await code(api, text) && await code(stream, text), text);
  }
  const forged = { apiKey, timestamp: Date.now(), recvWindow, signature: '00'.repeat(32) };
  assert.equal(await code(api, { method: 'userDataStream.subscribe.signature', params: forged }), -1022);
  assert.equal(await code(api, { method: 'order.place', params: { ...ORDER, ...forged } }), -1022);
  assert.equal(await code(api, { method: 'order.place', params: ORDER }), -2014);
  assert.equal(await code(stream, { method: 'SUBSCRIBE', params: ['nope@trade'] }), -1121);
  assert.equal(await code(stream, { method: 'SUBSCRIBE', params: [apiKey] }), 2);
  assert.equal(await code(api, { method: 'ping' }), undefined);
});

test('refuses a flood by its weight', async () => {
  const second = { at: SECOND_URL };
  assert.match((await json('GET', 'depth', `symbol=${symbol}`, second)).msg, /without --market-data/);
  const [{ limit }] = (await json('GET', 'exchangeInfo', '', second)).rateLimits;
  const answer = await eventually(async () => {
    const each = await request('GET', 'openOrders', signed({}), second);
    has(await each.json(), { code: -1003 });
    return each;
  });
  assert.equal(answer.status, 429);
  assert.ok(answer.headers.get('X-MBX-USED-WEIGHT-1M') > limit && answer.headers.get('Retry-After') > 0);
});
