/** The market page: brings the stream, the REST answers and the panels together. */

import * as address from './address.js';
import {Outcome} from './book.js';
import {Connection, Link} from './connection.js';
import {formatNumber} from './format.js';
import * as gateway from './gateway.js';
import {Market} from './market.js';
import {NotificationsDialog} from './notifications.js';
import {panelsOf} from './panels.js';
import {Toasts} from './toasts.js';
import {Desk} from './trading/desk.js';
import {plainSymbol} from './venues.js';
import {Views} from './views.js';

const BOOK = 'book.l2';
const DEPTH = 100;
const DAYS = 'candles.1d';
const CONSOLIDATED = 'consolidated';
const TREND_CANDLES = 96;
const TREND_EVERY_MS = 900000;
const STATUS_EVERY_MS = 2000;
const INSTRUMENTS_EVERY_MS = 5000;
const SILENT_MAX_MS = 20000;
const REVIEW_AFTER_MS = 300;

const byId = id => document.getElementById(id);
const ownFirst = (a, b) => a.isOutside() - b.isOutside() || (a.symbol < b.symbol ? -1 : 1);

/** The page and everything that it shows. */
class MarketPage
{
    constructor()
    {
        this.markets = new Map();
        this.visible = new Set();
        this.dirty = new Set();
        this.selected = null;
        // The selected symbol without its venue where another venue lists it, and its quote over all venues.
        this.consolidated = null;
        this.bestPrices = null;
        this.instrumentsKnown = false;
        this.stale = true;
        this.polling = false;
        this.drawing = false;
        this.reviewing = false;
        this.desk = null;
        // An API key from the address, until there is a desk to take it.
        this.apiKey = null;
        this.toasts = new Toasts(byId('toasts'));
        this.notifications = new NotificationsDialog();
        this.views = new Views(step => this.go(this.panels.symbols.neighbour(step)));
        this.panels = panelsOf({
            ask: request => this.ask(request),
            send: message => this.connection.send(message),
            onSelect: symbol => this.go(symbol),
            onVisible: (symbol, visible) => this.onVisible(symbol, visible),
            onInterval: () => this.subscribe(this.selected),
            onFired: (title, text) => this.toasts.show(title, text, 'alert'),
            onNotify: (request, topics) => this.notifications.open(request, topics)
        });
        this.connection = new Connection(
            (location.protocol === 'https:' ? 'wss://' : 'ws://') + location.host + '/v1/stream',
            {
                onMessage: message => this.onMessage(message),
                onLink: link => this.onLink(link),
                onMalformed: text => this.toasts.show('Not understood', text)
            });
        this.takeKey();
        this.listen();
    }

    listen()
    {
        addEventListener('hashchange', () =>
        {
            this.takeKey();
            this.onHash();
        });
        document.addEventListener('visibilitychange', () => this.onVisibility());
        byId('notice-retry').addEventListener('click', () => this.connection.retryNow());
    }

    takeKey()
    {
        const {key, apiKey, secret} = address.takeKeys();
        if (key)
        {
            this.panels.alerts.signIn(key, !(apiKey && secret));
        }
        if (apiKey && secret)
        {
            this.apiKey = {apiKey, secret};
            this.openDesk();
        }
    }

    openDesk()
    {
        if (gateway.offersTrading())
        {
            this.desk ??= new Desk(this);
            if (null !== this.apiKey)
            {
                this.desk.useKey(this.apiKey);
                this.apiKey = null;
            }
        }
    }

    start()
    {
        this.connection.open();
        setInterval(() => document.hidden || this.pollStatus(), STATUS_EVERY_MS);
        setInterval(() => document.hidden || this.loadInstruments(), INSTRUMENTS_EVERY_MS);
        setInterval(() => this.visible.forEach(symbol => this.loadTrend(this.markets.get(symbol))), TREND_EVERY_MS);
        setInterval(() => this.drawStatus(), 500);
        this.drawStatus();
    }

    market()
    {
        return this.markets.get(this.selected) ?? null;
    }

    // --- what the gateway says ---

    onLink(link)
    {
        this.panels.status.takeLink(link, this.connection);
        this.drawStatus();
        if (Link.OPEN === link)
        {
            gateway.outdate();
            this.loadInstruments();
            this.panels.alerts.follow();
            this.desk?.onReconnected();
        }
    }

    onMessage(message)
    {
        if (CONSOLIDATED !== message.channel && !this.markets.get(message.symbol)?.isOutside())
        {
            this.panels.status.takeEventSeq(message.eventSeq);
        }
        if ('error' === message.type || 'status' === message.channel)
        {
            this.panels.status.takeAnswer();
        }
        if ('UNAUTHORIZED' === message.error && this.panels.alerts.isTrader())
        {
            this.panels.alerts.followLater(message.message);
        }
        else if ('error' === message.type)
        {
            this.onRefused(message.error, message.message);
        }
        else if ('feed' === message.type)
        {
            this.takeFeed(message);
            this.drawStatus();
        }
        else if ('alerts' === message.channel)
        {
            this.panels.alerts.take(message);
        }
        else if (CONSOLIDATED === message.channel)
        {
            this.onBestPrices(message);
        }
        else if (this.markets.has(message.symbol))
        {
            this.onMarket(this.markets.get(message.symbol), message);
        }
    }

