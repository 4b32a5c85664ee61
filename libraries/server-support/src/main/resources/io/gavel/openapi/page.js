/** @type {{ SwaggerUIBundle: (options: object) => unknown }} */
const library = /** @type {any} */ (window);
const main = /** @type {HTMLElement} */ (document.querySelector('main'));

// The page is a reference. It sends no requests, as most of them need a signature or would move money.
library.SwaggerUIBundle({
  domNode: main, url: main.dataset.document, deepLinking: true, supportedSubmitMethods: [], validatorUrl: null,
  plugins: [() => ({ components: { authorizeBtn: () => null } })],
});
