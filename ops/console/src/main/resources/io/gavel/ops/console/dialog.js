// Takes a person through an action: its fields, what it will do, a reason, and the result.
import {post, session} from './api.js';
import {element, field} from './dom.js';

const dialog = document.getElementById('dialog');
// A secret must not stay in the page. The event comes late, when the next dialog may be open.
dialog.addEventListener('close', () => dialog.open || dialog.querySelector('.secrets')?.remove());

export function openAction(action, preset)
{
    const form = step(action, action.fields.map(each => field(each, preset[each.name])), 'Review', async entered =>
    {
        const values = {...preset, ...entered};
        const plan = await post(`plans/${action.name}`, {arguments: values});
        return () => review(action, values, plan);
    });
    if (action.fields.length === 0)
    {
        form.requestSubmit();
    }
}

/** Shows a new pass for the command line. */
export function openPass()
{
    const action = {title: 'A pass for the command line'};
    step(action, element('p', {id: 'dialog-text'}, 'A new pass ends your last one.'), 'Get a pass', async () =>
    {
        const {pass, minutes} = await post('pass', {});
        return () => step(action, [element('p', {class: 'result'}, element('code', {}, pass)),
            element('p', {id: 'dialog-text'},
                `Give it as the password of ${session.name}. It ends in ${minutes} minutes, or when you log off.`)]);
    });
}

function review(action, values, plan)
{
    const input = attributes => element('input', {required: true, autocomplete: 'off', ...attributes});
    const form = step(action, [
        element('div', {id: 'dialog-text', class: 'banner', 'data-tone': plan.confirmation ? 'BAD' : 'PLAIN'},
            element('p', {class: 'sentence'}, plan.sentence), plan.reach.map(line => element('p', {}, line))),
        element('label', {}, 'Reason, for the record', input({name: 'why', maxlength: 64})),
        plan.confirmation && element('label', {},
            element('span', {}, 'Type ', element('strong', {}, plan.confirmation), ' to confirm'),
            input({name: 'confirmation'}))
    ], action.title, async entered =>
    {
        // The server does it once for an id, and answers without a result while it goes on.
        const id = crypto.getRandomValues(new Uint32Array(4)).join('-');
        let answer = {};
        while (answer.result === undefined)
        {
            answer = await post(`actions/${action.name}`, {arguments: values, ...entered, id});
        }
        dialog.dispatchEvent(new Event('done'));
        const [tone, sentence] = answer.waits ? ['WARN', 'Not done yet'] : ['GOOD', 'Done'];
        return () => step(action, [element('div', {id: 'dialog-text', class: 'banner', 'data-tone': tone},
            element('p', {class: 'sentence'}, sentence), element('p', {class: 'result', role: 'alert'}, answer.result)),
        secrets(answer.shownOnce)]);
    });
    form.classList.toggle('grave', Boolean(plan.confirmation));
}

/**
 * @param {Record<string, string>} shownOnce values by their labels, which the server does not give again.
 * @returns {HTMLElement[]}
 */
function secrets(shownOnce)
{
    const rows = Object.entries(shownOnce).map(([label, value]) =>
        element('div', {}, element('dt', {}, label), element('dd', {}, element('code', {}, value))));
    return rows.length === 0 ? [] : [element('dl', {class: 'secrets'}, rows),
        element('p', {class: 'note'}, 'Copy the secret now: it is not shown again.')];
}

/** Shows one step. Its submit function asks the server, and gives a function that shows the next step. */
function step(action, content, label, submit)
{
    const error = element('p', {class: 'error', role: 'alert'});
    const close = element('button', {type: 'button'}, submit ? 'Cancel' : 'Close');
    const next = submit && element('button', {type: 'submit', class: 'primary'}, label);
    const form = element('form', {}, element('h2', {id: 'dialog-title'}, action.title), content, error,
        element('div', {class: 'buttons'}, close, next));
    close.onclick = () => dialog.close();
    form.onsubmit = async event =>
    {
        event.preventDefault();
        error.textContent = '';
        // What was sent can't be called back.
        close.textContent = 'Close';
        Object.assign(next, {disabled: true, textContent: 'Working…'});
        try
        {
            const show = await submit(Object.fromEntries(new FormData(form)));
            if (form.isConnected && dialog.open)
            {
                show();
            }
        }
        catch (failure)
        {
            error.textContent = failure.message;
            Object.assign(next, {disabled: false, textContent: label});
        }
    };
    dialog.replaceChildren(form);
    if (!dialog.open)
    {
        dialog.showModal();
    }
    form.elements[0].focus();
    return form;
}
