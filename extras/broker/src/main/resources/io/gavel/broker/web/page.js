// The customer's page. It asks the REST API each second, and puts all that it gets into the page as text.

const REFRESH_MS = 1000;
const TIMEOUT_MS = 30_000;
const ROWS = 10;
const PANEL = '/v1/notifier/panel.js';
const FACTORS = './factors.js';
const CONSENT = 'withdrawal-consent';

/** The `before` of each list that shows older rows. @type {Map<string, number>} */
const cursors = new Map();
/** What each list shows. An unchanged one is not rebuilt under a finger. @type {Map<string, string>} */
const shown = new Map();
/** What the broker offers; undefined until it has said so. @type {{notifier?: true, factors?: true} | undefined} */
let offers;
/** The dialog for which all requests wait until the token has a second factor. @type {Promise<void> | undefined} */
let entering;

/** The broker's answer that it did not do something. Any other error leaves the outcome open. */
class Refusal extends Error {}

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
const field = (id) => /** @type {HTMLInputElement} */ (element(id));
/** @param {string} id */
const form = (id) => /** @type {HTMLFormElement} */ (element(id));
/** @param {string} id */
const values = (id) => Object.fromEntries([...new FormData(form(id))].map(([name, value]) => [name, String(value)]));
/** @param {unknown} error */
const reason = (error) => (error instanceof Error ? error.message : String(error));
/** @param {string} time */
const local = (time) => new Date(time).toLocaleString();
/** @param {string} name of a constant, such as INSUFFICIENT_FUNDS */
const words = (name) => name.toLowerCase().replaceAll('_', ' ');
const newKey = () => crypto.getRandomValues(new BigUint64Array(2)).join('-');

/**
 * @param {string} method
 * @param {string} path
 * @param {{body?: string, key?: string}} [request]
 * @returns {Promise<any>}
 */
