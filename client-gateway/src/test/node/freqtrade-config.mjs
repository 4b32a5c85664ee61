// ccxt, given the `ccxt_config` that the documents show for freqtrade, makes the calls that freqtrade makes.
import assert from 'node:assert/strict';
import ccxt from 'ccxt';
import { apiKey, eventually, secret, url } from './binance.mjs';

const { exchange } = JSON.parse(`{${process.env.CONFIG.replaceAll('http://127.0.0.1:8091', url)}}`);
const gavel = new ccxt.binance({ ...exchange.ccxt_config, apiKey, secret });
const send = gavel.fetch.bind(gavel);
gavel.fetch = (address, ...rest) => {
  assert.ok(address.startsWith(url), `${address} is not the gateway's`);
  return send(address, ...rest);
};
const [pair] = exchange.pair_whitelist;

await gavel.loadMarkets();
assert.equal((await gavel.fetchTradingFee(pair)).taker, 0.002);
const { id, filled } = await gavel.createOrder(pair, 'limit', 'buy', 2, 320.3);
assert.equal(filled, 2);
assert.equal((await gavel.fetchOrder(id, pair)).status, 'closed');
assert.equal((await gavel.fetchMyTrades(pair, Date.now() - 60_000)).length, 1);
assert.equal((await gavel.fetchBalance()).AAPL.total, 10_002);
await eventually(async () => assert.equal((await gavel.fetchOHLCV(pair, '1m', 0, 1)).length, 1));
await assert.rejects(gavel.createOrder(pair, 'stop_loss_limit', 'sell', 1, 330, { stopPrice: 331 }),
  ccxt.OrderImmediatelyFillable);
