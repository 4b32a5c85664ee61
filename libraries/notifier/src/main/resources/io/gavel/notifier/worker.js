/** The service worker that shows each push as a notification, also while no page of the venue is open. */

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const PAGE = new URL('../../', worker.location.href);

/**
 * A browser ends the subscription of a worker that shows nothing for a push, so even a strange one is shown.
 *
 * @param {string} payload
 * @return {{id?: string, title?: string, text?: string, time?: string}}
 */
function messageOf(payload)
{
    try
    {
        return JSON.parse(payload) ?? {};
    }
    catch
    {
        return {text: payload};
    }
}

async function showPage()
{
    // The page is outside this worker's scope.
    const windows = await worker.clients.matchAll({type: 'window', includeUncontrolled: true});
    const open = windows.find(each => new URL(each.url).pathname === PAGE.pathname);
    await (open ? open.focus() : worker.clients.openWindow(PAGE));
}

worker.addEventListener('push', event =>
{
    const {id, title, text, time} = messageOf(event.data?.text() ?? '');
    // With its id as the tag, a message that comes twice is shown once.
    const options = {body: text, tag: id, timestamp: Date.parse(time ?? '') || Date.now()};
    event.waitUntil(worker.registration.showNotification(title ?? PAGE.host, options));
});

worker.addEventListener('notificationclick', event =>
{
    event.notification.close();
    event.waitUntil(showPage());
});
