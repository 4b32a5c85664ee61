/** The panel in which a person chooses what he is told of, and how. The market page and the broker's page show it. */

/**
 * @typedef {(method: string, path: string, body?: Object) => Promise<any>} Request
 * @typedef {{id: string, endpoint: string, since: string}} Browser
 * @typedef {{id: string, channel: string, time: string, to?: string, subject: string, text: string}} Letter
 *
 * @typedef {Object} Settings as GET /v1/notifier gives them.
 * @property {string[]} topics
 * @property {string[]} channels
 * @property {string[]} mailbox
 * @property {Record<string, string[]>} choices
 * @property {?{address: string, confirmed: boolean}} email
 * @property {{key: string, browsers: Browser[]}} push
 * @property {{url: ?string, secret: string, oldSecretUntil: ?string, lastError: ?string}} webhook
 */

const ROOT = '/v1/notifier';
const REFRESH_MS = 3000;
const LINK = /^\S*(\/v1\/notifier\/(?:confirm|unsubscribe)\?token=[\w.-]+)$/;

/** @type {Record<string, string>} */
const NAMES = {
    ALERT: 'Price alerts', FILL: 'Fills', CANCEL: 'Cancels by the venue', FUNDS: 'Deposits and withdrawals',
    CORPORATE_ACTION: 'Corporate actions', API_KEY: 'New API keys and destinations', LIMIT: 'Limits 80% used',
    EMAIL: 'E-mail', PUSH: 'Push',
    WEBHOOK: 'Webhook'
};

/** @param {string} code of a topic or a channel. */
const nameOf = code => NAMES[code] ?? code;

/** @param {string} time in ISO 8601. */
const utc = time => time.slice(0, 16).replace('T', ' ') + ' UTC';

/** @param {string} text */
const sentence = text => text.charAt(0).toUpperCase() + text.slice(1) + (text.endsWith('.') ? '' : '.');

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} name
 * @param {Partial<HTMLElementTagNameMap[T]>} properties
 * @param {...(Node|string)} children strings become text.
 */
function make(name, properties = {}, ...children)
{
    const element = Object.assign(document.createElement(name), properties);
    element.append(...children);
    return /** @type {HTMLElementTagNameMap[T]} */ (element);
}

/**
 * Keeps the rows that are there already, and with them the focus and what is unfolded.
 *
 * @template {{id: string}} T
 * @param {HTMLElement} list
 * @param {T[]} items
 * @param {(item: T) => HTMLElement} rowOf
 */
function fill(list, items, rowOf)
{
    const rows = new Map([...list.children].map(row => [row.getAttribute('data-id'), row]));
    rows.forEach((row, id) => items.some(item => item.id === id) || row.remove());
    items.forEach((item, index) =>
    {
        const row = rows.get(item.id) ?? rowOf(item);
        row.setAttribute('data-id', item.id);
        if (list.children[index] !== row)
        {
            list.insertBefore(row, list.children[index] ?? null);
        }
    });
}

/** A part of the panel, with a line that says how its last action ended. */
class Section
{
    /**
     * @param {Panel} panel
     * @param {string} name
     * @param {string} title
     */
    constructor(panel, name, title)
    {
        this.panel = panel;
        this.isBusy = false;
        this.result = make('p', {className: 'notifier-result', role: 'status'});
        this.root = make('section', {className: 'notifier-' + name, ariaLabel: title},
            make('h3', {tabIndex: -1}, title), this.result);
    }

    /** @param {...Node} parts */
    add(...parts)
    {
        this.result.before(...parts);
    }

    /**
     * Says how an action ends.
     *
     * @param {() => Promise<unknown>} action
     * @param {string} done
     */
    async report(action, done)
    {
        const hadFocus = this.root.contains(document.activeElement);
        this.result.textContent = '';
        try
        {
            await action();
            this.result.dataset.kind = 'done';
            this.result.textContent = done;
        }
        catch (error)
        {
            this.result.dataset.kind = 'error';
            this.result.textContent = sentence(/** @type {Error} */ (error).message);
        }
        const focused = document.activeElement;
        // The button that was pressed may be gone.
        if (hadFocus && (focused === document.body || 0 === focused?.getClientRects().length))
        {
            this.root.querySelector('h3')?.focus();
        }
    }

