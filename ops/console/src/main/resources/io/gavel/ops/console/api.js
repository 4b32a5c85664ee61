// The console's server, and who is logged on to it.

/** Name, role, token, views and actions; empty while nobody is logged on. */
export let session = {};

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
    const headers = {'Content-Type': 'application/json', 'X-CSRF-Token': session.token ?? ''};
    return request(path, {method: 'POST', headers, body: JSON.stringify(body)});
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
        throw Object.assign(new Error(sentence), {status: response.status});
    }
    return body;
}
