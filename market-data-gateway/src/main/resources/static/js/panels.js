/** The panels of the page, each on its elements. */

import {Alerts} from './alerts.js';
import {Candles} from './candles.js';
import {Depth} from './depth.js';
import {InstrumentStrip} from './instrument.js';
import {Ladder} from './ladder.js';
import {PriceLines} from './pricelines.js';
import {Status} from './status.js';
import {SymbolList} from './symbols.js';
import {Tape} from './trades.js';
import {Venues} from './venues.js';

/** Levels of each side that the ladder shows. */
const DEPTH = 15;

/** Elements by the ends of their ids: those of one panel begin with the same word. */
function parts(panel, ...names)
{
    return Object.fromEntries(names.map(name => [name, document.getElementById(panel + '-' + name)]));
}

/**
 * Builds every panel.
 *
 * @param {Object} listener of the list of symbols, the candles and the alerts in one.
 */
export function panelsOf(listener)
{
    const tape = parts('tape', 'rows', 'empty');
    const candles = new Candles(
        parts('candles', 'chart', 'legend', 'empty', 'intervals', 'indicators', 'values'), listener);
    const alerts = new Alerts(
        parts('alerts', 'panel', 'toggle', 'hint', 'key', 'form', 'price', 'list', 'notify', 'token'),
        {...listener, onChange: () => lines.draw()});
    const lines = new PriceLines(candles, document.getElementById('candles-chart'), alerts);
    return {
        status: new Status({
            root: document.getElementById('connection'),
            notice: document.getElementById('notice'),
            ...parts('connection', 'state', 'node', 'event', 'clock'),
            ...parts('notice', 'text', 'retry')
        }),
        symbols: new SymbolList(parts('symbols', 'list', 'filter', 'count', 'empty'), listener),
        strip: new InstrumentStrip(parts(
            'instrument', 'symbol', 'terms', 'last', 'change', 'bid', 'ask', 'high', 'low', 'volume', 'open', 'vwap',
            'trades', 'phase', 'notice', 'auction', 'indicative')),
        ladder: new Ladder(document.getElementById('ladder'), DEPTH),
        depth: new Depth(document.getElementById('depth-chart'), document.getElementById('depth-legend')),
        tape: new Tape(tape.rows, tape.empty),
        venues: new Venues(document.getElementById('venues'), document.getElementById('venues-rows')),
        candles,
        lines,
        alerts
    };
}
