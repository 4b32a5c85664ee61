// Single sign-on. The page goes to the provider, which sends it back with a code. The page then posts that code,
// because a browser sends no strict cookie with a visit that another site has caused.
import {post, provers} from './api.js';
import {finishLogon} from './factor.js';

const LEFT = 'left-for-provider';
const STATE_OF_CHECK = 'check.';

/**
 * Where the person was, and the action that he had begun.
 *
 * @typedef {{hash?: string, action?: string, preset?: Record<string, string>}} Place
 */

/**
 * @param {Place} place
 * @returns {Promise<unknown>} which fails, or else waits while the page is left.
 */
export async function visitProvider(place)
{
    const {url} = await post('provider/begin', {});
    sessionStorage.setItem(LEFT, JSON.stringify({...place, hash: location.hash}));
    location.assign(url);
    return new Promise((resolve, reject) =>
        window.addEventListener('pageshow', () => reject(new Error('The provider has not said who you are.'))));
}

/**
 * Hands the provider's answer to the console, if the page has come back with one.
 *
 * @returns {Promise<Place>}
 */
export async function returnFromProvider()
{
    const query = location.search.slice(1);
    const state = new URLSearchParams(query).get('state');
    if (state === null)
    {
        return {};
    }
    if (state.startsWith(STATE_OF_CHECK))
    {
        throw new Error('If your own ./gavel staff check-provider waits for it, paste this page\'s address there.');
    }
    const place = JSON.parse(sessionStorage.getItem(LEFT) ?? '{}');
    sessionStorage.removeItem(LEFT);
    history.replaceState(null, '', location.pathname + (place.hash ?? ''));
    await post('provider/finish', {query}).then(finishLogon);
    return place;
}

provers.provider = (path, body) => visitProvider({
    action: path.split('/').pop(),
    preset: Object.fromEntries(Object.entries(body.arguments ?? {}).filter(([name]) => !name.startsWith('password')))
});
