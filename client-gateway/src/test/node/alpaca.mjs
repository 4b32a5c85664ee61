// Alpaca's own SDK, pointed at the gateway, and what its two test scripts share.
import { setTimeout as pause } from 'node:timers/promises';
import { Alpaca } from '@alpacahq/alpaca-trade-api';

const url = process.env.GAVEL_URL;
export const streamUrl = url.replace(/^http/, 'ws') + '/stream';

export function connect(keyId = process.env.GAVEL_KEY, secret = process.env.GAVEL_SECRET) {
  const fetchApi = (address, request) => fetch(url + address.replace(/^https:\/\/[^/]+/, ''), request);
  // The SDK's timer outlives an answer without a body, and would keep a finished script alive for 30 seconds.
  return new Alpaca({ keyId, secret, fetchApi, rateLimit: false, retry: false, timeoutMs: 0 }).trading;
}

/** Collects trade_updates. `session` counts the times that the stream was listened to, and is 0 while it is down. */
export async function listen(trading) {
  const stream = trading.stream({ url: streamUrl, maxReconnectAttempts: 1000, initialReconnectMs: 200, backoff: false });
  const heard = { updates: [], session: 0, close: () => stream.disconnect() };
  let sessions = 0;
  stream.onTradeUpdate(update => heard.updates.push(update));
  stream.on('subscription', () => heard.session = ++sessions);
  stream.onReconnecting(() => heard.session = 0);
  stream.onError(error => console.log('stream:', error));
  stream.subscribeTradeUpdates();
  stream.connect();
  await until('the stream listens', () => heard.session);
  return heard;
}

export async function until(what, condition, everyMs = 20) {
  for (const end = Date.now() + 120_000; Date.now() < end; await pause(everyMs)) {
    const result = await condition();
    if (result) return result;
  }
  throw new Error('gave up waiting until ' + what);
}

/** A decimal as a whole number of 10^-12, so that sums are exact. */
export function exact(decimal) {
  const [whole, fraction = ''] = decimal.split('.');
  return BigInt(whole + fraction.padEnd(12, '0'));
}

/** What activities did to the cash. */
export function cashOf(activities) {
  return activities.reduce((sum, { activityType, netAmount, side, price, qty }) => sum + (activityType === 'FILL' ?
    exact(price) * exact(qty) / exact(side === 'buy' ? '-1' : '1') : exact(netAmount)), 0n);
}
