/** The tables of open orders, closed orders, executions and balances. Open orders are changed in their rows. */

import {momentOf} from '../format.js';
import {faultOf, grouped, stepByKey, valueOf} from './decimals.js';
import {KEPT} from './portfolio.js';
import {describe, reasonOf, termsOf, wordOf} from './words.js';

const part = name => document.getElementById('blotter-' + name);
const make = (name, properties) => Object.assign(document.createElement(name), properties);
const number = (title, field) => ({title, className: 'number ' + field, text: row => grouped(row[field])});
const time = field => ({title: 'Time UTC', className: 'dim', text: row => momentOf(row[field])});

const WHAT = [
    {title: 'Market', className: 'name', text: row => row.symbol},
    {title: 'Side', className: 'side', text: row => wordOf(row.side)}];
const ORDER = [
    ...WHAT, {title: 'Type', className: 'type', text: order => wordOf(order.ordType)},
    number('Price', 'price'), number('Stop', 'stopPrice'), number('Quantity', 'orderQty'), number('Filled', 'cumQty')];

const TABLES = {
    open: {id: 'orderId', empty: 'No open orders.', columns: [
        time('placedNs'), ...ORDER, {title: 'Terms', className: 'terms', text: termsOf},
        {title: 'Actions', className: 'actions'}]},
    closed: {id: 'orderId', empty: 'No closed orders yet.', columns: [
        time('timeNs'), ...ORDER, number('Average', 'avgPx'),
        {title: 'Status', className: 'terms',
            text: order => [wordOf(order.ordStatus), reasonOf(order)].filter(Boolean).join(' · ')}]},
    executions: {id: 'eventSeq', empty: 'No executions yet.', columns: [
        time('timeNs'), ...WHAT, number('Price', 'lastPx'), number('Quantity', 'lastQty'),
        {title: 'Fee', className: 'number fee', text: row => grouped(row.fee) + ' ' + (row.feeAsset ?? '')},
        {title: 'Kind', className: 'type', text: row => wordOf('TRADE' === row.execType ? row.liquidity : row.execType)},
        {title: 'Trade', className: 'number dim', text: row => String(row.matchId)}]},
    balances: {id: 'asset', empty: 'The account is empty.', columns: [
        {title: 'Asset', className: 'name', text: row => row.asset + (row.debt ? `, owes ${grouped(row.debt)}` : '')},
        number('Balance', 'balance'), number('Held', 'held'), number('Available', 'available')]}
};

const CHANGEABLE = [
    {name: 'price', label: 'Price', by: 'tickSize'}, {name: 'stopPrice', label: 'Stop price', by: 'tickSize'},
    {name: 'orderQty', label: 'Quantity', by: 'lotSize'}, {name: 'displayQty', label: 'Shown', by: 'lotSize'},
    {name: 'expireTime', label: 'Until UTC'}];

/** Shows one table at a time. A row stays the same element while it is shown, so that it keeps the focus. */
export class Blotter
{
    /**
     * @param {Desk} desk that has the rows, and carries out what is asked.
     */
    constructor(desk)
    {
        this.desk = desk;
        this.body = part('rows');
        this.rows = new Map();
        this.items = new WeakMap();
        this.edited = null;
        this.table = null;
        part('tabs').addEventListener('click', ({target}) => target.value && this.show(target.value));
        this.body.addEventListener('click', event => this.onClick(event));
        part('table').addEventListener('keydown', event => this.onKey(event));
    }

    show(table)
    {
        if (table !== this.table)
        {
            this.table = table;
            this.edited = null;
            this.rows.clear();
            this.body.replaceChildren();
            [...part('tabs').children].forEach(tab => tab.setAttribute('aria-pressed', String(tab.value === table)));
            part('columns').replaceChildren(...TABLES[table].columns.map(
                ({title, className}) => make('th', {scope: 'col', className, textContent: title})));
        }
        this.draw();
    }

    focus()
    {
        ('open' === this.table && this.body.firstElementChild || part('table')).focus();
    }

    draw()
    {
        const {id, empty} = TABLES[this.table];
        const all = this.desk.rowsOf(this.table);
        const isCut = 'balances' !== this.table && all.length >= KEPT;
        const items = new Map((isCut ? all.slice(0, KEPT) : all).map(item => [item[id], item]));
        [...this.rows.keys()].filter(key => !items.has(key)).forEach(key => this.remove(key));
        let next = this.body.firstElementChild;
        for (const [key, item] of items)
        {
            const row = this.rows.get(key) ?? this.add(key);
            if (row !== next)
            {
                this.body.insertBefore(row, next);
            }
            next = row.nextElementSibling;
            if (this.items.get(row) !== item)
            {
                this.items.set(row, item);
                this.fill(row);
            }
        }
        part('note').textContent = isCut ? `The newest ${KEPT} are shown.` :
            all.length > 0 ? '' : this.desk.whyEmpty() ?? empty;
    }

