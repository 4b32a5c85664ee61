// The dialogs in which a person shows and manages second factors. They need factors.css.

/**
 * Posts one step to the server. It fails with an error that has a sentence, and the server's `code`. Where the server
 * wants a fresh factor, it calls `prove` and posts again.
 *
 * @typedef {(step: string, body: object) => Promise<any>} Post
 */
/** @typedef {{id: string, kind: 'PASSKEY' | 'APP', label: string, addedAt: string}} Factor */

const ES256 = -7;
const RS256 = -257;
const QR_MARGIN = 4;

/** @param {string} text */
const utf8 = (text) => new TextEncoder().encode(text);
/** @param {string} text in Base64 for URLs */
const decode = (text) => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (each) => each.charCodeAt(0));
/** @param {ArrayBuffer} bytes */
const encode = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll('+', '-').replaceAll('/', '_');

/** @param {string} tag @param {object} properties @param {(Node | string | false)[]} children @returns {any} */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children.filter((child) => child !== false));
  return made;
}

/** @param {string} text */
const paragraph = (text) => element('p', {}, text);
/** @param {string} label @param {object} properties */
const field = (label, properties) => element('label', {}, label, element('input', { required: true, spellcheck: false, ...properties }));
/** @param {string} label */
const codeField = (label) => field(label, { name: 'code', autocomplete: 'one-time-code' });
/** @param {string} value */
const labelField = (value) => field('A name for it', { name: 'label', maxLength: 40, autocomplete: 'off', value });

/** A modal dialog with one form at a time. It shows why an action failed. */
class Dialog {
  /** @type {HTMLDialogElement} */
  root = element('dialog', { className: 'factors' });
  error = element('p', { role: 'alert' });
  closed = new Promise((resolve) => this.root.addEventListener('close', () => resolve(this.root.remove())));
  isBusy = false;

  /**
   * @param {string} title
   * @param {(Node | false)[]} content
   * @param {string} label of the main button
   * @param {(values: object) => unknown} submit
   * @param {() => unknown} [cancel]
   */
  show(title, content, label, submit, cancel) {
    const form = element('form', {}, element('h2', {}, title), ...content, this.error, element('footer', {},
      cancel ? this.button('Cancel', cancel) : false, element('button', { className: 'primary' }, label)));
    form.onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.run(() => submit(Object.fromEntries(new FormData(form))));
    };
    this.root.ariaLabel = title;
    this.root.replaceChildren(form);
    if (!this.root.open) document.body.appendChild(this.root).showModal();
    form.querySelector('input, .primary').focus();
  }

  /** @param {string} label @param {() => unknown} action */
  button(label, action) {
    return element('button', { type: 'button', onclick: () => this.run(action) }, label);
  }

  /** @param {() => unknown} action */
  async run(action) {
    if (this.isBusy) return;
    this.isBusy = true;
    this.error.textContent = '';
    try {
      await action();
    } catch (failure) {
      const { name, message } = /** @type {Error} */ (failure);
      this.error.textContent = name === 'NotAllowedError' ? 'No passkey answered, or you cancelled.' : message;
    }
    this.isBusy = false;
  }
}

/** @param {Factor[]} factors @returns {PublicKeyCredentialDescriptor[]} */
const passkeysOf = (factors) => factors.filter(({ kind }) => kind === 'PASSKEY').map(({ id }) => ({ type: 'public-key', id: decode(id) }));

/** What the server needs of an authenticator's answer. @param {any} credential @param {string[]} parts */
const answerOf = (credential, ...parts) =>
  ({ id: credential.id, ...Object.fromEntries(['clientDataJSON', ...parts].map((part) => [part, encode(credential.response[part])])) });

