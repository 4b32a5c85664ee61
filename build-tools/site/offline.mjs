// Usage: node offline.mjs SITE
// Makes the output of MkDocs fit to be read from files, and drops what only a server or a debugger would read.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const site = process.argv[2];
const index = JSON.parse(readFileSync(join(site, 'search/search_index.json'), 'utf8'));
// The listings of sources would bury the manual's own pages in a search.
index.docs = index.docs.filter(section => !section.location.startsWith('source/'));
writeFileSync(join(site, 'search/search_index.json'), JSON.stringify(index));
// Material 9 reads the first name, and Material 8 the second.
writeFileSync(join(site, 'search/search_index.js'),
  `var __index = ${JSON.stringify(index)}, __search = { index: Promise.resolve(__index) };\n`);

for (const file of readdirSync(site, { recursive: true, encoding: 'utf8' })) {
  if (/^(404\.html|sitemap\.xml.*|assets\/javascripts\/lunr|assets\/.*\.map)$/.test(file)) {
    rmSync(join(site, file), { recursive: true, force: true });
  }
}