    add(key)
    {
        const row = make('tr', 'open' === this.table ? {tabIndex: -1} : {});
        for (const {title, className, text} of TABLES[this.table].columns)
        {
            const cell = row.appendChild(make('td', {className}));
            cell.dataset.title = title;
            cell.append(...text ? [] : [make('button', {type: 'button'}), make('button', {type: 'button'})]);
        }
        this.rows.set(key, row);
        return row;
    }

    remove(key)
    {
        const row = this.rows.get(key);
        // Not to the next row: a key that was meant for an order that has just filled must not cancel another.
        if (row.contains(document.activeElement))
        {
            part('table').focus();
        }
        this.edited = row === this.edited ? null : this.edited;
        this.rows.delete(key);
        row.remove();
    }

    fill(row)
    {
        const item = this.items.get(row);
        const isEdited = row === this.edited;
        row.dataset.side = item.side ?? '';
        TABLES[this.table].columns.forEach(({text}, i) =>
        {
            if (text && !(isEdited && row.cells[i].firstElementChild))
            {
                row.cells[i].textContent = text(item);
            }
        });
        row.querySelectorAll('button').forEach((button, i) =>
        {
            button.value = button.textContent = (isEdited ? ['Save', 'Discard'] : ['Change', 'Cancel'])[i];
            button.setAttribute('aria-label', button.value + ': ' + describe(item));
        });
    }

    /** Turns an open order's cells into fields; the one that is named gets the focus, and the value if there is one. */
    edit(orderId, focused, value)
    {
        this.endEdit();
        this.show('open');
        const row = this.rows.get(orderId);
        if (!row)
        {
            return;
        }
        const order = this.items.get(row);
        const {instrument} = this.desk.markets.get(order.symbol);
        for (const {name, label, by} of CHANGEABLE.filter(field => order[field.name]))
        {
            const input = make('input', {name, required: true, autocomplete: 'off', ariaLabel: label, title: label, ...by ?
                {inputMode: 'decimal', defaultValue: order[name]} :
                {type: 'datetime-local', defaultValue: order[name].slice(0, 16)}});
            input.dataset.step = instrument[by] ?? '';
            const cell = row.querySelector('.' + name);
            if (cell)
            {
                cell.replaceChildren(input);
            }
            else
            {
                const terms = row.querySelector('.terms');
                terms.replaceChildren(...terms.children, make('label', {textContent: label + ' '}));
                terms.lastChild.append(input);
            }
        }
        this.edited = row;
        this.fill(row);
        const input = row.querySelector(`[name="${focused}"]`) ?? row.querySelector('input');
        input.value = value ?? input.value;
        input.focus();
        input.select();
    }

    endEdit()
    {
        const row = this.edited;
        this.edited = null;
        if (row?.contains(document.activeElement))
        {
            row.focus();
        }
        if (row)
        {
            this.fill(row);
        }
    }

    async save(row)
    {
        const changed = [...row.querySelectorAll('input')].filter(input => input.value !== input.defaultValue);
        const wrong = changed.find(faultOf);
        if (wrong)
        {
            wrong.focus();
            this.desk.toasts.show('Not changed', wrong.title + ' ' + faultOf(wrong));
            return;
        }
        const isDone = 0 === changed.length || await this.desk.change(
            this.items.get(row), Object.fromEntries(changed.map(input => [input.name, valueOf(input)])));
        if (isDone && row === this.edited)
        {
            this.endEdit();
        }
    }

    async act(row, action, field)
    {
        if ('Change' === action)
        {
            this.edit(this.items.get(row).orderId, field);
        }
        else if ('Discard' === action)
        {
            this.endEdit();
        }
        else if (!row.ariaBusy)
        {
            row.ariaBusy = 'true';
            await ('Save' === action ? this.save(row) : this.desk.cancel(this.items.get(row)));
            row.ariaBusy = null;
        }
    }

    onClick({target, detail})
    {
        const row = target.closest('tr');
        const field = CHANGEABLE.find(({name}) => target.classList.contains(name));
        // The second click of a double click may hit the row that has moved up.
        if (target.matches('button') && detail < 2)
        {
            this.act(row, target.value);
        }
        else if (field && 'open' === this.table && row !== this.edited)
        {
            this.act(row, 'Change', field.name);
        }
    }

    onKey(event)
    {
        const {target, key} = event;
        if ('open' !== this.table || event.ctrlKey || event.metaKey || event.altKey ||
            'Enter' === key && target.matches('button'))
        {
            return;
        }
        const row = target.closest('tr');
        const isEdited = null !== row && row === this.edited;
        const action = (isEdited ?
            {Enter: 'Save', Escape: 'Discard'} : {Enter: 'Change', Delete: 'Cancel', x: 'Cancel'})[key];
        if (row && action)
        {
            event.preventDefault();
            if (!event.repeat)
            {
                this.act(row, action);
            }
        }
        else if (isEdited)
        {
            stepByKey(event);
        }
        else if ('ArrowDown' === key || 'ArrowUp' === key)
        {
            event.preventDefault();
            const neighbour = 'ArrowDown' === key ? row?.nextElementSibling : row?.previousElementSibling;
            (row ? neighbour : this.body.firstElementChild)?.focus();
        }
    }
}
