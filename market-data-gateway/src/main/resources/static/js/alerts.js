/**
 * Alerts on prices: made, moved and deleted by REST, and told by the stream when a trade meets them. They are those of
 * the trader whose API key the page has, or else of the user whose token it has.
 */

import {formatNumber, timeOfDay} from './format.js';
import {GatewayError, LineError, asUser, offersTrading} from './gateway.js';

const KEY = 'gavel.key';
const PATH = '/v1/alerts';
const AT_ONCE = 1000;
const FIRED_SHOWN = 5;
const RETRY_MS = 3000;

/** The panel of alerts. */
export class Alerts
{
    /**
     * @param {Object<string, HTMLElement>} parts of the page: panel, toggle, hint, key, form, price, list, notify,
     *     token.
     * @param {{ask: function(function()): Promise, send: function(Object), onFired: function(string, string),
     *     onChange: function(), onNotify: function(function, string[]=)}} listener answers a request, with null where
     *     it fails; sends a message on the stream; is told of an alert that fired, and of every change to the list; shows
     *     the owner's notifications.
     */
    constructor(parts, listener)
    {
        this.parts = parts;
        this.listener = listener;
        this.market = null;
        this.all = [];
        this.fired = [];
        // The requests of the trader's API key; null without one.
        this.api = null;
        this.prefersToken = false;
        // Why the venue has no alerts for the API key, and why it has none just now; empty where it has.
        this.refusal = '';
        this.trouble = '';
        this.isSubscribed = false;
        // Counts the calls of follow, so that an older one's answers are dropped.
        this.round = 0;
        this.timer = 0;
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
        parts.token.addEventListener('click', () => this.switchOwner());
        parts.notify.addEventListener('click', () =>
            listener.onNotify(this.owner(), this.isTrader() ? undefined : ['ALERT']));
    }

    /** The user's token, which only this tab knows. */
    key()
    {
        return sessionStorage.getItem(KEY);
    }

    isTrader()
    {
        return null !== this.api && '' === this.refusal && !this.prefersToken;
    }

    /** Makes requests as the owner of the alerts; null where there is none. */
    owner()
    {
        const key = this.key();
        return this.isTrader() ? this.api.send.bind(this.api) : null === key ? null : asUser.bind(null, key);
    }

    /** Takes a user's token. Unless it is preferred, an API key goes before it. */
    signIn(key, isPreferred = true)
    {
        sessionStorage.setItem(KEY, key);
        this.parts.key.reset();
        this.prefersToken = isPreferred;
        this.begin();
    }

    switchOwner()
    {
        this.prefersToken = !this.prefersToken;
        this.begin();
        this.open(true);
    }

    /** Takes the requests of a trader's API key, or null. */
    useApi(api)
    {
        const wasTrader = this.isTrader();
        this.api = api;
        this.refusal = '';
        if (wasTrader || this.isTrader())
        {
            this.begin();
        }
        this.draw();
    }

    /** Keeps nothing of the owner before. */
    begin()
    {
        if (this.isSubscribed)
        {
            this.listener.send({op: 'unsubscribe', channel: 'alerts'});
        }
        Object.assign(this, {all: [], fired: [], trouble: '', isSubscribed: false});
        this.lastTriggerIds.clear();
        this.follow();
    }

    /** Asks for the alerts, and to be told of each that fires, those among them that fired while nobody listened. */
    async follow()
    {
        const round = ++this.round;
        clearTimeout(this.timer);
        this.draw();
        const token = this.isTrader() ? await this.traderToken(round) : this.key();
        if (null === token || round !== this.round)
        {
            return;
        }
        const ids = [...this.lastTriggerIds.values()];
        this.listener.send({
            op: 'subscribe', channel: 'alerts', token,
            ...(0 === ids.length ? {} : {after: 1 === ids.length ? ids[0] : ids})
        });
        this.isSubscribed = true;
        this.trouble = '';
        const answer = await this.request('GET', '?limit=' + AT_ONCE);
        if (round === this.round)
        {
            this.all = answer?.alerts ?? this.all;
            this.draw();
        }
    }

    /** A token for one subscription; null where there is none. He has not asked for alerts, so only the panel says why. */
    async traderToken(round)
    {
        const {api} = this;
        try
        {
            // A venue may give out tokens and yet have no alerts.
            await api.send('GET', PATH + '?limit=1');
            return (await api.send('POST', PATH + '/token')).token;
        }
        catch (error)
        {
            if (!(error instanceof GatewayError || error instanceof LineError))
            {
                throw error;
            }
            const mayPass = error instanceof LineError || error.status >= 500 && 'ALERTS_NOT_SHARED' !== error.code;
            if (round === this.round && mayPass)
            {
                this.followLater(error.message);
            }
            else if (round === this.round)
            {
                this.refusal = error.message;
                this.begin();
            }
            return null;
        }
    }

    /** Also where the stream ends a trader's subscription, or refuses a token that came too late. */
    followLater(trouble)
    {
        this.trouble = trouble;
        clearTimeout(this.timer);
        this.timer = setTimeout(() => this.follow(), RETRY_MS);
        this.draw();
    }

    request(method, path = '', body = null)
    {
        const key = this.isTrader() ? null : this.key();
        const owner = this.owner();
        return owner && this.listener.ask(async () =>
        {
            try
            {
                return await owner(method, PATH + path, body) ?? {};
            }
            catch (error)
            {
                if (error instanceof GatewayError && 401 === error.status && null !== key && key === this.key())
                {
                    sessionStorage.removeItem(KEY);
                    this.begin();
                }
                throw error;
            }
        });
    }

    open(isOpen)
    {
        this.parts.panel.hidden = !isOpen;
        this.parts.toggle.setAttribute('aria-expanded', String(isOpen));
        (isOpen ? this.isKnown() ? this.parts.price : this.parts.key.elements.key : this.parts.toggle).focus();
    }

    /** Whether there is an owner to make alerts for. */
    isKnown()
    {
        return null !== this.owner();
    }

    /** Whether a click on the chart makes an alert. */
    isMaking()
    {
        return !this.parts.panel.hidden && this.isKnown();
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
        const isKnown = this.isKnown();
        this.parts.toggle.textContent = 'Alerts' + (here.length > 0 ? ' ' + here.length : '');
        this.parts.key.hidden = isKnown;
        this.parts.form.hidden = !isKnown;
        this.parts.hint.textContent = this.hint();
        this.parts.notify.hidden = !isKnown;
        this.parts.token.hidden = null === this.api || '' !== this.refusal;
        this.parts.token.textContent = this.prefersToken ? 'Use the API key' : 'Use a token';
        this.parts.list.replaceChildren(
            ...here.map(alert => this.row(formatNumber(alert.price, this.market.decimals), alert)),
            ...this.fired.map(({symbol, price, timeNs}) =>
                this.row(symbol + ' ' + price + ' · met ' + timeOfDay(timeNs).slice(0, 8))));
        this.listener.onChange();
    }

    hint()
    {
        if (this.isKnown())
        {
            return this.trouble ? `Not up to date: ${this.trouble}.` :
                'Click the chart at a price, or type one. Drag a line to move it.';
        }
        return this.refusal ? `Enter a user’s token. Your API key can’t set alerts: ${this.refusal}.` :
            'Enter a user’s token' + (offersTrading() && null === this.api ? ' here, or an API key under Trade.' : '.');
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