async function api(method, path, { body, key } = {}) {
  const token = sessionStorage.getItem('token');
  const headers = { Authorization: `Bearer ${token}`, ...(key && { 'Idempotency-Key': key }) };
  const response = await fetch(`v1/${path}`, { method, headers, body, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const answer = await response.json();
  if (token !== sessionStorage.getItem('token')) throw new Refusal('you have logged off');
  if (response.ok) return answer;
  if (response.status === 401 && token) forgetCustomer('Your session has ended. Log on again.');
  if (answer.code === 'FACTOR_NEEDED' || answer.code === 'PROVE_AGAIN') {
    await (answer.code === 'FACTOR_NEEDED' ? entering ??= enter() : factorDialog('prove'));
    return api(method, path, { body, key });
  }
  // A 429 says nothing of an earlier try with the same key.
  throw response.status < 500 && response.status !== 429 ? new Refusal(answer.detail) : new Error(answer.detail);
}

/** @param {'prove' | 'manage'} name @returns {Promise<void>} */
async function factorDialog(name) {
  return (await import(FACTORS))[name]((step, body) => api('POST', `factors/${step}`, { body: JSON.stringify(body) }));
}

async function enter() {
  try {
    await factorDialog('prove');
    entering = undefined;
  } catch (error) {
    forgetCustomer(reason(error));
    throw error;
  }
}

/** Starts the page anew, so that nothing of this customer stays in it. @param {string} why */
function forgetCustomer(why) {
  sessionStorage.clear();
  sessionStorage.setItem('farewell', why);
  location.reload();
}

/** @param {string} label @param {() => unknown} action */
const button = (label, action) => Object.assign(document.createElement('button'), { textContent: label, onclick: action });

/** @param {string} text @param {string} detail @param {HTMLElement[]} buttons */
function row(text, detail, ...buttons) {
  const lines = document.createElement('div');
  lines.append(text, Object.assign(document.createElement('small'), { textContent: detail }));
  const item = document.createElement('li');
  item.append(lines, ...buttons);
  return item;
}

/** How each list shows an item. @type {Record<string, (item: any) => HTMLElement>} */
const lists = {
  balances: (each) => row(each.debt === '0' ? `${each.balance} ${each.asset}` : `You owe ${each.debt} ${each.asset}`,
    each.held === '0' ? '' : `${each.held} held for orders`),
  notifications: (each) => row(each.text, local(each.time)),
  ledger: (each) => row(`${each.amount} ${each.asset}, ${words(each.kind)}`, `${local(each.time)}, balance ${each.balance}`),
  [CONSENT]: (each) => row(`${each.amount} ${each.asset} may be paid out`, `until ${local(each.expiresAt)}`,
    Object.assign(button('Revoke', () => consent('DELETE')), { type: 'button' })),
  orders: (order) => row(
    `${order.side} ${order.quantity} ${order.symbol} at ${order.type === 'MARKET' ? 'market' : order.price}`,
    [`Order ${order.orderId}: ${words(order.status)}`, words(order.reason), `${order.filled} filled`].filter(Boolean).join(', '),
    ...(order.status === 'OPEN' ? [button('Cancel', () => cancel(order.orderId))] : [])),
};

/** @param {string} name of a list, and of its route */
async function refreshList(name) {
  if (name === CONSENT && !offers?.factors) return;
  const before = cursors.get(name);
  const page = await api('GET', ['balances', CONSENT].includes(name) ? name : `${name}?limit=${ROWS}${before ? `&before=${before}` : ''}`);
  const content = JSON.stringify([page, before]);
  if (before !== cursors.get(name) || shown.get(name) === content) return;
  shown.set(name, content);

  /** @param {number} cursor 0 for the newest rows */
  const turnTo = (cursor) => () => {
    cursors.set(name, cursor);
    refresh();
  };
  const turns = [...(before ? [button('Newest', turnTo(0))] : []), ...(page.next ? [button('Older', turnTo(page.next))] : [])];
  element(name).replaceChildren(...page.items.map(lists[name]), ...(turns.length ? [row('', '', ...turns)] : []));
}

/** @param {Record<string, string | null>} price */
function showPrice(price) {
  for (const side of ['bid', 'ask']) {
    element(side).textContent = price[side] ?? '–';
    element(`${side}-venue`).textContent = price[`${side}Venue`] ?? '';
  }
}

async function refreshPrice() {
  /** @type {Record<string, string | null>} */
  let price = {};
  if (!field('symbol').value) {
    const { items } = await api('GET', 'instruments');
    element('symbol').replaceChildren(...items.map((each) => new Option(each.symbol)));
  }
  const symbol = field('symbol').value;
  try {
    price = await api('GET', `price?symbol=${encodeURIComponent(symbol)}`);
  } finally {
    if (symbol === field('symbol').value) showPrice(price);
  }
}

/** Shows the parts that not every broker has. The notifier's panel then refreshes itself. */
async function showOffers() {
  offers ??= await api('GET', 'health');
  element('factors').hidden = element('consent').hidden = !offers?.factors;
  if (!offers?.notifier) return;
  const { mountNotifier } = await import(PANEL);
  if (!element('channels').hidden) return;
  element('channels').hidden = false;
  mountNotifier(element('notifier'), (method, path, body) => api(method, path.slice('/v1/'.length), { body: JSON.stringify(body) }));
}

async function refresh() {
  try {
    await Promise.all([refreshPrice(), showOffers(), ...Object.keys(lists).map(refreshList)]);
    element('trouble').textContent = '';
  } catch (error) {
    element('trouble').textContent = `This page is not up to date: ${reason(error)}`;
  }
}

async function showAccount() {
  element('logon').hidden = true;
  element('account').hidden = element('log-off').hidden = false;
  await refresh();
  setTimeout(showAccount, REFRESH_MS);
}

/** An order that got no answer keeps its key, also through a reload, so sending it again can't place it twice. */
async function place() {
  const body = JSON.stringify(values('ticket'), (_, value) => (typeof value === 'string' ? value.trim() || undefined : value));
  const unansweredKey = sessionStorage.getItem(body);
  const key = unansweredKey ?? newKey();
  sessionStorage.setItem(body, key);
  field('send').disabled = true;
  try {
    const order = await api('POST', 'orders', { body, key });
    sessionStorage.removeItem(body);
    element('order-result').textContent = unansweredKey ?
      `Order ${order.orderId} was placed once, at ${local(order.placedAt)}.` : `Order ${order.orderId} is placed.`;
    cursors.delete('orders');
  } catch (error) {
    if (error instanceof Refusal) sessionStorage.removeItem(body);
    element('order-result').textContent = error instanceof Refusal ? `Not placed: ${reason(error)}` :
      `No answer (${reason(error)}). Place it again unchanged: it counts once.`;
  }
  field('send').disabled = false;
  await refresh();
}

/** @param {number} orderId */
async function cancel(orderId) {
  try {
    await api('DELETE', `orders/${orderId}`, { key: newKey() });
    await refresh();
  } catch (error) {
    element('order-result').textContent = `Order ${orderId} may still be open: ${reason(error)}`;
  }
}

/** @param {string} method @param {string} [body] */
async function consent(method, body) {
  element('consent-result').textContent = await api(method, CONSENT, { body, key: newKey() }).then(() => '', reason);
  await refresh();
}

async function logOn() {
  element('logon-result').textContent = 'Logging on…';
  field('log-on').disabled = true;
  try {
    const { token } = await api('POST', 'session', { body: JSON.stringify(values('logon')) });
    sessionStorage.setItem('token', token);
    form('logon').reset();
    showAccount();
  } catch (error) {
    element('logon-result').textContent = reason(error);
  }
  field('log-on').disabled = false;
}

/** @param {string} id @param {() => unknown} action */
function onSubmit(id, action) {
  form(id).addEventListener('submit', (event) => {
    event.preventDefault();
    action();
  });
}

onSubmit('logon', logOn);
onSubmit('ticket', place);
onSubmit('consent', () => consent('PUT', JSON.stringify(values('consent'))));
element('factors').addEventListener('click', () => factorDialog('manage').catch((error) => alert(reason(error))));
element('type').addEventListener('change', () => {
  const isLimit = field('type').value === 'LIMIT';
  element('price-label').textContent = isLimit ? 'Limit price' : 'Worst price';
  Object.assign(field('price'), { value: '', required: isLimit, placeholder: isLimit ? '' : 'optional' });
});
element('symbol').addEventListener('change', () => {
  showPrice({});
  refresh();
});
element('log-off').addEventListener('click', () => api('DELETE', 'session').then(
  () => forgetCustomer(''), (error) => forgetCustomer(`You are logged off here, but not at the broker: ${reason(error)}`)));

if (sessionStorage.getItem('token')) {
  showAccount();
} else {
  element('logon').hidden = false;
  element('logon-result').textContent = sessionStorage.getItem('farewell');
}
