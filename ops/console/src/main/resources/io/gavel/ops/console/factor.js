// Ties the dialogs of second factors to the console's session.
import {get, post, provers, setSession} from './api.js';

const DIALOGS = './factors.js';

/**
 * A step may begin or end a session, so the next one needs the new token.
 *
 * @param {string} step
 * @param {object} body
 */
async function take(step, body)
{
    const answer = await post(`factors/${step}`, body);
    if (['prove', 'add', 'remove'].includes(step))
    {
        const next = await get('session');
        setSession(next);
        if (!next.name)
        {
            document.querySelectorAll('dialog').forEach(dialog => dialog.close());
        }
    }
    return answer;
}

/**
 * Gives the session that the browser has once the dialog has closed.
 *
 * @param {'prove' | 'manage'} name
 */
export async function factorDialog(name)
{
    await (await import(DIALOGS))[name](take);
    return get('session');
}

/**
 * Gives the session of a logon, after asking for the second factor where it needs one.
 *
 * @param {{needsFactor?: boolean}} answer
 */
export async function finishLogon(answer)
{
    setSession(answer);
    return answer.needsFactor ? factorDialog('prove') : answer;
}

provers.factor = () => factorDialog('prove');
