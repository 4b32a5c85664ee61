// ccxt reads deposits and withdraws. BinanceFundingTest has set the terms, and has made the earlier payments.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import ccxt from 'ccxt';
import { has, pointedHere } from './binance.mjs';

const { PLAIN_KEY, PLAIN_SECRET } = process.env;
const gavel = await pointedHere(ccxt, { enableRateLimit: false });
const plain = await pointedHere(ccxt, { enableRateLimit: false, apiKey: PLAIN_KEY, secret: PLAIN_SECRET });
const statuses = all => Object.fromEntries(all.map(each => [each.amount, each.status]));
const withdraw = (amount, params) => gavel.withdraw('BTC', amount, 'bc1-wallet', { tag: 'memo', ...params });

test('knows which assets have a custodian, and which key may withdraw', async () => {
  const { BTC, AAPL } = await gavel.fetchCurrencies();
  has(BTC, { deposit: true, withdraw: true, fee: 0.001, precision: 1e-8 });
  has(BTC.limits.withdraw, { min: 0.011, max: 20.001 });
  has(AAPL, { networks: {} });
  has((await gavel.fetchDepositWithdrawFees(['USD'])).USD.withdraw, { fee: 2 });
  has((await gavel.fetchBalance()).info, { canWithdraw: true, canDeposit: true });
  has((await plain.fetchBalance()).info, { canWithdraw: false, canDeposit: true });
});

test('fetches deposits of coins and of money', async () => {
  const coins = await gavel.fetchDeposits('BTC');
  assert.deepEqual(statuses(coins), { 1: 'pending', 2: 'ok', 3: '2' });
  has(coins.find(each => each.amount === 2), { txid: 'BTC-2', currency: 'BTC', type: 'deposit' });
  assert.ok(Math.abs(coins[0].timestamp - Date.now()) < 600_000);
  assert.deepEqual(statuses(await gavel.fetchDeposits('USD')), { 1: 'pending', 2: 'ok', 3: 'canceled' });
  assert.deepEqual(statuses(await gavel.fetchDeposits('BTC', undefined, undefined, { status: 1 })), { 2: 'ok' });
  assert.deepEqual(await gavel.fetchDeposits('BTC', Date.now() + 600_000), []);
  assert.deepEqual(await gavel.fetchDeposits('BTC', 1, undefined, { until: 2 }), []);
});

test('pages through a history that is longer than the venue\'s pages', async () => {
  const page = offset => gavel.sapiGetCapitalDepositHisrec({ coin: 'AAPL', offset, limit: 2 });
  assert.deepEqual((await page(0)).map(each => each.txId), ['AAPL-120', 'AAPL-119']);
  assert.deepEqual((await page(119)).map(each => each.txId), ['AAPL-1']);
  assert.equal((await gavel.fetchDeposits()).length, 126);
  const { total, data } = await gavel.sapiGetFiatOrders({ transactionType: 0, rows: 2, page: 2 });
  assert.deepEqual([Number(total), data.map(each => each.txId)], [3, ['USD-1']]);
});

test('fetches withdrawals of each status', async () => {
  const expected = { 1: 'ok', 2: 'failed', 3: 'canceled', 4: 'failed', 5: 'pending' };
  for (const [code, cost, address] of [['BTC', 0.001, 'bc1-wallet'], ['USD', 2, 'bank-token']]) {
    const all = await gavel.fetchWithdrawals(code);
    assert.deepEqual(statuses(all), expected);
    const paid = all.find(each => each.status === 'ok');
    has(paid, { txid: 'paid', address, fee: { currency: code, cost } });
    assert.ok(Math.abs(paid.timestamp - Date.now()) < 600_000);
  }
});

test('withdraws once, and takes the fee out of the amount', async () => {
  const free = async () => (await gavel.fetchBalance()).USD.free;
  const before = await free();
  const { id } = await gavel.withdraw('USD', 100, 'bank-token', { withdrawOrderId: 'rent' });
  has(await gavel.withdraw('USD', 100, 'bank-token', { withdrawOrderId: 'rent' }), { id });
  assert.equal(await free(), before - 100);
  has((await gavel.fetchWithdrawals('USD')).find(each => each.id === id), { amount: 98, status: 'pending' });

  const coins = await withdraw(0.5, { network: 'BTC' });
  has((await gavel.fetchWithdrawals('BTC')).find(each => each.id === coins.id), { amount: 0.499, tag: 'memo' });
  await gavel.sapiPostCapitalWithdrawApply({ coin: 'USD', address: 'bank-token', amount: 10 });
  const { last_request_url: url, last_request_headers: headers, last_request_body: body } = gavel;
  assert.equal((await fetch(url, { method: 'POST', headers, body })).status, 200);
  assert.equal(await free(), before - 110);
});

test('is refused with Binance\'s codes', async () => {
  const refused = (request, code) => assert.rejects(request, new RegExp(`"code":${code}`));
  await refused(plain.withdraw('USD', 100, 'bank-token'), -1002);
  await refused(gavel.withdraw('USD', 100, 'a-stranger'), -4035);
  await assert.rejects(gavel.withdraw('USD', 5_000_000, 'bank-token'), ccxt.InsufficientFunds);
  await refused(gavel.withdraw('USD', 101, 'bank-token', { withdrawOrderId: 'rent' }), -4001);
  await refused(gavel.withdraw('AAPL', 1, 'depository'), -4019);
  await refused(withdraw(0.001), -4028);
  await refused(withdraw(0.01), -4022);
  await refused(withdraw(19), -4023);
  await refused(withdraw(1, { network: 'BEP20' }), -1130);
  await refused(withdraw(1, { unheardOf: true }), -1104);
});

test('shows a rebate as a rate and a fee below zero', async () => {
  has(await gavel.fetchTradingFee('BTC/USD'), { maker: -0.00015, taker: 0.002 });
  has((await gavel.fetchBalance()).info.commissionRates, { maker: '-0.00015000' });
  has((await gavel.fetchMyTrades('BTC/USD'))[0].fee, { cost: -0.15, currency: 'USD' });
});
