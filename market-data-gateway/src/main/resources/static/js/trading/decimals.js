/** Decimal text without rounding errors, and the fields that it is typed into. */

import {decimalsOf} from '../format.js';

const SCALE = 24;
const DECIMAL = /^(\d{1,18}\.?\d{0,18}|\.\d{1,18})$/;

function unitsOf(text)
{
    const [whole, fraction = ''] = text.split('.');
    return BigInt(whole + fraction.padEnd(SCALE, '0'));
}

function times(count, step)
{
    const digits = String(count * unitsOf(step)).padStart(SCALE + 1, '0');
    return (digits.slice(0, -SCALE) + '.' + digits.slice(-SCALE).slice(0, decimalsOf(step))).replace(/\.$/, '');
}

/** The multiple of a step that is nearest to a number. */
export function nearest(number, step)
{
    return times(BigInt(Math.max(1, Math.round(number / step))), step);
}

/** How much a percentage of an amount buys at a price, rounded down to a step. */
export function share(amount, percent, price, step)
{
    return times(unitsOf(amount) * BigInt(percent) * unitsOf('0.01') / unitsOf(price) / unitsOf(step), step);
}

export function isPositive(text)
{
    return DECIMAL.test(text) && Number(text) > 0;
}

/** With every digit, in groups of three; a dash where there is none. */
export function grouped(text)
{
    return text?.replace(/\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ',')) ?? '–';
}

/** What is wrong with a field, as the end of a sentence; empty where nothing is. Its data-step is its tick or lot. */
export function faultOf(input)
{
    const text = input.value.trim();
    const {step} = input.dataset;
    if ('' === text)
    {
        return input.required ? 'is missing.' : '';
    }
    if ('decimal' !== input.inputMode)
    {
        return '';
    }
    if (!isPositive(text))
    {
        return 'must be a number above 0, as 12.5.';
    }
    return step && 0n !== unitsOf(text) % unitsOf(step) ? 'must be a multiple of ' + step + '.' : '';
}

/** A field's value as the API takes it. Times are UTC, as everywhere on the page. */
export function valueOf(input)
{
    return 'datetime-local' === input.type ?
        new Date(input.value + 'Z').toISOString() : input.value.trim().replace(/^\./, '0.').replace(/\.$/, '');
}

/** Has the arrow keys move a field by its step, with Shift by ten. */
export function stepByKey(event)
{
    const input = event.target;
    const direction = {ArrowUp: 1n, ArrowDown: -1n}[event.key];
    const {step} = input.dataset;
    if (direction && step && DECIMAL.test(input.value || '0'))
    {
        event.preventDefault();
        const count = unitsOf(input.value) / unitsOf(step) + direction * (event.shiftKey ? 10n : 1n);
        input.value = times(count > 0n ? count : 1n, step);
        input.dispatchEvent(new Event('input', {bubbles: true}));
    }
}
