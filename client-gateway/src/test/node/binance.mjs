// What the scripts for Binance's clients share.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import connector from '@binance/connector';

export const { GAVEL_URL: url, GAVEL_KEY: apiKey, GAVEL_SECRET: secret } = process.env;
export const wsUrl = url.replace('http', 'ws');
export const spot = (key = apiKey, itsSecret = secret, options = {}) =>
  new connector.Spot(key, itsSecret, { baseURL: url, timeout: 30_000, ...options });

/** ccxt with nothing changed but its addresses. */
export async function pointedHere(ccxt, options = {}) {
  const gavel = new ccxt.pro.binance({ apiKey, secret, timeout: 30_000, ...options });
  const { ws, ...rest } = gavel.urls.api;
  for (const [name, api] of Object.entries(rest)) gavel.urls.api[name] = url + new URL(api).pathname;
  ws.spot = `${wsUrl}/stream/ws`;
  ws['ws-api'].spot = `${wsUrl}/ws-api/v3`;
  await gavel.loadHttpProxyAgent();
  return gavel;
}

/** Repeats a check until it passes, and returns what it returns. */
export async function eventually(check) {
  for (const deadline = Date.now() + 60_000; ; await pause(50)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

/** Asserts the fields that `expected` names. */
export const has = (actual, expected) =>
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map(name => [name, actual[name]])), expected);

const logger = { debug() {}, info() {}, warn() {}, error() {} };
const socketOptions = (wsURL, { message, ...callbacks }) =>
  ({ wsURL, logger, reconnectDelay: 200, callbacks: { ...callbacks, message: text => message(JSON.parse(text)) } });

export const streamSocket = (callbacks, options) =>
  new connector.WebsocketStream({ ...socketOptions(wsUrl, callbacks), ...options });
export const apiSocket = callbacks =>
  new connector.WebsocketAPI(apiKey, secret, socketOptions(`${wsUrl}/ws-api/v3`, callbacks));
