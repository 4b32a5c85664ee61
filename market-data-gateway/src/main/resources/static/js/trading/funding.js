/** The trader's deposits, withdrawals, destinations, debts, fees and worth limits. */

import {momentOf} from '../format.js';
import {isUnanswered} from './api.js';
import {faultOf, grouped, valueOf} from './decimals.js';
import {wordOf} from './words.js';

/**
 * @typedef {import('./api.js').Api} Api
 * @typedef {{asset: string, address: string, tag?: string, usableNs: string}} Destination
 * @typedef {{paymentId: string, kind: string, status: string, accountId: number, asset: string, amount: string,
 *     fee?: string, address?: string, tag?: string, reference?: string, createdNs: string}} Payment
 * @typedef {{asset: string, withdrawals: string, minimum: string, fee: string, dayLimit?: string,
 *     approvalAbove?: string, withdrawnToday: string}} Terms
 * @typedef {{symbols: string[], makerRate: string, makerRebateRate: string, takerRate: string}} Rates
 * @typedef {{rates: Rates[], tier?: {level: number, asset: string, volume: string, nextVolume?: string}}} Fees
 * @typedef {{limitType: string, accountId?: number, asset: string, value: string, used: string, complete: boolean,
 *     shares?: {value: string, used?: string, blocked: boolean}[]}} WorthLimit
 */

const REFRESH_MS = 5000;
const SYMBOLS_MAX = 5;
const CANCELLABLE = ['AWAITING_APPROVAL', 'REQUESTED'];

/** @param {string} name */
const part = name => /** @type {HTMLElement} */ (document.getElementById('funding-' + name));

/** @param {string} name */
const field = name => /** @type {HTMLInputElement & HTMLSelectElement} */ (part(name));

/** @param {{address?: string, tag?: string}} to */
const placeOf = ({address = '', tag}) => address + (tag ? ', tag ' + tag : '');

/** @param {string} rate a share of the value. */
const percent = rate => Number((Number(rate) * 100).toFixed(4)) + '%';

/**
 * @param {string} name of a table's body.
 * @param {(string|Node)[][]} rows strings become text.
 */
function fill(name, rows)
{
    part(name).replaceChildren(...rows.map(cells =>
    {
        const row = document.createElement('tr');
        cells.forEach(cell => row.insertCell().append(cell));
        return row;
    }));
    /** @type {HTMLElement} */ (part(name).parentElement).hidden = 0 === rows.length;
}

/**
 * @param {string} name of a choice, which keeps its value if it can.
 * @param {string[][]} options each a text and its value.
 */
function offer(name, options)
{
    const chosen = field(name).value;
    field(name).replaceChildren(...options.map(([text, value]) => new Option(text, value, false, value === chosen)));
}

/** @param {WorthLimit} limit */
function rowsOfLimit({limitType, accountId, asset, value, used, complete, shares = []})
{
    const bound = `${grouped(value)} ${asset} ${'MAX_DAY_WORTH' === limitType ? 'a day' : 'in open orders'}`;
    return [[bound, String(accountId ?? 'All'), (complete ? '' : 'At least ') + grouped(used)],
        ...shares.map((share, id) => [`  Shard ${id}: ${grouped(share.value)}`, '',
            share.used ? grouped(share.used) + (share.blocked ? ', blocked by another shard' : '') : 'Unknown'])];
}

export class FundingDialog
{
    constructor()
    {
        this.dialog = /** @type {HTMLDialogElement} */ (part('dialog'));
        /** @type {?Api} */
        this.api = null;
        this.accountId = 0;
        /** @type {Terms[]} */
        this.terms = [];
        /** @type {Map<string, string>} what each part shows. Drawing it again would take the focus from it. */
        this.drawn = new Map();
        // It stays until the venue has answered, so that a second try can't make a second withdrawal.
        this.clientId = '';
        this.isBusy = false;
        this.round = 0;
        this.timer = 0;
        part('to').addEventListener('change', () => this.drawTerms());
        this.onSubmit('register', api => this.register(api));
        this.onSubmit('withdraw', api => this.withdraw(api));
    }

    /**
     * @param {string} form
     * @param {(api: Api) => Promise<string>} work
     */
    onSubmit(form, work)
    {
        part(form).addEventListener('submit', event =>
        {
            event.preventDefault();
            this.attempt(work);
        });
    }

