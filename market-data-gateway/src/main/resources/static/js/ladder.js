/** The depth ladder: asks above, bids below, the spread between them. */

import {formatNumber} from './format.js';
import {tint} from './tint.js';

const COLUMNS = ['Price', 'Size', 'Total', 'Orders'];

function element(name, className, role)
{
    const node = document.createElement(name);
    node.className = className;
    if (role)
    {
        node.setAttribute('role', role);
    }
    return node;
}

/** Draws a book into rows that are made once. */
export class Ladder
{
    /**
     * @param {HTMLElement} root an empty element with role table.
     * @param {number} depth rows for each side.
     */
    constructor(root, depth)
    {
        this.root = root;
        this.depth = depth;
        this.own = {bids: new Map(), asks: new Map()};
        this.previous = {symbol: null, bids: new Map(), asks: new Map()};
        const head = element('div', 'ladder-columns', 'row');
        for (const column of COLUMNS)
        {
            const cell = element('span', '', 'columnheader');
            cell.textContent = column;
            head.append(cell);
        }
        this.asks = this.rows('ask', 'Asks');
        this.spread = element('div', 'ladder-spread', 'row');
        this.spreadText = element('span', '', 'cell');
        this.spread.append(this.spreadText);
        this.bids = this.rows('bid', 'Bids');
        root.append(head, this.asks.group, this.spread, this.bids.group);
    }

    rows(side, label)
    {
        const group = element('div', 'ladder-side ' + side + 's', 'rowgroup');
        group.setAttribute('aria-label', label);
        const rows = [];
        for (let i = 0; i < this.depth; i++)
        {
            const row = element('div', 'level ' + side, 'row');
            const cells = COLUMNS.map(column => element('span', column.toLowerCase(), 'cell'));
            row.append(...cells);
            group.append(row);
            rows.push({row, cells});
        }
        return {group, rows};
    }

    /** Tells of the price of a level that is clicked: that of the press, since rows move until the release. */
    onPrice(listener)
    {
        let price;
        this.root.addEventListener('pointerdown', ({target}) => price = target.closest('.level')?.dataset.price);
        this.root.addEventListener('click', () => price && listener(Number(price)));
    }

    /** Marks the levels that these orders rest in. */
    mark(market, orders)
    {
        this.own = {bids: new Map(), asks: new Map()};
        for (const {side, price, leavesQty} of orders)
        {
            const sizes = this.own['BUY' === side ? 'bids' : 'asks'];
            sizes.set(Number(price), (sizes.get(Number(price)) ?? 0) + Number(leavesQty));
        }
        this.draw(market);
    }

    /**
     * Draws a book, and marks the levels that changed since the last time.
     *
     * @param {Market} market of the book: nothing is marked where it is another than the last.
     */
    draw(market)
    {
        const {symbol, book} = market;
        const bids = book.side('bids').slice(0, this.depth);
        const asks = book.side('asks').slice(0, this.depth);
        const largest = Math.max(0, ...bids.map(level => level.size), ...asks.map(level => level.size));
        const marks = symbol === this.previous.symbol;
        this.drawSide(this.bids.rows, bids, largest, market, marks ? this.previous.bids : null, '--bid');
        // The best ask stands next to the spread: the rows of this side go from the bottom up.
        this.drawSide(
            [...this.asks.rows].reverse(), asks, largest, market, marks ? this.previous.asks : null, '--ask');
        this.drawSpread(bids[0], asks[0], market.decimals, book.isLive());
        this.previous = {
            symbol: book.isLive() ? symbol : null,
            bids: new Map(bids.map(level => [level.price, level.size])),
            asks: new Map(asks.map(level => [level.price, level.size]))
        };
    }

    drawSide(rows, levels, largest, {decimals, sizeDecimals}, previous, colour)
    {
        let total = 0;
        rows.forEach(({row, cells}, i) =>
        {
            const level = levels[i];
            const own = this.own['--bid' === colour ? 'bids' : 'asks'].get(level?.price);
            row.dataset.price = level?.price ?? '';
            row.title = own ? 'Yours: ' + formatNumber(own, sizeDecimals) : '';
            row.classList.toggle('own', Boolean(own));
            row.classList.toggle('vacant', !level);
            row.setAttribute('aria-hidden', String(!level));
            if (!level)
            {
                cells.forEach(cell => cell.textContent = '');
                row.style.setProperty('--fill', '0');
                return;
            }
            total += level.size;
            const texts = [formatNumber(level.price, decimals), formatNumber(level.size, sizeDecimals),
                formatNumber(total, sizeDecimals), formatNumber(level.orders)];
            cells.forEach((cell, column) =>
            {
                if (cell.textContent !== texts[column])
                {
                    cell.textContent = texts[column];
                }
            });
            row.style.setProperty('--fill', (level.size / largest).toFixed(4));
            if (previous && previous.get(level.price) !== level.size)
            {
                tint(cells[1], colour);
            }
        });
    }

    drawSpread(bid, ask, decimals, live)
    {
        if (bid && ask)
        {
            const spread = ask.price - bid.price;
            const middle = (ask.price + bid.price) / 2;
            // While an auction collects orders, bids may be above asks.
            this.spreadText.textContent = spread < 0 ? 'Crossed by ' + formatNumber(-spread, decimals) :
                'Spread ' + formatNumber(spread, decimals) + ' (' + (spread * 10000 / middle).toFixed(1) + ' bp)';
        }
        else if (!live)
        {
            this.spreadText.textContent = 'Waiting for the book';
        }
        else
        {
            this.spreadText.textContent = bid ? 'No asks' : ask ? 'No bids' : 'No orders';
        }
    }
}
