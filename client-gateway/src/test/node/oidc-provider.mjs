// An OpenID Connect provider on loopback for the console's tests. It prints its issuer, and ends with its input.
// A POST to /steer changes who its people are, and how it misbehaves.
import {generateKeyPairSync, randomUUID, sign} from 'node:crypto';
import {once} from 'node:events';
import {createServer} from 'node:http';
import {json, text} from 'node:stream/consumers';
import Provider from 'oidc-provider';

const PAGE = '<!doctype html><form method="post"><label>Account <input name="account"></label><button>Sign in</button>';
const HOUR = 3600;
const state = {consoleUrl: '', people: {}, claims: {}, metadata: {}, fault: '', isRotating: false};
const server = createServer((request, response) => serve(request, response).catch(failure =>
    response.writeHead(500).end(failure.stack)));
await once(server.listen(0, '127.0.0.1'), 'listening');
// Another site than the console's 127.0.0.1, so that the browser holds strict cookies back as it does in real use.
const issuer = `http://localhost:${server.address().port}`;
let key;
let provider;

/** @returns {import('node:crypto').KeyObject} */
function newKey()
{
    return generateKeyPairSync('rsa', {modulusLength: 2048}).privateKey;
}

/** Begins to sign with a new key, and withdraws the old one. Sessions and grants stay. */
function rotate()
{
    key = newKey();
    provider = new Provider(issuer, {
        clients: [{'client_id': 'gavel', 'client_secret': 'of the client', 'redirect_uris': [state.consoleUrl],
            'grant_types': ['authorization_code', 'refresh_token']}],
        jwks: {keys: [{...key.export({format: 'jwk'}), kid: randomUUID()}]},
        cookies: {keys: ['of the cookies']},
        claims: {profile: ['preferred_username', 'groups']},
        pkce: {required: () => true},
        rotateRefreshToken: true,
        ttl: {AccessToken: HOUR, Grant: HOUR, IdToken: HOUR, Interaction: HOUR, RefreshToken: HOUR, Session: HOUR},
        // The package's own pages load a font from the internet.
        features: {devInteractions: {enabled: false}, rpInitiatedLogout: {enabled: false}},
        renderError: (context, error) => Object.assign(context, {body: error}),
        findAccount: (context, sub) =>
            state.people[sub] && {accountId: sub, claims: () => ({sub, ...state.people[sub]})}
    });
    provider.use(async (context, next) =>
    {
        await next();
        if (context.body?.id_token)
        {
            Object.assign(context.body, {'id_token': changed(context.body.id_token)},
                state.fault === 'no refresh token' ? {'refresh_token': undefined} : {});
        }
        else if (context.body?.jwks_uri)
        {
            Object.assign(context.body, state.metadata);
        }
    });
}

/**
 * @param {string} token an ID token.
 * @returns {string} the same with the claims and the fault that a test has asked for.
 */
function changed(token)
{
    if (!state.fault && Object.keys(state.claims).length === 0)
    {
        return token;
    }
    const [header, claims] = token.split('.', 2).map(part => JSON.parse(Buffer.from(part, 'base64url').toString()));
    const isUnsigned = state.fault === 'alg none';
    const signed = [isUnsigned ? {alg: 'none'} : header, {...claims, ...state.claims}]
        .map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    const signature = sign('sha256', Buffer.from(signed), state.fault === 'signature' ? newKey() : key);
    return `${signed}.${isUnsigned ? '' : signature.toString('base64url')}`;
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
async function interact(request, response)
{
    const {prompt, params, session, grantId} = await provider.interactionDetails(request, response);
    if (prompt.name === 'consent')
    {
        const grant = grantId ?
            await provider.Grant.find(grantId) : new provider.Grant({accountId: session.accountId, clientId: 'gavel'});
        grant.addOIDCScope(params.scope);
        await provider.interactionFinished(request, response, {consent: {grantId: await grant.save()}});
    }
    else if (request.method === 'POST')
    {
        const accountId = new URLSearchParams(await text(request)).get('account');
        await provider.interactionFinished(
            request, response, state.people[accountId] ? {login: {accountId}} : {error: 'access_denied'});
    }
    else
    {
        response.writeHead(200, {'Content-Type': 'text/html'}).end(PAGE);
    }
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
async function serve(request, response)
{
    if (request.url === '/steer')
    {
        Object.assign(state, {isRotating: false}, await json(request));
        if (state.isRotating)
        {
            rotate();
        }
        response.end();
    }
    else if (state.fault === 'down')
    {
        request.socket.destroy();
    }
    else if (state.fault === 'endless')
    {
        response.write('{');
    }
    else
    {
        await (request.url.startsWith('/interaction/') ? interact : provider.callback())(request, response);
    }
}

console.log(`issuer ${issuer}`);
process.stdin.resume().on('end', () => process.exit());
