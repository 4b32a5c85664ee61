/** Trading on the page: brings the key, the portfolio, the ticket and the tables together. */

import {Api, isUnanswered} from './api.js';
import {Blotter} from './blotter.js';
import {grouped, nearest} from './decimals.js';
import {FundingDialog} from './funding.js';
import {Portfolio} from './portfolio.js';
import {ReportDialog} from './reports.js';
import {Ticket} from './ticket.js';
import {describe, explain, reasonOf, wordOf} from './words.js';

const STORED = 'gavel.apiKey';
const ORDERS_ON_CHART_MAX = 30;

const byId = id => document.getElementById(id);

/** Exists only where a client gateway serves the page. A key is kept until its tab is closed. */
export class Desk
{
    /**
     * @param {{markets: Map, panels: Object, views: Views, toasts: Toasts, notifications: NotificationsDialog}} page
     */
    constructor({markets, panels, views, toasts, notifications})
    {
        document.querySelectorAll('template.trading').forEach(template => template.replaceWith(template.content));
        document.body.dataset.trading = 'no-key';
        Object.assign(this, {markets, panels, views, toasts, notifications});
        this.market = null;
        this.api = null;
        this.portfolio = null;
        this.drawing = false;
        this.ticket = new Ticket((order, onUnanswered) => this.followed(this.api.place(order, onUnanswered)));
        this.blotter = new Blotter(this);
        this.blotter.show('open');
        this.reports = new ReportDialog(() => this.api);
        this.funding = new FundingDialog();
        this.listen();
        this.useKey(JSON.parse(sessionStorage.getItem(STORED)));
    }

    listen()
    {
        byId('key-form').addEventListener('submit', event =>
        {
            event.preventDefault();
            const {apiKey, secret} = event.target.elements;
            this.useKey({apiKey: apiKey.value.trim(), secret: secret.value.trim()});
            secret.value = '';
        });
        byId('key-forget').addEventListener('click', () =>
        {
            this.useKey(null);
            byId('key-form').elements.apiKey.focus();
        });
        ['ticket-account', 'blotter-here'].forEach(id => byId(id).addEventListener('change', () => this.draw()));
        byId('blotter-cancel').addEventListener('click', () => this.askToCancelAll());
        byId('notifications-open').addEventListener('click', () => this.notifications.open(this.api.send.bind(this.api)));
        byId('funding-open').addEventListener('click', () => this.funding.open(this.api, this.account().accountId));
        byId('help-open').addEventListener('click', () => byId('help').showModal());
        document.querySelectorAll('dialog button:not(form button)')
            .forEach(button => button.addEventListener('click', () => button.closest('dialog').close()));
        document.addEventListener('keydown', event => this.onKey(event));
        this.panels.ladder.onPrice(price => this.toTicket().takePrice(price));
    }

    /**
     * Trades with another key from here on.
     *
     * @param {?{apiKey: string, secret: string}} key null for none.
     * @param {string} why there is none.
     */
    useKey(key, why = '')
    {
        this.api?.close();
        this.portfolio?.close();
        this.api = this.portfolio = null;
        sessionStorage.removeItem(STORED);
        byId('key-result').textContent =
            isSecureContext ? why : 'The browser signs requests only on a page that came by HTTPS, or from localhost.';
        this.ticket.say('', '');
        if (null !== key && isSecureContext)
        {
            sessionStorage.setItem(STORED, JSON.stringify(key));
            byId('key-forget').title = key.apiKey;
            this.api = new Api(key);
            this.portfolio = new Portfolio(this.api, {
                onChange: () => this.touch(),
                onExecution: (execution, order) => this.announce(execution, order),
                onKeyRefused: error => this.useKey(null, explain(error))
            });
        }
        this.notifications.close();
        this.funding.close();
        byId('notifications-open').disabled = null === this.api;
        this.panels.alerts.useApi(this.api);
        this.draw();
    }

    /** Follows the market that the page shows, with each of its frames. */
    show(market)
    {
        if (market !== this.market)
        {
            this.market = market;
            this.ticket.show(market);
            this.draw();
        }
        this.ticket.draw();
    }

    /** The line was down. The private stream may not have noticed. */
    onReconnected()
    {
        this.portfolio?.connect();
        this.touch();
    }

    // --- what the trader does ---

    async followed(request)
    {
        const answer = await request;
        this.portfolio?.expect(answer.eventSeq ?? 0);
        return answer;
    }

    /** Whether a request succeeded. The trader is told where it did not. */
    async succeeds(failure, request)
    {
        try
        {
            await this.followed(request);
            return true;
        }
        catch (error)
        {
            this.toasts.show(isUnanswered(error) ? 'No answer' : failure, explain(error));
            return false;
        }
    }

    change(order, fields)
    {
        return this.succeeds('Not changed', this.api.send('PATCH', '/v1/order/' + order.orderId, fields));
    }

    cancel(order)
    {
        const {api} = this;
        return this.succeeds(describe(order), api.insist(
            () => api.send('DELETE', '/v1/order/' + order.orderId),
            () => this.toasts.show('No answer yet', 'The page keeps trying to cancel: ' + describe(order) + '.')));
    }

    askToCancelAll()
    {
        if (0 === this.rowsOf('open').length)
        {
            return;
        }
        const {api} = this;
        const {accountId} = this.account();
        const symbol = this.onlySymbol();
        byId('confirm-text').textContent =
            `This cancels every open order of account ${accountId} in ${symbol ?? 'all markets'}, stops and exits too.`;
        byId('confirm-yes').onclick = () => this.succeeds('Not cancelled',
            api.send('DELETE', '/v1/orders?' + new URLSearchParams({accountId, ...symbol && {symbol}})));
        byId('confirm').showModal();
    }

