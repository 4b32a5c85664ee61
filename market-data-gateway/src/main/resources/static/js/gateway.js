/**
 * The gateway's REST answers: a few requests at a time, one for one thing. Where an answer does not come, or is cut off,
 * it is asked for again with growing pauses and growing patience, as a slow line needs.
 */

const TIMEOUT_MS = 8000;
const TIMEOUT_MAX_MS = 120000;
const PAUSE_FIRST_MS = 500;
const PAUSE_MAX_MS = 15000;
// A browser has six connections to a host: one is left for the state of the feed.
const REQUESTS_AT_ONCE = 5;

const waiting = [];
let running = 0;
// Path to its answer that is under way.
let underWay = new Map();
const cutOff = new Set();
let trading = false;

/** What the gateway answered instead of data: its error code and its sentence. */
export class GatewayError extends Error
{
    constructor(code, message, status)
    {
        super(message);
        this.name = 'GatewayError';
        this.code = code;
        this.status = status;
    }
}

/** An answer that did not come, or not whole. */
export class LineError extends Error
{
}

function release()
{
    running--;
    const next = waiting.shift();
    if (next)
    {
        next();
    }
}

async function admit()
{
    if (running >= REQUESTS_AT_ONCE)
    {
        await new Promise(resolve => waiting.push(resolve));
    }
    running++;
}

/** Asks once. Fails with a GatewayError or a LineError. */
export async function fetchJson(path, timeoutMs, options = {})
{
    let response;
    let body;
    try
    {
        response = await fetch(path, {
            headers: {Accept: 'application/json'},
            cache: 'no-store',
            signal: AbortSignal.timeout(timeoutMs),
            ...options
        });
        trading ||= response.headers.has('Gavel-Trading');
        body = 204 === response.status ? null : await response.json();
    }
    catch (error)
    {
        if (!response || response.ok)
        {
            throw new LineError('no whole answer to ' + path, {cause: error});
        }
    }
    if (429 === response.status)
    {
        throw new LineError(body?.detail ?? 'too many requests: ' + path);
    }
    // A proxy says so where the gateway behind it is away. One that is there, but has no alerts for API keys, is not.
    if (502 === response.status && 'ALERTS_NOT_SHARED' !== body?.code)
    {
        throw new LineError(body?.detail ?? 'no gateway for ' + path);
    }
    if (!response.ok)
    {
        throw new GatewayError(
            body?.code ?? 'HTTP_' + response.status,
            body?.detail ?? 'The gateway answered ' + response.status + ' to ' + path,
            response.status);
    }
    return body;
}

async function getWhole(path)
{
    for (let attempt = 0; ; attempt++)
    {
        await admit();
        try
        {
            const body = await fetchJson(path, Math.min(TIMEOUT_MAX_MS, TIMEOUT_MS * 2 ** attempt));
            cutOff.delete(path);
            return body;
        }
        catch (error)
        {
            if (!(error instanceof LineError))
            {
                cutOff.delete(path);
                throw error;
            }
            cutOff.add(path);
        }
        finally
        {
            release();
        }
        await new Promise(resolve => setTimeout(resolve, Math.min(PAUSE_MAX_MS, PAUSE_FIRST_MS * 2 ** attempt)));
    }
}

/** Who asks for what is under way gets the same answer. */
function get(path)
{
    if (!underWay.has(path))
    {
        const requests = underWay;
        requests.set(path, getWhole(path).finally(() => requests.delete(path)));
    }
    return underWay.get(path);
}

/** Something happened that answers which are under way may not know: who asks from here on gets newer ones. */
export function outdate()
{
    underWay = new Map();
}

/** Whether answers have come through a client gateway, which takes orders at the same address. */
export function offersTrading()
{
    return trading;
}

/** Whether answers were cut off, and are asked for again. */
export function isAskingAgain()
{
    return cutOff.size > 0;
}

/** Every instrument of the venue and of other venues, by symbol. */
export async function instruments()
{
    const all = [];
    for (let path = '/v1/instruments?outside=1'; path;)
    {
        const page = await get(path);
        all.push(...page.instruments);
        path = page.next && '/v1/instruments?outside=1&cursor=' + encodeURIComponent(page.next);
    }
    return all;
}

/** State of the feed. Goes past the queue, so that it tells whether the gateway is there. */
export function status()
{
    return fetchJson('/v1/status', TIMEOUT_MS);
}

/**
 * The newest candles of a symbol, or those before them.
 *
 * @param {string} interval as 1m.
 * @param {number} limit how many at most.
 * @param {?string} cursor the last page's next; null for the newest.
 * @return {Promise<{candles: Object[], next: ?string}>} oldest first.
 */
export function candles(symbol, interval, limit, cursor = null)
{
    return get('/v1/marketdata/candles?symbol=' + encodeURIComponent(symbol) + '&interval=' + interval + '&limit=' + limit +
        (null === cursor ? '' : '&cursor=' + encodeURIComponent(cursor)));
}

/**
 * Asks as a user, once: what changes something must not be done twice.
 *
 * @param {string} token of the user.
 * @param {string} method as POST.
 * @param {?Object} body to send; null for none.
 */
export function asUser(token, method, path, body = null)
{
    return fetchJson(path, TIMEOUT_MS, {
        method,
        headers: {Accept: 'application/json', Authorization: 'Bearer ' + token},
        body: null === body ? undefined : JSON.stringify(body)
    });
}