    /**
     * The same, unless an action is under way: a double click must not do it twice.
     *
     * @param {() => Promise<unknown>} action
     * @param {string} done
     */
    async attempt(action, done)
    {
        if (!this.isBusy)
        {
            this.isBusy = true;
            await this.report(action, done);
            this.isBusy = false;
        }
    }

    /**
     * @param {string} label
     * @param {() => Promise<unknown>} action
     * @param {string} done
     */
    button(label, action, done)
    {
        return make('button', {type: 'button', onclick: () => this.attempt(action, done)}, label);
    }
}

/** A section with one value that is saved or removed. */
class ValueSection extends Section
{
    /**
     * @param {Panel} panel
     * @param {string} name also the end of the route.
     * @param {string} field of the request's body.
     * @param {string} label
     * @param {Partial<HTMLInputElement>} properties of the input.
     */
    constructor(panel, name, field, label, properties)
    {
        super(panel, name, nameOf(name.toUpperCase()));
        this.input = make('input', {required: true, spellcheck: false, ...properties});
        this.remove = this.button('Remove', () => panel.change('DELETE', '/' + name), 'Removed.');
        this.state = make('p', {className: 'notifier-state'});
        const form = make('form', {}, make('label', {}, label, this.input), make('button', {}, 'Save'), this.remove);
        form.addEventListener('submit', event =>
        {
            event.preventDefault();
            this.attempt(() => panel.change('PUT', '/' + name, {[field]: this.input.value}), 'Saved.');
        });
        this.add(form, this.state);
    }

    /**
     * @param {string} value that is stored; empty for none. What is being typed stays until that changes.
     * @param {string} state
     */
    show(value, state)
    {
        if (value !== this.input.defaultValue)
        {
            this.input.value = this.input.defaultValue = value;
        }
        this.remove.hidden = '' === value;
        this.state.textContent = state;
    }
}

class Choices extends Section
{
    /**
     * @param {Panel} panel
     * @param {string[]} topics
     * @param {string[]} channels
     */
    constructor(panel, topics, channels)
    {
        super(panel, 'choices', 'What you are told of');
        this.missing = make('p', {className: 'notifier-state'});
        this.add(make('table', {},
            make('thead', {}, make('tr', {},
                ...['Topic', ...channels.map(nameOf)].map(title => make('th', {scope: 'col'}, title)))),
            make('tbody', {}, ...topics.map(topic => make('tr', {},
                make('th', {scope: 'row'}, nameOf(topic)), ...channels.map(channel => this.cell(topic, channel)))))),
        this.missing);
    }

    /**
     * @param {string} topic
     * @param {string} channel
     */
    cell(topic, channel)
    {
        const box = make('input',
            {type: 'checkbox', name: topic, value: channel, ariaLabel: nameOf(topic) + ': ' + nameOf(channel)});
        box.addEventListener('change', () =>
        {
            const isChosen = box.checked;
            this.report(() => this.panel.inTurn(async () =>
            {
                // The request replaces all choices, and another tab may have changed some.
                const {choices, channels} = /** @type {Settings} */ (await this.panel.request('GET', ROOT));
                const changed = Object.entries(choices).map(([each, chosen]) => [each,
                    channels.filter(other => each === topic && other === channel ? isChosen : chosen.includes(other))]);
                return this.panel.request('PUT', ROOT + '/choices', Object.fromEntries(changed));
            }), 'Saved.');
        });
        return make('td', {}, make('label', {}, box));
    }

    /** @param {Settings} settings */
    draw({choices, email, push, webhook})
    {
        const boxes = [...this.root.querySelectorAll('input')];
        boxes.forEach(box => box.checked = Boolean(choices[box.name]?.includes(box.value)));
        const isChosen = (/** @type {string} */ channel) => boxes.some(box => box.checked && box.value === channel);
        this.missing.textContent = [
            isChosen('EMAIL') && !email?.confirmed && 'E-mail needs a confirmed address.',
            isChosen('PUSH') && 0 === push.browsers.length && 'Push needs a browser in which it is turned on.',
            isChosen('WEBHOOK') && null === webhook.url && 'The webhook needs a URL.'
        ].filter(Boolean).join(' ');
    }
}

