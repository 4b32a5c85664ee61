/** Orders and the venue's codes in a trader's words. */

import {isUnanswered} from './api.js';
import {grouped} from './decimals.js';

const WORDS = {
    ONE_CANCELS_OTHER: 'OCO', NEW: 'Open', PARTIALLY_FILLED: 'Partly filled', CANCELED: 'Cancelled',
    GTC: 'GTC', GTD: 'GTD', IOC: 'IOC', FOK: 'FOK', TRADE_CANCEL: 'Busted', TRADE_CORRECT: 'Corrected',
    IOC_REMAINDER: 'No more at this price', FOK_UNFILLABLE: 'Not enough to fill it whole',
    MARKET_REMAINDER: 'No more in the book', MIN_QTY_UNFILLABLE: 'Not enough for its minimum',
    GTD_ENDED: 'Its time ended', DEAD_MAN: 'Dead man’s timer', TICK_OR_LOT_CHANGED: 'Tick or lot changed'
};

const ADVICE = {
    INSUFFICIENT_BALANCE: 'Not enough is available for the order and its fee. Lower the quantity, or cancel an order.',
    PRICE_OUTSIDE_COLLAR: 'The price is too far from the market. Choose one nearer to the last trade.',
    POST_ONLY_WOULD_TRADE: 'The order is post-only, and would trade at once. Move its price away from the other side.',
    INVALID_FOR_PHASE: 'The market does not take such an order in this phase. Choose another type or time in force.',
    INVALID_PRICE: 'A price is out of range. A take profit lies above the limit of a buy, and below that of a sell.',
    INVALID_STOP_PRICE: 'The stop is out of range, or on the wrong side: a stop that sells lies below the other prices, ' +
        'and one that buys above them.',
    INVALID_EXPIRE_TIME: 'The order must expire in the future. The time is UTC.',
    NO_REFERENCE_PRICE: 'The market has no price yet to start from. Give the order a price.',
    QUANTITY_NOT_ABOVE_FILLED: 'The quantity includes what is filled, and must be above it.',
    DAY_NOTIONAL_LIMIT: 'The order exceeds your limit for the day in this market.',
    DAY_WORTH_LIMIT: 'The order exceeds your limit for the day in all markets. Funding shows it.',
    OPEN_ORDERS_LIMIT: 'Your open orders would be too many. Cancel some.',
    OPEN_WORTH_LIMIT: 'Your open orders would be worth too much. Cancel some.',
    TRADER_IN_DEBT: 'Nothing can leave your accounts while one of them has a debt.',
    PARTIES_REQUIRED: 'The venue requires a capacity or short codes of you. Fill them in under “Whose order it is”.',
    UNKNOWN_ORDER: 'The order is no longer open.',
    NOT_PERMITTED: 'This key may not trade. Use one with the right “trade”.',
    UNKNOWN_KEY: 'The venue does not know this key. It may have been revoked.',
    WRONG_SIGNATURE: 'The key and the secret do not belong together.'
};

const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** STOP_LIMIT as Stop limit. */
export function wordOf(code = '')
{
    return WORDS[code] ?? capital(code.toLowerCase().replaceAll('_', ' '));
}

/** Why a request failed. */
export function explain(error)
{
    return isUnanswered(error) ? 'No answer came. It may still have been done: look at the orders.' :
        ADVICE[error.code] ?? capital(error.message) + '.';
}

/** As Buy 10 AAPL at 320.10. */
export function describe({side, orderQty, symbol, price, stopPrice})
{
    return `${wordOf(side)} ${grouped(orderQty)} ${symbol} at ${price ? grouped(price) : 'market'}` +
        (stopPrice ? ', stop ' + grouped(stopPrice) : '');
}

/** Why the venue ended an order; empty where it was filled, or cancelled on request. */
export function reasonOf(order)
{
    return wordOf([order.rejectReason, order.cancelReason]
        .find(reason => reason && !['NONE', 'REQUESTED', 'MASS_CANCEL'].includes(reason)));
}

/** The terms that have no column of their own. */
export function termsOf(order)
{
    const named = (name, value) => value && name + ' ' + grouped(String(value));
    return [
        wordOf(order.timeInForce) + (order.expireTime ? ' ' + order.expireTime.slice(0, 16).replace('T', ' ') : ''),
        order.postOnly && 'NONE' !== order.postOnly && 'post-only', order.parentOrderId && 'exit',
        wordOf(order.parties?.shortSale).toLowerCase(), order.parties?.client && 'client ' + order.parties.client,
        named('shows', order.displayQty), named('at least', order.minQty), named('trails', order.trail),
        named('trails', order.trailBps && order.trailBps + ' bp'), named('stop limit', order.stopLimitPrice),
        named('TP', order.takeProfitPrice), named('SL', order.stopLossPrice), named('SL limit', order.stopLossLimitPrice)
    ].filter(Boolean).join(' · ');
}
