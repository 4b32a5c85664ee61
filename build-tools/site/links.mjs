// Usage: node links.mjs DIR
// Fails if a link of the HTML or Markdown in DIR has no target there, or if a page or a style loads from another host.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { changeLinks } from './markdown.mjs';

const root = process.argv[2];
/** @type {Map<string, Set<string>>} */
const anchors = new Map();
/** @type {Set<string>} */
const faults = new Set();

/** @param {string} file */
const read = file => readFileSync(join(root, file), 'utf8');
/** @param {string} text */
const decoded = text => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>');

/** @param {string} file @param {string} anchor */
function hasAnchor(file, anchor) {
  if (!anchors.has(file)) {
    anchors.set(file, new Set([...read(file).matchAll(/ id="([^"]+)"/g)].map(([, id]) => decoded(id))));
  }
  return anchors.get(file)?.has(anchor);
}

/** The anchors of Markdown are checked in the HTML that is made of it. @param {string} file @param {string} link */
function check(file, link) {
  const [path, anchor] = link.split('#').map(decodeURIComponent);
  const target = path ? join(dirname(file), path.split('?')[0]) : file;
  const isThere = !/^(\/|\.\.)/.test(target) && !path.startsWith('/') &&
    existsSync(join(root, target)) && statSync(join(root, target)).isFile();
  if (!isThere || anchor && target.endsWith('.html') && !hasAnchor(target, anchor)) faults.add(`${file}: dead link ${link}`);
  return link;
}

/** @param {string} file @param {string} address @param {boolean} isLoaded without a click. */
function checkAddress(file, address, isLoaded) {
  if (!/^([a-z]+:|\/\/)/.test(address)) check(file, address);
  else if (isLoaded && !address.startsWith('data:')) faults.add(`${file}: loads ${address} from another host`);
}

for (const file of readdirSync(root, { recursive: true, encoding: 'utf8' })) {
  if (file.endsWith('.md') && !file.startsWith('manual/')) {
    changeLinks(read(file), link => check(file, link));
  } else if (file.endsWith('.html')) {
    for (const [, tag, address] of read(file).matchAll(/<(\w+)\s(?:[^<>]*?\s)?(?:href|src)="([^"]*)"/g)) {
      checkAddress(file, address, tag !== 'a');
    }
  } else if (file.endsWith('.css')) {
    for (const [, address] of read(file).matchAll(/(?:url\(|@import )["']?((?:https?:)?\/\/[^"')]+)/g)) {
      checkAddress(file, address, true);
    }
  }
}
faults.forEach(fault => console.error(`site: ${fault}`));
process.exitCode = faults.size > 0 ? 1 : 0;
