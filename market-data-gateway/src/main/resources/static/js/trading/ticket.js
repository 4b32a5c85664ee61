/** The order ticket. Its fields are named as those of POST /v1/order, and only those that are shown are sent. */

import {decimalsOf, formatNumber} from '../format.js';
import {isUnanswered} from './api.js';
import {faultOf, grouped, isPositive, nearest, share, stepByKey, valueOf} from './decimals.js';
import {describe, explain, reasonOf, wordOf} from './words.js';

const RESTING = ['DAY', 'GTC', 'GTD'];
const AT_ONCE = ['IOC', 'FOK'];
const AUCTIONS = ['AT_THE_OPEN', 'AT_THE_CLOSE'];
const STOPS = [...RESTING, ...AT_ONCE];
// The page does not know the account's fees: a share of the balance leaves room for them.
const FEE_ROOM = 1.005;

// The first time in force is the usual one.
const KINDS = {
    LIMIT: {needs: ['price'], times: [...STOPS, ...AUCTIONS]},
    MARKET: {needs: [], times: [...AT_ONCE, ...AUCTIONS]},
    AMOUNT: {ordType: 'MARKET', needs: ['amount'], times: AT_ONCE},
    STOP: {needs: ['stopPrice'], times: STOPS},
    STOP_LIMIT: {needs: ['stopPrice', 'price'], times: STOPS},
    TRAILING: {ordType: 'STOP', needs: ['trail'], may: ['stopPrice'], times: STOPS},
    TRAILING_LIMIT: {ordType: 'STOP_LIMIT', needs: ['trail', 'price'], may: ['stopPrice'], times: STOPS},
    ONE_CANCELS_OTHER: {needs: ['price', 'stopPrice'], may: ['stopLimitPrice'], times: RESTING}
};

const part = name => document.getElementById('ticket-' + name);

/** Takes one order at a time. */
export class Ticket
{
    /**
     * @param {function(Object, function()): Promise<Object>} place sends an order, and calls back while it has no answer.
     */
    constructor(place)
    {
        this.place = place;
        this.form = part('form');
        this.fields = this.form.elements;
        this.terms = [...this.form.querySelectorAll('.field [name]')];
        this.market = null;
        this.account = null;
        this.isBusy = false;
        this.proposedPrice = '';
        part('kind').addEventListener('change', () => this.onKind());
        ['input', 'change'].forEach(name => this.form.addEventListener(name, event =>
        {
            event.target.removeAttribute('aria-invalid');
            this.arrange();
        }));
        this.form.addEventListener('keydown', stepByKey);
        this.form.addEventListener('submit', event =>
        {
            event.preventDefault();
            this.submit();
        });
        part('shares').addEventListener('click', ({target}) => target.value && this.takeShare(target.value));
    }

    /** Nothing that was typed for one market is sent to another. */
    show(market)
    {
        this.market = market;
        this.terms.filter(field => 'decimal' === field.inputMode).forEach(field => field.value = '');
        this.form.querySelectorAll('[data-unit]').forEach(unit => unit.textContent = market.instrument[unit.dataset.unit]);
        this.form.querySelectorAll('[data-by]').forEach(input => input.dataset.step = market.instrument[input.dataset.by]);
        this.onKind();
    }

    onKind()
    {
        const {times} = KINDS[part('kind').value];
        const choice = this.fields.timeInForce;
        // A market order's IOC is not carried over to an order that can rest.
        const wasMarket = choice.options[0].disabled;
        [...choice.options].forEach(option => option.disabled = !times.includes(option.value));
        choice.value = !wasMarket && times.includes(choice.value) ? choice.value : times[0];
        this.arrange();
    }

    /** Shows the fields that go with what is chosen. */
    arrange()
    {
        const kind = part('kind').value;
        const time = this.fields.timeInForce.value;
        const isPair = 'ONE_CANCELS_OTHER' === kind;
        const needs = [...KINDS[kind].needs, 'AMOUNT' !== kind && 'orderQty', 'GTD' === time && 'expireTime'];
        const options = !part('options').checked ? [] : [
            'selfTradePrevention', this.fields.selfTradePrevention.value && 'selfTradeScope',
            'LIMIT' === kind && RESTING.includes(time) && 'postOnly',
            kind.endsWith('LIMIT') && RESTING.includes(time) && 'displayQty',
            !isPair && 'AMOUNT' !== kind && [...RESTING, 'IOC'].includes(time) && 'minQty'];
        const exits = part('bracket').checked && !isPair ? ['takeProfitPrice', 'stopLossPrice', 'stopLossLimitPrice'] : [];
        const parties = part('parties').checked ?
            ['capacity', 'client', 'decisionMaker', 'executor', !this.isBuy() && 'shortSale'] : [];
        const shown = ['timeInForce', ...needs, ...KINDS[kind].may ?? [], ...options, ...exits, ...parties];
        part('bracket').parentElement.hidden = isPair;
        for (const field of this.terms)
        {
            field.closest('.field').hidden = field.disabled = !shown.includes(field.name);
            field.required = needs.includes(field.name);
            field.placeholder = field.required ? '' : 'optional';
        }
        this.fields.trail.dataset.step = 'trail' === part('trail-unit').value ? this.market.instrument.tickSize : '1';
        this.form.dataset.side = this.fields.side.value;
        part('submit').textContent = wordOf(this.fields.side.value) + ' ' + this.market.symbol;
        this.draw();
    }