class Email extends ValueSection
{
    /** @param {Panel} panel */
    constructor(panel)
    {
        super(panel, 'email', 'address', 'Address', {type: 'email', autocomplete: 'email'});
    }

    /** @param {Settings} settings */
    draw({email, mailbox})
    {
        const where = mailbox.includes('EMAIL') ? 'in the mailbox below' : 'that was sent to it';
        this.show(email?.address ?? '', null === email ? 'An address first gets a mail with a link to confirm it.' :
            email.confirmed ? email.address + ' is confirmed.' :
                `${email.address} is not confirmed yet. Open the link in the mail ${where}, or save again for a new one.`);
    }
}

class Webhook extends ValueSection
{
    /** @param {Panel} panel */
    constructor(panel)
    {
        super(panel, 'webhook', 'url', 'URL', {type: 'url', autocomplete: 'off'});
        this.secret = make('code');
        this.old = make('p', {className: 'notifier-state'});
        const rotate = (/** @type {Object} */ body) => () => panel.change('POST', '/webhook/secret', body);
        this.add(make('details', {}, make('summary', {}, 'Secret that signs each request'), this.secret, this.old,
            make('p', {className: 'notifier-buttons'},
                this.button('New secret, keep the old for a day', rotate({}), 'There is a new secret.'),
                this.button('New secret, end the old now', rotate({keepOldSeconds: 0}), 'There is a new secret.'))));
    }

    /** @param {Settings} settings */
    draw({webhook: {url, secret, oldSecretUntil, lastError}})
    {
        this.show(url ?? '', lastError ? `A call has failed: ${lastError}.` :
            'Each notice is posted there as JSON, and signed as Standard Webhooks describes.');
        // Text that is set anew is no longer selected.
        if (secret !== this.secret.textContent)
        {
            this.secret.textContent = secret;
        }
        this.old.textContent = oldSecretUntil ? `The old secret signs too, until ${utc(oldSecretUntil)}.` : '';
    }
}

