/** The trader's own reports: as a table, as a file, and on paper. */

import {wordOf} from './words.js';

/** @typedef {import('./api.js').Api} Api */

const ROWS_MAX = 200;
// Longer than the gateway works on a report.
const TIMEOUT_MS = 60000;
const DOWNLOAD_MS = 60000;
const NUMBER = /^-?\d+(\.\d+)?$/;

/** @param {string} name */
const part = name => /** @type {HTMLElement} */ (document.getElementById('report-' + name));

/**
 * @param {string} name
 * @param {Object} properties
 * @param {...Node} children
 */
function make(name, properties, ...children)
{
    const element = Object.assign(document.createElement(name), properties);
    element.append(...children);
    return element;
}

export class ReportDialog
{
    /** @param {() => ?Api} api gives the requests of the key that the page has now, if it has one. */
    constructor(api)
    {
        this.api = api;
        this.dialog = /** @type {HTMLDialogElement} */ (part('dialog'));
        this.form = /** @type {HTMLFormElement} */ (part('form'));
        this.kind = /** @type {HTMLSelectElement} */ (part('kind'));
        /** @type {Record<string, string[]>} */
        this.kinds = {};
        this.isBusy = false;
        part('open').addEventListener('click', () => this.open());
        part('download').addEventListener('click', () => this.attempt(api => this.download(api)));
        part('print').addEventListener('click', () => this.attempt(api => this.print(api)));
        this.kind.addEventListener('change', () => this.offerFields());
        this.form.addEventListener('submit', event =>
        {
            event.preventDefault();
            this.attempt(api => this.show(api));
        });
    }

    open()
    {
        // The key may be another's by now.
        this.clear();
        this.dialog.showModal();
        this.attempt(async api =>
        {
            this.kinds = (await api.send('GET', '/v1/reports')).kinds;
            const chosen = this.kind.value;
            this.kind.replaceChildren(
                ...Object.keys(this.kinds).map(kind => new Option(wordOf(kind), kind, false, kind === chosen)));
            this.offerFields();
            return this.show(api);
        });
    }

    clear()
    {
        ['table', 'paper'].forEach(name => part(name).replaceChildren());
    }

    offerFields()
    {
        this.clear();
        part('note').textContent = '';
        for (const input of this.form.querySelectorAll('input'))
        {
            input.disabled = !this.kinds[this.kind.value].includes(input.name);
        }
    }

    /**
     * Does one thing at a time, and says how it ended.
     *
     * @param {(api: Api) => Promise<string>} work gives its sentence.
     */
    async attempt(work)
    {
        const api = this.api();
        if (null === api)
        {
            part('note').textContent = 'Enter an API key to see your reports.';
        }
        else if (!this.isBusy)
        {
            this.isBusy = true;
            part('note').textContent = 'Working…';
            part('note').textContent = await work(api).catch(error =>
            {
                this.clear();
                return 'No report: ' + error.message + '.';
            });
            this.isBusy = false;
        }
    }

    /**
     * @param {Api} api
     * @param {Record<string, string>} more parameters than the form's.
     * @returns {Promise<Response>} that has the report.
     */
    async ask(api, more)
    {
        const query = new URLSearchParams(more);
        [...this.form.querySelectorAll('input')].filter(input => !input.disabled && input.value.trim())
            .forEach(input => query.set(input.name, input.value.trim()));
        const target = `/v1/reports/${this.kind.value || 'statement'}?${query}`;
        const {key, time, signature} = await api.sign('GET', target);
        const response = await fetch(target, {cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS),
            headers: {'Gavel-Key': key, 'Gavel-Time': time, 'Gavel-Signature': signature}});
        if (!response.ok)
        {
            const isProblem = response.headers.get('Content-Type')?.includes('json');
            throw new Error(isProblem ? (await response.json()).detail : 'the gateway answered ' + response.status);
        }
        return response;
    }

    /** @param {Api} api */
    async show(api)
    {
        /** @type {{report: string, period: string, columns: string[], rows: Record<string, ?string>[], notes: string[]}} */
        const {report, period, columns, rows, notes} = await (await this.ask(api, {rows: String(ROWS_MAX)})).json();
        const classes = columns.map(name => rows.every(row => NUMBER.test(row[name] ?? '0')) ? 'number' : '');
        part('table').replaceChildren(
            make('caption', {textContent: `${wordOf(report)}, ${period}`}),
            make('thead', {}, make('tr', {}, ...columns.map((name, i) =>
                make('th', {scope: 'col', className: classes[i], textContent: wordOf(name)})))),
            make('tbody', {}, ...rows.map(row => make('tr', {}, ...columns.map((name, i) =>
                make('td', {className: classes[i], textContent: row[name] ?? ''}))))));
        return [...0 === rows.length ? ['There are no rows.'] : [], ...notes].join(' ');
    }

    /** @param {Api} api */
    async download(api)
    {
        // The journal is a text for beancount.
        const response = await this.ask(api, {format: 'journal' === this.kind.value ? 'text' : 'csv'});
        const name = response.headers.get('Content-Disposition')?.split('"')[1];
        const href = URL.createObjectURL(await response.blob());
        make('a', {href, download: name}).click();
        setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
        return `Downloaded ${name}. ${response.headers.get('Gavel-Notes') ?? ''}`;
    }

    /** @param {Api} api */
    async print(api)
    {
        const [head, style, body] = (await (await this.ask(api, {format: 'html'})).text()).split(/<\/?style>/);
        const frame = document.createElement('iframe');
        frame.sandbox.add('allow-same-origin', 'allow-modals');
        part('paper').replaceChildren(frame);
        const paper = /** @type {Window & typeof globalThis} */ (frame.contentWindow);
        paper.document.write(head + body);
        paper.document.close();
        // The frame has this page's policy, which forbids a style element and allows a sheet that a script makes.
        const sheet = new paper.CSSStyleSheet();
        sheet.replaceSync(style);
        paper.document.adoptedStyleSheets = [sheet];
        paper.print();
        return 'The report was handed to the browser for printing.';
    }
}
