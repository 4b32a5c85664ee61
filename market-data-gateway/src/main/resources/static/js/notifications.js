/** The dialog around the notifier's panel, in which a person chooses what he is told of. */

// The notifier serves it, where the venue has one.
const PANEL = '/v1/notifier/panel.js';

/** @param {string} name */
const part = name => /** @type {HTMLElement} */ (document.getElementById('notifications-' + name));

export class NotificationsDialog
{
    constructor()
    {
        this.dialog = /** @type {HTMLDialogElement} */ (part('dialog'));
        part('close').addEventListener('click', () => this.close());
        // The next one to open it may be another person.
        this.dialog.addEventListener('close', () => this.dialog.open || part('panel').replaceChildren());
    }

    /**
     * @param {(method: string, path: string, body?: Object) => Promise<any>} request makes a call as the person.
     * @param {string[]=} topics to offer; by default all.
     */
    async open(request, topics)
    {
        part('panel').textContent = 'Loading…';
        this.dialog.showModal();
        let panel;
        try
        {
            panel = await import(PANEL);
        }
        catch
        {
            part('panel').textContent =
                'This venue sends no notifications, or it can’t be reached. Reload the page to try again.';
            return;
        }
        if (this.dialog.open)
        {
            panel.mountNotifier(part('panel'), request, {topics});
        }
    }

    close()
    {
        this.dialog.close();
    }
}