/** Why this page can't get pushes; empty where it can. */
function whyNoPush()
{
    if (!isSecureContext)
    {
        return 'Browsers allow push only on a page that comes by HTTPS, or from localhost.';
    }
    if (!('serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window))
    {
        // An iPad calls itself a Mac, but has a touch screen.
        const {userAgent, maxTouchPoints} = navigator;
        const isIos = /iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);
        return isIos ?
            'On an iPhone or iPad, push needs iOS 16.4 or later, and this page as an app. ' +
                'Choose Share, then Add to Home Screen, and open it from there.' :
            'This browser offers no push to this page. A private window may be the reason.';
    }
    return 'denied' === Notification.permission ?
        'Notifications of this site are blocked. Allow them in the browser’s settings for this site.' : '';
}

/** The page is outside the worker's scope, so navigator.serviceWorker.ready would never resolve. */
async function activeWorker()
{
    const registration = await navigator.serviceWorker.register(ROOT + '/worker.js');
    const starting = registration.installing ?? registration.waiting;
    while (null === registration.active)
    {
        if (null === starting || 'redundant' === starting.state)
        {
            throw new Error('the browser could not start the service worker');
        }
        await new Promise(resolve => starting.addEventListener('statechange', resolve, {once: true}));
    }
    return registration;
}

class Push extends Section
{
    /**
     * @param {Panel} panel
     * @param {string} key of the server, in Base64 for URLs.
     */
    constructor(panel, key)
    {
        super(panel, 'push', 'Push');
        this.key = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), each => each.charCodeAt(0));
        /** This browser's, once it is known. */
        this.endpoint = '';
        this.state = make('p', {className: 'notifier-state'});
        this.list = make('ul', {ariaLabel: 'Browsers that get pushes'});
        this.turnOn = this.button('Turn on in this browser', () => this.subscribe(), 'Saved.');
        this.add(this.state, this.list, this.turnOn);
        if ('' === whyNoPush())
        {
            this.attempt(() => this.recognise(), '');
        }
    }

    async recognise()
    {
        const registration = await navigator.serviceWorker.getRegistration(ROOT + '/');
        this.endpoint = (await registration?.pushManager.getSubscription())?.endpoint ?? '';
        this.list.replaceChildren();
        this.panel.draw();
    }

    async subscribe()
    {
        if ('granted' !== await Notification.requestPermission())
        {
            this.panel.draw();
            throw new Error('push stays off, because notifications were not allowed');
        }
        const {pushManager} = await activeWorker();
        const old = await pushManager.getSubscription();
        // A browser keeps one subscription for a worker, which may be for the key of an earlier venue at this address.
        if (old && String(new Uint8Array(old.options.applicationServerKey ?? new ArrayBuffer(0))) !== String(this.key))
        {
            await old.unsubscribe();
        }
        const subscription = await pushManager.subscribe({userVisibleOnly: true, applicationServerKey: this.key})
            .catch(error =>
            {
                throw new Error('the browser could not subscribe at its push service: ' + error.message, {cause: error});
            });
        this.endpoint = subscription.endpoint;
        await this.panel.change('POST', '/push', subscription.toJSON());
    }

    /** @param {Browser} browser */
    row({id, endpoint, since})
    {
        const name = endpoint === this.endpoint ? 'This browser' : 'A browser through ' + endpoint.split('/')[2];
        // The browser keeps its subscription, which another person who uses it may need.
        const remove = this.button('Remove', () => this.panel.change('DELETE', '/push/' + id), 'Removed.');
        remove.ariaLabel = `Remove: ${name}, since ${utc(since)}`;
        return make('li', {}, make('span', {}, `${name}, since ${utc(since)}`), remove);
    }

    /** @param {Settings} settings */
    draw({push: {browsers}, mailbox})
    {
        const why = whyNoPush();
        const isOn = browsers.some(browser => browser.endpoint === this.endpoint);
        this.state.textContent = (why || `Push is ${isOn ? 'on' : 'off'} in this browser.`) +
            (mailbox.includes('PUSH') ? ' This venue sends no push, but puts each into the mailbox below.' : '');
        this.turnOn.hidden = isOn || '' !== why;
        fill(this.list, browsers, browser => this.row(browser));
    }
}

class Mailbox extends Section
{
    /** @param {Panel} panel */
    constructor(panel)
    {
        super(panel, 'mailbox', 'Mailbox');
        this.state = make('p', {className: 'notifier-state'});
        this.list = make('ul', {ariaLabel: 'Messages, newest first'});
        this.add(this.state, this.list);
    }

    /** @param {Letter} letter */
    row({channel, time, to, subject, text})
    {
        const lines = text.trimEnd().split('\n').flatMap(line =>
        {
            // Whatever host a line names, a link leads only to this server's own two routes.
            const path = LINK.exec(line)?.[1];
            return [path ? make('a', {href: path, target: '_blank', rel: 'noopener'}, line) : line, '\n'];
        });
        return make('li', {}, make('details', {},
            make('summary', {}, make('b', {}, subject),
                make('small', {}, `${nameOf(channel)}${to ? ' to ' + to : ''}, ${utc(time)}`)),
            make('p', {className: 'notifier-text'}, ...lines)));
    }

    draw()
    {
        const {letters} = this.panel;
        this.state.textContent =
            'This venue keeps your messages here instead of sending them.' + (letters.length ? '' : ' There are none yet.');
        fill(this.list, letters, letter => this.row(letter));
    }
}

