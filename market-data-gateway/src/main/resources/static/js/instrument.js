/** The strip that names the symbol shown, with its last price and its day. */

import {CONTINUOUS, indicativeText, isAuction, phaseName, phaseNotice, phaseTimes} from './phase.js';
import {formatChange, formatCompact, formatNumber} from './format.js';

/** Draws one market into the strip, and its last price into the page's title. */
export class InstrumentStrip
{
    constructor(parts)
    {
        this.parts = parts;
    }

    draw(market)
    {
        const {day, decimals, instrument} = market;
        const change = formatChange(market.last(), market.base(), decimals);
        const last = formatNumber(market.last(), decimals);
        const texts = {
            symbol: market.symbol,
            terms: market.label() + ' · tick ' + formatNumber(instrument.tickSize, decimals) +
                ' · lot ' + formatNumber(instrument.lotSize, market.sizeDecimals),
            last,
            change: change.absolute ? change.absolute + ' (' + change.percent + ')' : '',
            bid: this.quote(market.best('bids'), decimals),
            ask: this.quote(market.best('asks'), decimals),
            phase: phaseName(market.phase()),
            notice: market.isOutside() ? '' : phaseNotice(market.symbol, market.status),
            indicative: indicativeText(market),
            open: formatNumber(day?.open, decimals),
            high: formatNumber(day?.high, decimals),
            low: formatNumber(day?.low, decimals),
            // It is finer than a tick.
            vwap: formatNumber(day?.vwap, decimals, decimals + 2),
            volume: formatCompact(day?.volume ?? 0),
            trades: formatNumber(day?.trades ?? 0)
        };
        for (const [name, text] of Object.entries(texts))
        {
            if (this.parts[name].textContent !== text)
            {
                this.parts[name].textContent = text;
            }
        }
        this.parts.change.dataset.direction = change.direction;
        this.parts.change.title = market.dayBefore ? 'since the close of the day before' : "since the day's open";
        this.parts.last.dataset.direction = market.direction;
        this.parts.volume.title = formatNumber(day?.volume, market.sizeDecimals) + ' ' + instrument.base;
        this.drawPhase(market);
        document.title = (null === market.last() ? '' : last + ' ') + market.symbol + ' · Gavel market';
    }

    drawPhase(market)
    {
        const phase = market.phase();
        this.parts.phase.dataset.phase = phase;
        this.parts.phase.title = CONTINUOUS === phase && !market.status?.phaseReason ? '' : phaseTimes(market.status);
        this.parts.notice.dataset.phase = phase;
        this.parts.notice.hidden = '' === this.parts.notice.textContent;
        this.parts.auction.hidden = !isAuction(phase);
    }

    quote(level, decimals)
    {
        return formatNumber(level?.price, decimals) + (level ? ' × ' + formatCompact(level.size) : '');
    }
}
