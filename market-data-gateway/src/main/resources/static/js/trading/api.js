/** Signed requests to the client gateway. The secret never leaves the browser. */

import {fetchJson, GatewayError, LineError} from '../gateway.js';

// Longer than the gateway waits for the venue.
const TIMEOUT_MS = 12000;
// An order that arrives later than this was meant for another market.
const RESEND_FOR_MS = 30000;
const PAUSE_MS = 1000;

const bytes = text => new TextEncoder().encode(text);
const hex = buffer => [...new Uint8Array(buffer)].map(byte => byte.toString(16).padStart(2, '0')).join('');

/** Whether a request failed without saying what became of it. */
export function isUnanswered(error)
{
    return error instanceof LineError || error.status >= 500;
}

/** The requests of one key. They fail with a GatewayError or a LineError. */
export class Api
{
    constructor({apiKey, secret})
    {
        this.apiKey = apiKey;
        this.key = crypto.subtle.importKey('raw', bytes(secret), {name: 'HMAC', hash: 'SHA-256'}, false, ['sign']);
        this.offsetUs = 0;
        this.lastUs = 0;
        this.isClosed = false;
    }

    /** Learns the gateway's time: this machine's clock may be wrong. */
    async setClock()
    {
        const {timeUs} = await fetchJson('/v1/time', TIMEOUT_MS);
        this.offsetUs = Number(timeUs) - Date.now() * 1000;
        this.lastUs = 0;
    }

    async sign(method, target, body = '')
    {
        const [path, query = ''] = target.split('?');
        this.lastUs = Math.max(this.lastUs + 1, Date.now() * 1000 + this.offsetUs);
        const time = String(this.lastUs);
        const text = [method, path, query, time, body].join('\n');
        return {key: this.apiKey, time, signature: hex(await crypto.subtle.sign('HMAC', await this.key, bytes(text)))};
    }

    /** Sends a request that is carried out at most once. */
    async send(method, target, fields, maySetClock = true)
    {
        const body = fields && JSON.stringify(fields);
        const {key, time, signature} = await this.sign(method, target, body);
        try
        {
            return await fetchJson(target, TIMEOUT_MS, {method, body, headers: {
                'Content-Type': 'application/json', 'Gavel-Key': key, 'Gavel-Time': time, 'Gavel-Signature': signature}});
        }
        catch (error)
        {
            // A browser repeats a request by itself where its connection breaks: the first one has arrived.
            if ('REPLAYED' === error.code)
            {
                throw new LineError('the answer to ' + target + ' was lost', {cause: error});
            }
            if ('TIME_OUTSIDE_WINDOW' !== error.code || !maySetClock)
            {
                throw error;
            }
            await this.setClock();
            return this.send(method, target, fields, false);
        }
    }

    /** Repeats a request until it is answered, or the key is forgotten. */
    async insist(request, onUnanswered)
    {
        for (;;)
        {
            try
            {
                return await request();
            }
            catch (error)
            {
                if (!isUnanswered(error))
                {
                    throw error;
                }
                onUnanswered();
                await new Promise(resolve => setTimeout(resolve, PAUSE_MS));
                if (this.isClosed)
                {
                    throw error;
                }
            }
        }
    }

    /**
     * Places an order once. Without an answer it is sent again under the same id for a while; after that the venue is
     * only asked whether it has it. Fails with a LineError where that could not be found out.
     */
    async place(fields, onUnanswered)
    {
        const clOrdId = 'page-' + hex(crypto.getRandomValues(new Uint8Array(12)));
        const untilMs = Date.now() + RESEND_FOR_MS;
        let attempts = 0;
        try
        {
            return await this.insist(() => 0 === attempts++ || Date.now() < untilMs ?
                this.send('POST', '/v1/order', {...fields, clOrdId}) :
                this.send('GET', '/v1/order?clOrdId=' + clOrdId), onUnanswered);
        }
        catch (error)
        {
            if (attempts > 1 && [401, 403].includes(error.status))
            {
                throw new LineError('the key ended before the order was answered', {cause: error});
            }
            throw 'UNKNOWN_ORDER' === error.code ?
                new GatewayError('NOT_PLACED', 'the order did not reach the venue', error.status) : error;
        }
    }

    close()
    {
        this.isClosed = true;
    }
}
