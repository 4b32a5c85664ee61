// Logon and navigation. The address is #view?parameters, so that every page can be linked to.
import {get, post, session, setSession} from './api.js';
import {openAction, openPass} from './dialog.js';
import {element, words} from './dom.js';
import {factorDialog, finishLogon} from './factor.js';
import {drawPage} from './page.js';
import {returnFromProvider, visitProvider} from './provider.js';

const RETRY_SECONDS = 3;
const PRESS_POLL_MS = 50;
const PRESS_POLLS_MAX = 200;
const [root, logon, logoff, notice, views, person, dialog] =
    ['page', 'logon', 'logoff', 'notice', 'views', 'person', 'dialog'].map(id => document.getElementById(id));
const [provider, pass] = ['provider', 'pass'].map(id => document.getElementById(id));
const factors = document.getElementById('factors');
let timer;
let newest = 0;
let shown;

function address()
{
    const [view, query] = location.hash.slice(1).split('?');
    return {view: view || session.views[0].toLowerCase(), parameters: new URLSearchParams(query)};
}

function tell(sentence)
{
    if (notice.textContent !== sentence)
    {
        notice.textContent = sentence;
    }
    notice.hidden = !sentence;
}

function begin(next, sentence = '')
{
    setSession(next);
    shown = null;
    dialog.close();
    root.replaceChildren();
    root.ariaBusy = false;
    tell(sentence);
    logon.hidden = Boolean(next.name);
    logoff.hidden = !next.name;
    pass.hidden = !['provider', 'factor'].includes(next.proof);
    factors.hidden = !next.hasFactors || !['password', 'factor'].includes(next.proof);
    person.replaceChildren(...next.name ? [element('strong', {}, next.name), ` · ${words(next.role)}`] : []);
    views.replaceChildren(...(next.views ?? []).map(title => element('a', {href: `#${title.toLowerCase()}`}, title)));
    (provider.hidden ? logon.elements.name : provider).focus();
    return load(false);
}

async function load(isRefresh)
{
    const turn = ++newest;
    clearTimeout(timer);
    if (!session.name)
    {
        return;
    }
    const {view, parameters} = address();
    [...views.children].forEach(link => link.ariaCurrent = link.hash === `#${view}` ? 'page' : null);
    root.ariaBusy = !isRefresh;
    const answer = await get(`views/${encodeURIComponent(view)}?${parameters}`, isRefresh).catch(failure => failure);
    await release();
    if (turn === newest)
    {
        root.ariaBusy = false;
        const seconds = answer instanceof Error ? fail(answer, view) : show(answer, view, parameters);
        timer = seconds > 0 ? setTimeout(() => load(true), seconds * 1000) : null;
    }
}

/**
 * Waits while a button or a link is held down. Its click is lost if it is moved or replaced before the release.
 *
 * @returns {Promise<void>}
 */
async function release()
{
    for (let polls = 0; polls < PRESS_POLLS_MAX && root.querySelector('button:active, a:active'); polls++)
    {
        await new Promise(resolve => setTimeout(resolve, PRESS_POLL_MS));
    }
}

/** Gives the seconds until the next try. */
function fail(failure, view)
{
    if (failure.status === 401)
    {
        begin({}, 'Your session has ended. Log on again.');
        return 0;
    }
    if (shown?.view !== view)
    {
        shown = null;
        root.replaceChildren();
    }
    const isPassing = !(failure.status < 429);
    root.classList.toggle('stale', isPassing);
    tell(failure.message + (shown && isPassing ? ` What you see is from ${shown.time} UTC.` : ''));
    return isPassing ? RETRY_SECONDS : 0;
}

/** Gives the seconds until the next refresh. */
function show(page, view, parameters)
{
    const isNew = shown?.hash !== location.hash;
    shown = {view, hash: location.hash, time: new Date().toISOString().slice(11, 19)};
    tell('');
    root.classList.remove('stale');
    document.title = `${page.title} · Gavel console`;
    if (isNew)
    {
        root.replaceChildren();
    }
    drawPage(root, page, parameters).catch(failure => tell(failure.message));
    if (isNew)
    {
        root.querySelector('h1').focus();
    }
    return page.refreshSeconds;
}

/**
 * Shows the first page. After a visit at the provider, that is where the person was.
 *
 * @returns {Promise<void>}
 */
async function start()
{
    const place = await returnFromProvider().catch(failure => ({refusal: failure.message}));
    const next = await get('session');
    provider.hidden = !next.hasProvider;
    await begin(next);
    if (place.refusal)
    {
        tell(place.refusal);
    }
    else if (next.name && place.action === 'pass')
    {
        openPass();
    }
    else if (next.actions?.[place.action])
    {
        openAction(next.actions[place.action], place.preset);
    }
}

logon.onsubmit = async event =>
{
    event.preventDefault();
    const [error, button] = logon.querySelectorAll('.error, .error ~ button');
    error.textContent = '';
    button.disabled = true;
    await post('logon', Object.fromEntries(new FormData(logon))).then(finishLogon)
        .then(begin, failure => error.textContent = failure.message);
    logon.elements.password.value = '';
    button.disabled = false;
};

root.onsubmit = event =>
{
    event.preventDefault();
    const entered = [...new FormData(event.target)].filter(([, value]) => value);
    history.pushState(null, '', `#${address().view}?${new URLSearchParams(entered)}`);
    load(false);
};

factors.onclick = () =>
{
    // A first factor replaces the session, which a refresh would take for its end.
    newest++;
    clearTimeout(timer);
    factorDialog('manage').then(begin, failure => load(false).then(() => tell(failure.message)));
};

provider.onclick = () => visitProvider({}).catch(failure => tell(failure.message));
pass.onclick = openPass;
logoff.onclick = () => post('logoff', {}).then(begin, failure => fail(failure, shown?.view));
dialog.addEventListener('done', () => load(false));
window.addEventListener('hashchange', () => load(false));
start().catch(failure => tell(failure.message));