    /**
     * @param {Api} api
     * @param {number} accountId that withdrawals come from.
     */
    open(api, accountId)
    {
        if (api !== this.api)
        {
            // The key may be another trader's.
            this.drawn.clear();
            this.clientId = '';
            this.dialog.querySelectorAll('form').forEach(form => form.reset());
            ['payments', 'destinations', 'rates', 'limits'].forEach(name => fill(name, []));
            ['to', 'debts', 'tier', 'terms', 'note'].forEach(name => part(name).replaceChildren());
        }
        Object.assign(this, {api, accountId});
        part('state').textContent = 'Loading…';
        this.dialog.showModal();
        this.refresh();
    }

    close()
    {
        this.dialog.close();
    }

    /** Reads everything now, and again and again while the dialog is open. */
    async refresh()
    {
        const {api} = this;
        const round = ++this.round;
        clearTimeout(this.timer);
        if (null === api || !this.dialog.open)
        {
            return;
        }
        const answers = await Promise.allSettled(
            ['fees', 'accounts', 'funding', 'destinations', 'deposits', 'withdrawals', 'worth-limits']
                .map(name => api.send('GET', '/v1/' + name)));
        if (round !== this.round)
        {
            return;
        }
        // A venue that has not activated funding still has fees.
        const [fees, accounts, terms, destinations, deposits, withdrawals, worth] =
            answers.map(answer => 'fulfilled' === answer.status ? answer.value : null);
        const failure = answers.find(answer => 'rejected' === answer.status);
        this.terms = terms?.assets ?? this.terms;
        part('state').textContent = failure ? 'Not up to date: ' + failure.reason.message + '.' :
            0 === this.terms.length ? 'No asset of this venue has a custodian. Its operator books your money.' :
            deposits.incomplete ?? withdrawals.incomplete ?? '';
        this.draw('fees', fees, () => this.drawFees(fees));
        this.draw('limits', worth, () => fill('limits', worth.limits.flatMap(rowsOfLimit)));
        this.draw('debts', accounts, () => this.drawDebts(accounts.accounts));
        this.draw('terms', terms, () => offer('asset', this.terms.map(({asset}) => [asset, asset])));
        this.draw('destinations', destinations, () => this.drawDestinations(destinations.destinations));
        this.draw('payments', deposits && withdrawals && [deposits, withdrawals], () => this.drawPayments(
            [...deposits.deposits, ...withdrawals.withdrawals], Boolean(deposits.next || withdrawals.next)));
        this.drawTerms();
        this.timer = setTimeout(() => this.refresh(), REFRESH_MS);
    }

    /**
     * @param {string} name
     * @param {?Object} answer null where none came.
     * @param {() => void} drawing is called if the answer is news.
     */
    draw(name, answer, drawing)
    {
        if (null !== answer && JSON.stringify(answer) !== this.drawn.get(name))
        {
            this.drawn.set(name, JSON.stringify(answer));
            drawing();
        }
    }

    /** @param {Fees} fees */
    drawFees({rates, tier})
    {
        part('tier').textContent = !tier ? '' : (0 === tier.level ? 'You are below the first tier.' :
            `You are in tier ${tier.level}.`) + ` You traded ${grouped(tier.volume)} ${tier.asset} in 30 days.` +
            (tier.nextVolume ? ` The next tier begins at ${grouped(tier.nextVolume)} ${tier.asset}.` : '');
        fill('rates', rates.map(({symbols, makerRate, makerRebateRate, takerRate}) => [
            symbols.slice(0, SYMBOLS_MAX).join(', ') +
                (symbols.length > SYMBOLS_MAX ? ` and ${symbols.length - SYMBOLS_MAX} more` : ''),
            Number(makerRebateRate) > 0 ? 'Rebate of ' + percent(makerRebateRate) : percent(makerRate),
            percent(takerRate)]));
    }

    /** @param {{accountId: number, balances: {asset: string, debt?: string}[]}[]} accounts */
    drawDebts(accounts)
    {
        part('debts').textContent = accounts.flatMap(({accountId, balances}) => balances.filter(({debt}) => debt)
            .map(({asset, debt}) => `Account ${accountId} owes ${grouped(debt)} ${asset}.`)).join(' ');
    }

