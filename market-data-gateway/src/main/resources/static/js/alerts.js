/** A user's alerts on prices: made, moved and deleted by REST, and told by the stream when a trade meets them. */

import {formatNumber, timeOfDay} from './format.js';
import {GatewayError, asUser} from './gateway.js';

const KEY = 'gavel.key';
const PATH = '/v1/alerts';
const AT_ONCE = 1000;
const FIRED_SHOWN = 5;

/** The panel of alerts. */
export class Alerts
{
    /**
     * @param {Object<string, HTMLElement>} parts of the page: panel, toggle, hint, key, form, price, list.
     * @param {{ask: function(function()): Promise, send: function(Object), onFired: function(string, string),
     *     onChange: function()}} listener answers a request, with null where it fails; sends a message on the stream; is
     *     told of an alert that fired, and of every change to the list.
     */
    constructor(parts, listener)
    {
        this.parts = parts;
        this.listener = listener;
        this.market = null;
        this.all = [];
        this.fired = [];
        // The newest trigger's id of each shard.
        this.lastTriggerIds = new Map();
        parts.toggle.addEventListener('click', () => this.open(parts.panel.hidden));
        parts.panel.addEventListener('keydown', event => 'Escape' === event.key && this.open(false));
        parts.form.addEventListener('submit', event =>
        {
            event.preventDefault();
            this.add(Number(parts.price.value));
        });
        parts.key.addEventListener('submit', event =>
        {
            event.preventDefault();
            this.signIn(parts.key.elements.key.value);
        });
    }

    /** The user's key, which only this tab knows. */
    key()
    {
        return sessionStorage.getItem(KEY);
    }

    /** Takes a user's key, and shows that user's alerts. */
    signIn(key)
    {
        sessionStorage.setItem(KEY, key);
        this.parts.key.reset();
        this.lastTriggerIds.clear();
        this.follow();
    }

    /** Asks for the alerts, and to be told of each that fires, those among them that fired while nobody listened. */
    async follow()
    {
        if (null !== this.key())
        {
            const ids = [...this.lastTriggerIds.values()];
            this.listener.send({
                op: 'subscribe', channel: 'alerts', token: this.key(),
                ...(0 === ids.length ? {} : {after: 1 === ids.length ? ids[0] : ids})
            });
            const answer = await this.request('GET', '?limit=' + AT_ONCE);
            this.all = answer?.alerts ?? this.all;
        }
        this.draw();
    }

    request(method, path = '', body = null)
    {
        return this.listener.ask(async () =>
        {
            try
            {
                return await asUser(this.key(), method, PATH + path, body) ?? {};
            }
            catch (error)
            {
                if (error instanceof GatewayError && 401 === error.status)
                {
                    sessionStorage.removeItem(KEY);
                    this.all = [];
                    this.draw();
                }
                throw error;
            }
        });
    }

    open(isOpen)
    {
        this.parts.panel.hidden = !isOpen;
        this.parts.toggle.setAttribute('aria-expanded', String(isOpen));
        (isOpen ? null === this.key() ? this.parts.key.elements.key : this.parts.price : this.parts.toggle).focus();
    }

    /** Whether a click on the chart makes an alert. */
    isMaking()
    {
        return !this.parts.panel.hidden && null !== this.key();
    }

    /** Makes an alert at a price of the market that is shown, to the nearest tick. */
    async add(price)
    {
        const tick = Number(this.market.instrument.tickSize);
        const alert = await this.request('POST', '', {
            symbol: this.market.symbol, condition: 'CROSSES',
            price: (Math.round(price / tick) * tick).toFixed(this.market.decimals)
        });
        if (null !== alert)
        {
            this.all.push(alert);
            this.parts.form.reset();
            this.draw();
        }
        return alert;
    }

    async remove(alert)
    {
        if (null !== await this.request('DELETE', '/' + alert.alertId))
        {
            this.forget(alert.alertId);
        }
    }

    /** Puts an alert at another price: the old one goes once the new one is there. */
    async move(alert, price)
    {
        if (null !== await this.add(price))
        {
            await this.remove(alert);
        }
    }

    forget(alertId)
    {
        this.all = this.all.filter(alert => alert.alertId !== alertId);
        this.draw();
    }

    /** Takes a message of the stream. */
    take(message)
    {
        const shard = message.shard ?? 0;
        this.lastTriggerIds.set(shard, message.triggerId);
        if ('trigger' === message.type)
        {
            this.fired = [message, ...this.fired].slice(0, FIRED_SHOWN);
            this.listener.onFired(
                message.symbol + ' at ' + message.tradePrice, 'Your alert at ' + message.price + ' was met.');
            this.forget(message.alertId);
        }
        else if ('ended' === message.type)
        {
            this.listener.onFired(
                'An alert on ' + message.symbol + ' has ended', 'The instrument has moved. Set the alert again.');
            this.forget(message.alertId);
        }
    }

    /** Shows the alerts of a market. */
    show(market)
    {
        this.market = market;
        this.parts.price.step = market.instrument.tickSize;
        this.draw();
    }

    /** Those of the market that is shown, by price. */
    here()
    {
        return this.all.filter(({symbol, price}) => symbol === this.market?.symbol && null !== price)
            .sort((a, b) => b.price - a.price);
    }

    draw()
    {
        const here = this.here();
        const isKnown = null !== this.key();
        this.parts.toggle.textContent = 'Alerts' + (here.length > 0 ? ' ' + here.length : '');
        this.parts.key.hidden = isKnown;
        this.parts.form.hidden = !isKnown;
        this.parts.hint.textContent = isKnown ? 'Click the chart at a price, or type one. Drag a line to move it.' :
            'Alerts are a user’s own. Which is your key?';
        this.parts.list.replaceChildren(
            ...here.map(alert => this.row(formatNumber(alert.price, this.market.decimals), alert)),
            ...this.fired.map(({symbol, price, timeNs}) =>
                this.row(symbol + ' ' + price + ' · met ' + timeOfDay(timeNs).slice(0, 8))));
        this.listener.onChange();
    }

    row(text, alert = null)
    {
        const row = document.createElement('li');
        row.append(text);
        if (alert)
        {
            const button = document.createElement('button');
            button.type = 'button';
            button.textContent = '×';
            button.setAttribute('aria-label', 'Delete the alert at ' + text);
            button.addEventListener('click', () => this.remove(alert));
            row.append(button);
        }
        return row;
    }
}