    toTicket()
    {
        this.views.show('ticket');
        if (null === this.api)
        {
            byId('key-form').elements.apiKey.focus();
        }
        return this.ticket;
    }

    toTable(table)
    {
        this.views.show('blotter');
        this.blotter.show(table);
        this.blotter.focus();
    }

    onKey(event)
    {
        const {target, key} = event;
        if (null === this.market || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey ||
            document.querySelector('dialog[open]'))
        {
            return;
        }
        if ('Escape' === key && target.closest('.ticket'))
        {
            target.blur();
        }
        const action = {
            b: () => this.toTicket().begin('BUY'),
            s: () => this.toTicket().begin('SELL'),
            l: () => this.toTicket().choose('LIMIT'),
            m: () => this.toTicket().choose('MARKET'),
            o: () => this.toTable('open'),
            h: () => this.toTable('closed'),
            e: () => this.toTable('executions'),
            w: () => this.toTable('balances'),
            X: () => this.askToCancelAll(),
            '?': () => byId('help').showModal()
        }[key];
        // Letters are keys of the page in an empty field of the ticket too; "1m" must not make a market order.
        const isTyping = target.matches('select, input:not([type="radio"], [type="checkbox"])') &&
            !(target.matches('.ticket [inputmode="decimal"]') && '' === target.value);
        if (action && !isTyping)
        {
            event.preventDefault();
            action();
        }
    }

    // --- what the trader sees ---

    announce(execution, order)
    {
        const {execType, lastQty, lastPx} = execution;
        if (execType.startsWith('TRADE'))
        {
            this.toasts.show('TRADE' === execType ? wordOf(order.ordStatus) : wordOf(execType),
                describe({side: order.side, symbol: order.symbol, orderQty: lastQty, price: lastPx}), 'alert');
        }
        else if (reasonOf(order) && ('REJECTED' !== execType || order.parentOrderId))
        {
            this.toasts.show(wordOf(order.ordStatus), describe(order) + '. ' + reasonOf(order) + '.');
        }
    }

    account()
    {
        return this.portfolio?.accounts.get(Number(byId('ticket-account').value)) ?? null;
    }

    onlySymbol()
    {
        return byId('blotter-here').checked ? this.market.symbol : null;
    }

    /** What a table has of the chosen account. */
    rowsOf(table)
    {
        const account = this.account();
        if (null === account || 'balances' === table)
        {
            return account?.balances ?? [];
        }
        const symbol = this.onlySymbol();
        const rows = 'open' === table ? this.portfolio.openOrders() :
            'closed' === table ? this.portfolio.closedOrders() : this.portfolio.trades();
        return rows.filter(row => row.accountId === account.accountId && (null === symbol || row.symbol === symbol));
    }

    /** Why the tables know nothing; null where they do. */
    whyEmpty()
    {
        return null === this.portfolio ? 'Enter an API key to see your orders and balances.' :
            this.portfolio.isLoaded ? null : 'Loading…';
    }

    touch()
    {
        if (!this.drawing)
        {
            this.drawing = true;
            requestAnimationFrame(() => this.draw());
        }
    }

    draw()
    {
        this.drawing = false;
        document.body.dataset.trading = null === this.portfolio ? 'no-key' : this.portfolio.isLive ? 'live' : 'connecting';
        byId('blotter-state').title = this.portfolio?.trouble ?? '';
        this.drawAccounts();
        const open = this.rowsOf('open');
        byId('blotter-tabs').firstElementChild.textContent = 'Open orders' + (open.length ? ` (${open.length})` : '');
        byId('blotter-cancel').disabled = 0 === open.length;
        byId('funding-open').disabled = null === this.account();
        this.blotter.draw();
        this.ticket.account = this.account();
        if (null !== this.market)
        {
            this.ticket.draw();
            this.mark(open.filter(order => order.symbol === this.market.symbol));
        }
    }

    drawAccounts()
    {
        const choice = byId('ticket-account');
        const ids = [...this.portfolio?.accounts.keys() ?? []].sort((a, b) => a - b);
        if (ids.length !== choice.length)
        {
            const chosen = Number(choice.value);
            choice.replaceChildren(...ids.map(id => new Option('Account ' + id, id, false, id === chosen)));
        }
        choice.hidden = 0 === ids.length;
    }

    /** Marks orders in the book and on the chart. A line that is dragged only proposes its price. */
    mark(orders)
    {
        // A stop is not in the book while it waits, and an order does not tell whether it still does.
        this.panels.ladder.mark(this.market, orders.filter(order => order.price &&
            !['STOP_LIMIT', 'LIMIT_IF_TOUCHED'].includes(order.ordType) &&
            ('AT_THE_CLOSE' !== order.timeInForce || 'CLOSING_AUCTION' === this.market.phase())));
        this.panels.lines.mark(orders.slice(0, ORDERS_ON_CHART_MAX).flatMap(order => ['price', 'stopPrice']
            // The moves of a trailing stop are not reported.
            .filter(field => order[field] && ('price' === field || !(order.trail || order.trailBps)))
            .map(field => ({
                id: order.orderId,
                price: Number(order[field]),
                title: wordOf(order.side) + ('price' === field ? ' ' : ' stop ') + grouped(order.leavesQty),
                colour: 'BUY' === order.side ? '--bid' : '--ask',
                move: price =>
                {
                    this.panels.lines.draw();
                    this.views.show('blotter');
                    this.blotter.edit(order.orderId, field, nearest(price, this.market.instrument.tickSize));
                }
            }))));
    }
}