/** Asks for a factor. Somebody who has none adds his first. It fails if he gives up. @param {Post} post */
export async function prove(post) {
  const status = await post('status', {});
  if (status.factors.length === 0) {
    await manage(post);
    if ((await post('status', {})).factors.length === 0) throw new Error('You need a second factor.');
    return;
  }
  const dialog = new Dialog();
  const allowCredentials = passkeysOf(status.factors);
  /** @param {object} proof */
  const send = (proof) => post('prove', proof).then(() => dialog.root.close('proved'));
  const usePasskey = async () => {
    const { challenge } = await post('challenge', {});
    const credential = await navigator.credentials.get({ publicKey: { challenge: utf8(challenge), allowCredentials } });
    await send({ challenge, passkey: answerOf(credential, 'authenticatorData', 'signature') });
  };
  dialog.show('Confirm that it is you', [
    status.passkeys && allowCredentials.length > 0 && dialog.button('Use a passkey', usePasskey),
    codeField(allowCredentials.length < status.factors.length ? 'Your app\'s code, or a recovery code' : 'A recovery code'),
  ], 'Confirm', send, () => dialog.root.close());
  await dialog.closed;
  if (dialog.root.returnValue !== 'proved') throw new Error('You have not shown your second factor.');
}

/** Lists the factors, with ways to change them, until the person closes the list. @param {Post} post */
export async function manage(post) {
  const dialog = new Dialog();

  async function list() {
    const { factors, required, passkeys, recoveryCodesLeft } = await post('status', {});
    const hasAny = factors.length > 0;
    const invitation = required ? 'Add a second factor to go on.' : 'With a second factor, your password alone lets nobody in.';
    dialog.show('Second factors', [
      !hasAny && paragraph(invitation),
      ...factors.map((/** @type {Factor} */ { id, kind, label, addedAt }) => row(
        label, `${kind === 'APP' ? 'Authenticator app' : 'Passkey'}, added ${new Date(addedAt).toLocaleDateString()}`,
        dialog.button('Remove', () => dialog.show(`Remove ${label}`, [paragraph('It stops working, and your other sessions end.')],
          'Remove', () => post('remove', { id }).then(list), list)))),
      hasAny && row('Recovery codes', `${recoveryCodesLeft} left`, dialog.button('Make new ones', () => post('recovery-codes', {}).then(showCodes))),
      passkeys && dialog.button('Add a passkey', () => addPasskey(factors)),
      dialog.button('Add an authenticator app', addApp),
    ], 'Done', () => dialog.root.close());
  }

  /** @param {Factor[]} factors */
  async function addPasskey(factors) {
    const { challenge, issuer, name, userId } = await post('offer', {});
    dialog.show('Add a passkey', [labelField('My passkey')], 'Add', async (values) => {
      const credential = await navigator.credentials.create({ publicKey: {
        challenge: utf8(challenge),
        rp: { name: issuer },
        user: { id: utf8(userId), name, displayName: name },
        pubKeyCredParams: [ES256, RS256].map((alg) => ({ type: 'public-key', alg })),
        authenticatorSelection: { residentKey: 'preferred' },
        excludeCredentials: passkeysOf(factors),
      } });
      await showCodes(await post('add', { ...values, challenge, passkey: answerOf(credential, 'attestationObject') }));
    }, list);
  }

  async function addApp() {
    const { challenge, app } = await post('offer', {});
    dialog.show('Add an authenticator app', [
      paragraph('Scan this with the app, or type the key below into it.'),
      element('a', { href: app.uri, ariaLabel: 'Open in the app' }, qrCode(app.qr)),
      element('code', {}, app.secret.replace(/.{4}/g, '$& ')),
      codeField('The code that it shows'),
      labelField('My phone'),
    ], 'Add', (values) => post('add', { ...values, challenge }).then(showCodes), list);
  }

  /** @param {{recoveryCodes: string[]}} answer */
  function showCodes({ recoveryCodes }) {
    return recoveryCodes.length === 0 ? list() : dialog.show('Your recovery codes', [
      paragraph('Each works once in place of a second factor. Keep them in a safe place. You will not see them again.'),
      element('pre', {}, recoveryCodes.join('\n')),
    ], 'I have saved them', list);
  }

  await list();
  await dialog.closed;
}

/** @param {string} text @param {string} detail @param {Node} button */
const row = (text, detail, button) => element('div', {}, element('span', {}, text, element('small', {}, detail)), button);

/** One pixel for each square, which the style sheet enlarges. @param {string[]} rows of 0 and 1 */
function qrCode(rows) {
  const size = rows.length + 2 * QR_MARGIN;
  const canvas = element('canvas', { width: size, height: size });
  const pen = canvas.getContext('2d');
  rows.forEach((bits, y) => [...bits].forEach((bit, x) => pen.fillRect(QR_MARGIN + x, QR_MARGIN + y, Number(bit), 1)));
  return canvas;
}
