/** What the page knows of each symbol: its instrument, its days and, while it is shown, its book and its phase. */

import {Book} from './book.js';
import {CONTINUOUS} from './phase.js';
import {decimalsOf, numberOf} from './format.js';

/** One symbol. A price is null where there is none. */
export class Market
{
    constructor(instrument)
    {
        this.symbol = instrument.symbol;
        this.book = new Book();
        this.status = null;
        // The newest candle of a day, and the one before it.
        this.day = null;
        this.dayBefore = null;
        // Closing prices of the last day, oldest first.
        this.trend = [];
        this.direction = '';
        this.update(instrument);
    }

    /** Takes the terms of an instrument. */
    update(instrument)
    {
        this.instrument = instrument;
        this.decimals = decimalsOf(instrument.tickSize);
        this.sizeDecimals = decimalsOf(instrument.lotSize);
    }

    /** Whether it is another venue's market, or a consolidated one. */
    isOutside()
    {
        return undefined !== this.instrument.venue;
    }

    /** What it is paid in, or whose market it is where it is not ours. */
    label()
    {
        return 'ALL' === this.instrument.venue ? 'All venues' : this.instrument.venue ?? this.instrument.quote;
    }

    /** The phase of the trading day; the list of instruments knows it less well than the state. */
    phase()
    {
        return this.status?.phase ?? this.instrument.phase ?? CONTINUOUS;
    }

    /** Takes the newest candles of days, oldest first. */
    takeDays(days)
    {
        const before = this.last();
        this.day = days.at(-1) ?? null;
        this.dayBefore = days.at(-2) ?? null;
        const last = this.last();
        this.direction = null === before || last === before ? this.direction : last > before ? 'up' : 'down';
    }

    /** Price of the last trade that holds. */
    last()
    {
        return numberOf(this.day?.close);
    }

    /** What the change is told from: the close of the day before, or the first day's open. */
    base()
    {
        return numberOf(this.dayBefore ? this.dayBefore.close : this.day?.open);
    }

    /** Best level of a side of the book, or null. */
    best(side)
    {
        return this.book.side(side)[0] ?? null;
    }
}