    onBestPrices(message)
    {
        if (message.symbol === this.consolidated)
        {
            this.bestPrices = message;
            this.touch(this.market());
        }
    }

    onMarket(market, message)
    {
        if (DAYS === message.channel)
        {
            market.takeDays(message.candles);
        }
        if (market.symbol === this.selected)
        {
            switch (message.channel)
            {
                case BOOK:
                    if (Outcome.GAP === market.book.apply(message, DEPTH))
                    {
                        this.connection.renew(market.symbol, BOOK);
                    }
                    break;
                case 'trades':
                    this.onTrades(message);
                    break;
                case 'status':
                    market.status = message;
                    break;
                case 'candles.' + this.panels.candles.interval:
                    this.panels.candles.take(message.candles);
                    break;
            }
        }
        this.touch(market);
    }

    onTrades(message)
    {
        switch (message.type)
        {
            case 'snapshot':
                this.panels.tape.load(message.trades);
                break;
            case 'trade':
                this.panels.tape.add(message);
                break;
            case 'bust':
            case 'correction':
                this.panels.tape.change(message);
                this.reviewCandles();
                break;
        }
    }

    /** A trade of before is void, or has another price: its candle may be any. Trades are often busted many at a time. */
    reviewCandles()
    {
        if (!this.reviewing)
        {
            this.reviewing = true;
            setTimeout(() =>
            {
                this.reviewing = false;
                gateway.outdate();
                this.panels.candles.load();
            }, REVIEW_AFTER_MS);
        }
    }

    takeFeed(status)
    {
        if (this.panels.status.takeFeed(status))
        {
            this.connection.renewAll();
        }
    }

    // A gateway that catches up does not know every symbol yet; the notice says that it is behind.
    onRefused(code, text)
    {
        if ('UNKNOWN_SYMBOL' !== code || !this.panels.status.isStale())
        {
            this.toasts.show(code, text);
        }
    }

    /** Answers a request, with null where it fails. */
    async ask(request)
    {
        try
        {
            return await request();
        }
        catch (error)
        {
            // A gateway that can't be reached is told by the notice; what it answers is told here.
            if (error instanceof gateway.GatewayError)
            {
                this.onRefused(error.code, error.message);
            }
            else if (!(error instanceof gateway.LineError))
            {
                throw error;
            }
            return null;
        }
    }

    // --- what the page asks for ---

    async pollStatus()
    {
        if (this.polling)
        {
            return;
        }
        this.polling = true;
        if (null !== this.selected && Link.OPEN === this.connection.link && this.panels.status.beginsQuestion())
        {
            this.connection.renew(this.selected, 'status');
        }
        const status = await this.ask(gateway.status).finally(() => this.polling = false);
        if (Date.now() - this.connection.heardMs > SILENT_MAX_MS &&
            (null === status || this.panels.status.delayMs() > SILENT_MAX_MS))
        {
            // The gateway says no more, although its socket is open: the machine may be gone.
            this.connection.suspect();
        }
        else if (null !== status && Link.OPEN === this.connection.link)
        {
            this.takeFeed(status);
            if (this.panels.status.isOtherVenue(status))
            {
                location.reload();
            }
        }
        this.drawStatus();
    }

    async loadInstruments()
    {
        const instruments = await this.ask(gateway.instruments);
        if (null === instruments)
        {
            return;
        }
        this.openDesk();
        const before = this.markets.size;
        // One that is delisted is in the list no more.
        this.markets.forEach(market => market.instrument.phase = 'CLOSED');
        for (const instrument of instruments)
        {
            const market = this.markets.get(instrument.symbol);
            const old = market?.instrument;
            market?.update(instrument);
            if (market === this.market() &&
                (old.tickSize !== instrument.tickSize || old.lotSize !== instrument.lotSize))
            {
                this.desk?.show(market);
            }
            this.markets.set(instrument.symbol, market ?? new Market(instrument));
        }
        if (!this.instrumentsKnown || this.markets.size > before)
        {
            this.instrumentsKnown = true;
            const sorted = [...this.markets.values()].sort(ownFirst);
            this.panels.symbols.show(sorted);
            sorted.forEach(market => this.touch(market));
            this.onHash();
            this.drawStatus();
        }
        // Their phases may be others.
        this.visible.forEach(symbol => this.touch(this.markets.get(symbol)));
    }

