/** What the page's address says behind the #, which no browser sends: the symbol, or a user's keys. */

const KEYS = /^(key|apiKey|secret)=/;

/** The symbol that the address asks for; empty where it asks for none. */
export function asked()
{
    return decoded(location.hash.slice(1));
}

function decoded(text)
{
    try
    {
        return decodeURIComponent(text);
    }
    catch (malformed)
    {
        // A lone percent sign is no escape: then the text is what was meant.
        return text;
    }
}

/**
 * The keys of an address like #key=TOKEN&apiKey=KEY&secret=SECRET, which are gone from the address then, and from the
 * tab's history.
 *
 * @return {{key: ?string, apiKey: ?string, secret: ?string}} those that it has: the first is for alerts.
 */
export function takeKeys()
{
    const text = location.hash.slice(1);
    if (!KEYS.test(text))
    {
        return {};
    }
    put('');
    return Object.fromEntries(text.split('&').map(pair => pair.split(/=(.*)/, 2).map(decoded)));
}

/** Puts a symbol into the address, without an entry in the browser's history. */
export function put(symbol)
{
    history.replaceState(null, '', '#' + encodeURIComponent(symbol));
}

/**
 * The symbol to show.
 *
 * @param {string} text that the address asks for; its case does not matter where no symbol is written just so.
 * @param {string[]} symbols of the venue, in order.
 * @param {?string} current symbol, shown on where the address asks for none.
 * @return {string|undefined} undefined where there is none.
 */
export function find(text, symbols, current)
{
    if ('' === text)
    {
        return current ?? symbols[0];
    }
    return symbols.find(symbol => symbol === text) ?? symbols.find(symbol => symbol === text.toUpperCase());
}
