/** The best bid and offer of a symbol over all venues, and each venue's own quote. */

import {formatCompact, formatNumber} from './format.js';

/**
 * @typedef {object} Quote Prices and sizes as decimal text; a price is null where that side is empty.
 * @property {?string} bid
 * @property {string} bidSize
 * @property {?string} ask
 * @property {string} askSize
 */

/** @typedef {Quote & {venue: string, symbol: string, excluded: ?string}} VenueQuote */

/**
 * @typedef {Quote & {symbol: string, bidVenue: ?string, askVenue: ?string, locked: boolean, crossed: boolean,
 *     vwap: ?string, venues: VenueQuote[]}} Consolidated
 */

/** @type {Record<string, string>} */
const REASONS = {STALE: 'Stale', GAPPED: 'Resyncing', HALTED: 'Halted', AUCTION: 'In auction', CLOSED: 'Closed'};

/**
 * The symbol without its venue.
 *
 * @param {string} symbol as AAPL or KRAKEN:BTC/USD.
 * @return {string}
 */
export function plainSymbol(symbol)
{
    return symbol.slice(symbol.indexOf(':') + 1);
}

/** Draws the panel, which is hidden while it has no quote. */
export class Venues
{
    /**
     * @param {HTMLElement} panel
     * @param {HTMLTableSectionElement} rows
     */
    constructor(panel, rows)
    {
        this.panel = panel;
        this.rows = rows;
    }

    /**
     * @param {?Consolidated} quote null for none.
     * @param {string} selected symbol that the page shows.
     * @param {number} decimals of the consolidated market's prices.
     */
    draw(quote, selected, decimals)
    {
        this.panel.hidden = null === quote;
        if (null === quote)
        {
            return;
        }
        while (this.rows.rows.length > quote.venues.length + 1)
        {
            this.rows.deleteRow(-1);
        }
        const best = this.drawRow(0, 'All venues', 'ALL:' + quote.symbol, quote, selected, decimals);
        const vwap = null === quote.vwap ? '' : 'VWAP ' + formatNumber(quote.vwap, decimals, decimals + 2);
        const flag = quote.crossed ? 'Crossed' : quote.locked ? 'Locked' : '';
        drawNote(best, flag || vwap, flag);
        quote.venues.forEach((venue, i) =>
        {
            const name = 'HOME' === venue.venue ? 'This venue' : venue.venue;
            const row = this.drawRow(i + 1, name, venue.symbol, venue, selected, decimals);
            const reason = null === venue.excluded ? '' : REASONS[venue.excluded] ?? venue.excluded;
            const sides = [venue.venue === quote.bidVenue ? 'bid' : '', venue.venue === quote.askVenue ? 'ask' : '']
                .filter(side => side);
            row.dataset.best = sides.join(' ');
            row.dataset.excluded = String(null !== venue.excluded);
            drawNote(row, sides.length > 0 ? 'Best ' + sides.join(' and ') : reason, reason);
        });
    }

    /**
     * Rows stay in the page, so that a link keeps the focus.
     *
     * @param {number} index
     * @param {string} name
     * @param {string} symbol of the market that the row links to.
     * @param {Quote} quote
     * @param {string} selected
     * @param {number} decimals
     * @return {HTMLTableRowElement}
     */
    drawRow(index, name, symbol, quote, selected, decimals)
    {
        const row = this.rows.rows[index] ?? this.addRow();
        const link = /** @type {HTMLAnchorElement} */ (row.querySelector('a'));
        link.href = '#' + encodeURIComponent(symbol);
        link.ariaCurrent = String(symbol === selected);
        setText(link, name);
        const prices = [quote.bid, quote.ask].map(price => formatNumber(price, decimals));
        [size(quote.bid, quote.bidSize), ...prices, size(quote.ask, quote.askSize)]
            .forEach((text, i) => setText(row.cells[i + 1], text));
        return row;
    }

    /** @return {HTMLTableRowElement} */
    addRow()
    {
        const row = this.rows.insertRow();
        const head = row.appendChild(document.createElement('th'));
        head.scope = 'row';
        head.append(document.createElement('a'));
        ['size', 'bid', 'ask', 'size'].forEach(name => row.insertCell().classList.add('venues-' + name));
        row.insertCell().append(document.createElement('span'));
        return row;
    }
}

/**
 * @param {?string} ofPrice
 * @param {string} text
 * @return {string}
 */
function size(ofPrice, text)
{
    return null === ofPrice ? '' : formatCompact(Number(text));
}

/**
 * @param {HTMLTableRowElement} row
 * @param {string} text
 * @param {string} warning empty where the text is none.
 */
function drawNote(row, text, warning)
{
    const note = /** @type {HTMLElement} */ (row.querySelector('span'));
    note.classList.toggle('venues-warning', '' !== warning);
    setText(note, text);
}

/**
 * @param {HTMLElement} node
 * @param {string} text
 */
function setText(node, text)
{
    if (node.textContent !== text)
    {
        node.textContent = text;
    }
}