    async loadTrend(market)
    {
        const page = await this.ask(() => gateway.candles(market.symbol, '15m', TREND_CANDLES));
        if (null !== page)
        {
            market.trend = page.candles.map(candle => Number(candle.close));
            this.touch(market);
        }
    }

    // --- what the page shows ---

    /** Subscribes a symbol to what is shown of it. */
    subscribe(symbol)
    {
        const isSelected = symbol === this.selected;
        const names = new Set(isSelected || this.visible.has(symbol) ? [DAYS] : []);
        if (isSelected)
        {
            ['trades', 'status', 'candles.' + this.panels.candles.interval].forEach(name => names.add(name));
        }
        if (symbol === this.consolidated)
        {
            names.add(CONSOLIDATED);
        }
        this.connection.want(symbol, [
            ...(isSelected ? [{channel: BOOK, depth: DEPTH}] : []), ...[...names].map(channel => ({channel}))]);
    }

    /** Follows the quote over all venues of the selected symbol, where there is another venue. */
    followVenues()
    {
        const before = this.consolidated;
        const plain = plainSymbol(this.selected ?? '');
        this.consolidated = this.markets.has('ALL:' + plain) ? plain : null;
        document.body.dataset.outside = String(Boolean(this.market()?.isOutside()));
        if (before !== this.consolidated)
        {
            this.bestPrices = null;
            [before, this.consolidated].filter(symbol => null !== symbol).forEach(symbol => this.subscribe(symbol));
        }
    }

    onVisible(symbol, visible)
    {
        if (visible === this.visible.has(symbol))
        {
            return;
        }
        if (visible)
        {
            this.visible.add(symbol);
            this.loadTrend(this.markets.get(symbol));
        }
        else
        {
            this.visible.delete(symbol);
        }
        this.subscribe(symbol);
    }

    go(symbol)
    {
        if (null !== symbol && symbol !== this.selected)
        {
            address.put(symbol);
            this.onHash();
        }
    }

    onHash()
    {
        if (!this.instrumentsKnown)
        {
            return;
        }
        const asked = address.asked();
        const symbols = [...this.markets.values()].sort(ownFirst).map(market => market.symbol);
        const symbol = address.find(asked, symbols, this.selected);
        if (0 === symbols.length)
        {
            this.views.empty();
        }
        else if (undefined === symbol)
        {
            this.views.unknown(asked, symbols);
            this.select(null);
        }
        else
        {
            this.views.market();
            this.select(symbol);
        }
    }

    select(symbol)
    {
        const before = this.selected;
        this.selected = symbol;
        this.panels.symbols.select(symbol);
        this.followVenues();
        if (symbol === before)
        {
            return;
        }
        if (null !== before)
        {
            this.markets.get(before).book.reset();
            this.markets.get(before).status = null;
            this.subscribe(before);
        }
        const market = this.market();
        this.panels.tape.clear(market);
        if (null !== market)
        {
            this.subscribe(symbol);
            this.panels.candles.show(market);
            this.panels.alerts.show(market);
            this.desk?.show(market);
            this.touch(market);
        }
    }

    onVisibility()
    {
        if (!document.hidden)
        {
            this.connection.retryNow();
            this.pollStatus();
            this.loadInstruments();
        }
    }

    /** Whether something that the page is to show was never there. */
    isLoading()
    {
        const market = this.market();
        return !this.instrumentsKnown ||
            null !== market && !(market.book.isLive() && this.panels.tape.loaded && this.panels.candles.loaded);
    }

    /** Draws the state; where the page has become live again, it may have missed candles. */
    drawStatus()
    {
        this.panels.status.loading = this.isLoading();
        this.panels.status.outside = this.market()?.isOutside() ? this.market().status?.condition ?? 'CURRENT' : null;
        this.panels.status.draw();
        const stale = this.panels.status.isStale();
        if (this.stale && !stale && null !== this.market())
        {
            this.panels.candles.load();
        }
        this.stale = stale;
    }

    /** Draws a market with the next frame, however often it changes until then. */
    touch(market)
    {
        this.dirty.add(market);
        if (!this.drawing)
        {
            this.drawing = true;
            requestAnimationFrame(() => this.draw());
        }
    }

    draw()
    {
        this.drawing = false;
        const touched = [...this.dirty];
        this.dirty.clear();
        touched.forEach(market => this.panels.symbols.draw(market));
        const market = this.market();
        if (null !== market && touched.includes(market))
        {
            this.panels.strip.draw(market);
            this.panels.venues.draw(
                this.bestPrices, market.symbol, this.markets.get('ALL:' + this.consolidated)?.decimals);
            this.panels.ladder.draw(market);
            this.panels.depth.draw(market);
            this.desk?.show(market);
            byId('book-seq').textContent =
                market.book.isLive() && !market.isOutside() ? 'event ' + formatNumber(market.book.eventSeq) : '';
            this.panels.tape.draw();
        }
    }
}

new MarketPage().start();
