// The console's server, and who is logged on to it.

/** Name, role, token, views and actions; empty while nobody is logged on. */
export let session = {};

/**
 * Has the person prove again who he is, by the method of his logon. Each gets the request that waits for it.
 *
 * @type {Record<string, (path: string, body: any) => Promise<unknown>>}
 */
export const provers = {};

export function setSession(next)
{
    session = next;
}

/** A refresh does not keep the session alive. */
export function get(path, isRefresh = false)
{
    return request(path, {headers: isRefresh ? {'X-Refresh': 'true'} : {}});
}

export function post(path, body)
{
    // A recovery code replaces the session, so the second try may need another token.
    const headers = () => ({'Content-Type': 'application/json', 'X-CSRF-Token': session.token ?? ''});
    const send = () => request(path, {method: 'POST', headers: headers(), body: JSON.stringify(body)});
    return send().catch(failure =>
        failure.code === 'PROVE_AGAIN' ? provers[session.proof](path, body).then(send) : Promise.reject(failure));
}

/** Fails with an error that has a sentence for the person, and the HTTP status where there was an answer. */
async function request(path, options)
{
    const response = await fetch(`api/${path}`, options).catch(cause =>
    {
        throw new Error('The console does not answer.', {cause});
    });
    const body = await response.json();
    if (!response.ok)
    {
        const sentence = body.detail.replace(/^./, first => first.toUpperCase()).replace(/[^.?]$/, '$&.');
        throw Object.assign(new Error(sentence), {status: response.status, code: body.code});
    }
    return body;
}