class Panel
{
    /**
     * @param {Request} request
     * @param {string[]=} topics
     */
    constructor(request, topics)
    {
        this.request = request;
        this.topics = topics;
        /** @type {?Settings} */
        this.settings = null;
        /** @type {Letter[]} */
        this.letters = [];
        /** @type {(Choices|Email|Push|Webhook|Mailbox)[]} */
        this.sections = [];
        /** @type {Promise<unknown>} */
        this.last = Promise.resolve();
        this.waiting = 0;
        this.trouble = make('p', {className: 'notifier-result', role: 'status'}, 'Loading…');
        this.retry = make('button', {type: 'button', hidden: true, onclick: () => this.refresh()}, 'Try again');
        this.root = make('div', {className: 'notifier'}, this.trouble, this.retry);
    }

    /**
     * Makes one request at a time, so that no older answer replaces a newer one.
     *
     * @param {() => Promise<Settings>} ask
     */
    async inTurn(ask)
    {
        this.waiting++;
        const turn = this.last.then(ask);
        this.last = Promise.allSettled([turn]);
        try
        {
            this.settings = await turn;
        }
        finally
        {
            this.waiting--;
            this.draw();
        }
    }

    /**
     * @param {string} method
     * @param {string} path after /v1/notifier.
     * @param {Object=} body
     */
    change(method, path, body)
    {
        return this.inTurn(() => this.request(method, ROOT + path, body));
    }

    async refresh()
    {
        try
        {
            await this.inTurn(async () =>
            {
                const settings = await this.request('GET', ROOT);
                if (settings.mailbox.length > 0)
                {
                    this.letters = (await this.request('GET', ROOT + '/mailbox')).messages.reverse();
                }
                return settings;
            });
            this.trouble.textContent = '';
            this.retry.hidden = true;
        }
        catch (error)
        {
            this.trouble.dataset.kind = 'error';
            this.trouble.textContent = sentence(/** @type {Error} */ (error).message);
            this.retry.hidden = false;
        }
    }

    /** Only a mailbox, or an address that waits for its confirmation, changes while the person looks at it. */
    watch()
    {
        const timer = setInterval(() =>
        {
            const mayChange = this.settings?.mailbox.length || false === this.settings?.email?.confirmed;
            const isShown = !document.hidden && this.root.getClientRects().length > 0;
            if (!this.root.isConnected)
            {
                clearInterval(timer);
            }
            else if (mayChange && isShown && 0 === this.waiting)
            {
                this.refresh();
            }
        }, REFRESH_MS);
    }

    /** @param {Settings} settings */
    build({topics, channels, mailbox, push})
    {
        this.sections = [
            new Choices(this, topics.filter(topic => this.topics?.includes(topic) ?? true), channels),
            ...channels.includes('EMAIL') ? [new Email(this)] : [],
            ...channels.includes('PUSH') ? [new Push(this, push.key)] : [],
            ...channels.includes('WEBHOOK') ? [new Webhook(this)] : [],
            ...mailbox.length > 0 ? [new Mailbox(this)] : []];
        this.root.append(...this.sections.map(section => section.root));
    }

    /** Not while requests wait: a box that was just ticked would be cleared again. */
    draw()
    {
        const {settings} = this;
        if (null !== settings && 0 === this.waiting)
        {
            if (0 === this.sections.length)
            {
                this.build(settings);
            }
            this.sections.forEach(section => section.draw(settings));
        }
    }
}

/**
 * Shows a person's settings in an element of the page, in place of what that holds. The panel brings its own style
 * sheet. It ends when it is taken out of the page, so empty the element when the person logs off.
 *
 * @param {HTMLElement} element
 * @param {Request} request makes an authenticated call. It gets a whole path, and the body as an object or undefined.
 *     It resolves to the parsed JSON, and rejects with an Error whose message is the problem's detail.
 * @param {{topics?: string[]}} options with the topics to offer, such as ALERT; by default all that the server has.
 */
export function mountNotifier(element, request, options = {})
{
    const sheet = ROOT + '/panel.css';
    if (null === document.querySelector(`link[href="${sheet}"]`))
    {
        document.head.append(make('link', {rel: 'stylesheet', href: sheet}));
    }
    const panel = new Panel(request, options.topics);
    element.replaceChildren(panel.root);
    panel.refresh();
    panel.watch();
}