    isBuy()
    {
        return 'BUY' === this.fields.side.value;
    }

    available(asset)
    {
        return this.account?.balances.find(balance => balance.asset === asset)?.available ?? '0';
    }

    /** The price that the order is likely to trade at; null where nothing tells. */
    likelyPrice()
    {
        const typed = [this.fields.price, this.fields.stopPrice].find(field => !field.disabled && isPositive(field.value));
        return typed ? Number(typed.value) : this.market.best(this.isBuy() ? 'asks' : 'bids')?.price ?? this.market.last();
    }

    /** Draws what follows the market and the balances. */
    draw()
    {
        const {base, quote} = this.market.instrument;
        const {amount, orderQty} = this.fields;
        const asset = this.isBuy() ? quote : base;
        const value = amount.disabled ? orderQty.value * this.likelyPrice() : Number(amount.value);
        part('available').textContent = this.account ? grouped(this.available(asset)) + ' ' + asset : '–';
        part('value').textContent = value > 0 ?
            '≈ ' + formatNumber(value, Math.max(2, this.market.decimals)) + ' ' + quote : '–';
    }

    takeShare(percent)
    {
        const {base, quote, lotSize} = this.market.instrument;
        const {amount, orderQty} = this.fields;
        const price = this.likelyPrice();
        // What one unit of the field takes of the asset that is given.
        const cost = this.isBuy() ? FEE_ROOM * (amount.disabled ? price : 1) : amount.disabled ? 1 : 1 / price;
        if (!isPositive(cost.toFixed(15)))
        {
            this.say('error', 'Enter a price first.');
            return;
        }
        const decimals = decimalsOf(this.available(quote));
        const [field, step] = amount.disabled ? [orderQty, lotSize] : [amount, (10 ** -decimals).toFixed(decimals)];
        field.value = share(this.available(this.isBuy() ? quote : base), percent, cost.toFixed(15), step);
        this.focus();
    }

    /** Begins an order. Unless the trader chose a price, it joins the best one of its side. */
    begin(side)
    {
        this.fields.side.value = side;
        const price = this.market.best(this.isBuy() ? 'bids' : 'asks')?.price ?? this.market.last();
        if (null !== price && ['', this.proposedPrice].includes(this.fields.price.value))
        {
            this.fields.price.value = this.proposedPrice = nearest(price, this.market.instrument.tickSize);
        }
        this.focus();
    }

    choose(kind)
    {
        part('kind').value = kind;
        this.onKind();
        this.focus();
    }

    /** Takes a price from the book. A market order becomes a limit order by it. */
    takePrice(number)
    {
        const {price, stopPrice} = this.fields;
        if (price.disabled && stopPrice.disabled)
        {
            this.choose('LIMIT');
        }
        this.proposedPrice = '';
        (price.disabled ? stopPrice : price).value = nearest(number, this.market.instrument.tickSize);
        this.focus();
    }

    size()
    {
        return this.fields.amount.disabled ? this.fields.orderQty : this.fields.amount;
    }

    focus()
    {
        this.arrange();
        this.size().focus();
        this.size().select();
    }

    /** The order; null where a field is wrong, which then has the focus. */
    read()
    {
        const shown = this.terms.filter(field => !field.disabled);
        const wrong = shown.find(faultOf);
        shown.forEach(field => field.setAttribute('aria-invalid', String(field === wrong)));
        if (wrong)
        {
            wrong.focus();
            this.say('error', wrong.closest('.field').firstElementChild.textContent + ' ' + faultOf(wrong));
            return null;
        }
        const {trail, capacity, client, decisionMaker, executor, shortSale, ...terms} = Object.fromEntries(
            shown.filter(field => field.value.trim()).map(field => [field.name, valueOf(field)]));
        const kind = part('kind').value;
        return {
            accountId: this.account.accountId, symbol: this.market.symbol, side: this.fields.side.value,
            ordType: KINDS[kind].ordType ?? kind, ...terms,
            ...part('parties').checked && {parties: {capacity, client, decisionMaker, executor, shortSale}},
            ...trail && ('trail' === part('trail-unit').value ? {trail} : {trailBps: Number(trail)})
        };
    }

    async submit()
    {
        if (!this.account)
        {
            this.say('error', 'Not sent: no account is connected.');
        }
        const request = this.account && !this.isBusy && this.read();
        if (!request)
        {
            return;
        }
        const size = this.size();
        const typed = size.value;
        this.setBusy(true);
        this.say('waiting', 'Sending…');
        try
        {
            const order = await this.place(request,
                () => this.say('waiting', 'No answer yet. The page keeps trying, and the order is placed at most once.'));
            if ('REJECTED' === order.ordStatus)
            {
                this.say('error', 'Not placed. ' + reasonOf(order) + '.');
                return;
            }
            // A second Enter, or a double click, places no second order.
            size.value = size.value === typed ? '' : size.value;
            this.say('done', 'Placed: ' + describe(order) + '.');
        }
        catch (error)
        {
            this.say('error', (isUnanswered(error) ? '' : 'Not placed. ') + explain(error));
        }
        finally
        {
            this.setBusy(false);
            this.draw();
        }
    }

    setBusy(isBusy)
    {
        this.isBusy = isBusy;
        part('submit').setAttribute('aria-disabled', String(isBusy));
    }

    say(kind, text)
    {
        part('result').dataset.kind = kind;
        part('result').textContent = text;
    }
}