    /** @param {Destination[]} destinations */
    drawDestinations(destinations)
    {
        offer('to', destinations.map(({asset, address, tag}) =>
            [`${asset} to ${placeOf({address, tag})}`, JSON.stringify({asset, address, tag})]));
        fill('destinations', destinations.map(({asset, address, tag, usableNs}) => [
            asset, placeOf({address, tag}), momentOf(usableNs), this.button('Remove', async api =>
            {
                await api.send('DELETE', '/v1/destinations?' + new URLSearchParams({asset, address, ...tag && {tag}}));
                return 'The destination is removed.';
            })]));
    }

    /**
     * @param {Payment[]} payments
     * @param {boolean} hasOlder
     */
    drawPayments(payments, hasOlder)
    {
        payments.sort((a, b) => Number(BigInt(b.paymentId) - BigInt(a.paymentId)));
        part('older').textContent = hasOlder ? 'These are the newest. Your statement has the older ones.' :
            0 === payments.length ? 'There are none yet.' : '';
        fill('payments', payments.map(each => [
            momentOf(each.createdNs), wordOf(each.kind), String(each.accountId), `${grouped(each.amount)} ${each.asset}`,
            grouped(each.fee), wordOf(each.status), placeOf(each), each.reference ?? '',
            !CANCELLABLE.includes(each.status) ? '' : this.button('Cancel', async api =>
            {
                await api.send('DELETE', '/v1/withdrawals/' + each.paymentId);
                return 'The withdrawal is cancelled.';
            })]));
    }

    drawTerms()
    {
        const to = field('to').value;
        const terms = to ? this.terms.find(({asset}) => asset === JSON.parse(to).asset) : undefined;
        part('terms').textContent = !terms ? 'Register a destination first.' :
            'OPEN' !== terms.withdrawals ? `Withdrawals of ${terms.asset} are stopped for now.` : [
                `From account ${this.accountId}, at least ${grouped(terms.minimum)} ${terms.asset}.`,
                `A fee of ${grouped(terms.fee)} comes on top.`,
                terms.dayLimit && `You have used ${grouped(terms.withdrawnToday)} of ${grouped(terms.dayLimit)} today.`,
                terms.approvalAbove && `More than ${grouped(terms.approvalAbove)} a day needs the venue’s approval.`
            ].filter(Boolean).join(' ');
    }

    /**
     * @param {string} textContent
     * @param {(api: Api) => Promise<string>} work
     */
    button(textContent, work)
    {
        return Object.assign(document.createElement('button'),
            {type: 'button', className: 'plain', textContent, onclick: () => this.attempt(work)});
    }

    /**
     * Does one thing at a time, and says how it ended.
     *
     * @param {(api: Api) => Promise<string>} work gives its sentence.
     */
    async attempt(work)
    {
        if (null === this.api || this.isBusy)
        {
            return;
        }
        this.isBusy = true;
        part('note').textContent = 'Working…';
        part('note').textContent = await work(this.api).catch(error => isUnanswered(error) ?
            'No answer came, so it may have been done. Try again: it won’t be done twice.' :
            'Not done: ' + error.message + '.');
        this.isBusy = false;
        await this.refresh();
    }

    /** @param {Api} api */
    async register(api)
    {
        const [asset, address, tag] = ['asset', 'address', 'tag'].map(name => field(name).value.trim());
        await api.send('POST', '/v1/destinations', {asset, address, tag: tag || undefined});
        field('address').value = field('tag').value = '';
        return 'The destination is registered.';
    }

    /** @param {Api} api */
    async withdraw(api)
    {
        if (faultOf(field('amount')))
        {
            return 'The amount ' + faultOf(field('amount'));
        }
        this.clientId ||= crypto.randomUUID();
        const {clientId, accountId} = this;
        /** @type {Payment} */
        const payment = await api.send('POST', '/v1/withdrawals',
            {...JSON.parse(field('to').value), amount: valueOf(field('amount')), accountId, clientId}).catch(error =>
        {
            if ('REQUEST_KEY_REUSED' === error.code)
            {
                this.clientId = '';
                error.message = 'your earlier withdrawal was made after all. Press again if you want this one too';
            }
            throw error;
        });
        this.clientId = field('amount').value = '';
        return `You have asked to withdraw ${grouped(payment.amount)} ${payment.asset}.`;
    }
}
