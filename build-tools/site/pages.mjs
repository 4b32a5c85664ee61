// Usage: node pages.mjs ROOT WORK OUT
// Writes the input of MkDocs into WORK, and the Markdown of an archive into OUT. An archive has no sources, so a link
// to one leads to a page of the site: the SDK's Javadoc, a rendered OpenAPI document, or else a listing of the file.

import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { changeLinks, forMkDocs } from './markdown.mjs';

const [root, work, out] = process.argv.slice(2);
const pages = join(work, 'pages');
const INDEX = 'docs/index.md';
const manual = [
  ...readdirSync(root).filter(name => name.endsWith('.md')),
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).map(name => join('docs', name)),
].filter(file => statSync(join(root, file)).isFile()).sort();

/** @param {string} file */
const read = file => readFileSync(join(root, file), 'utf8');
/** @param {string} text */
const escaped = text => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
/** @param {string} text */
const capital = text => text[0].toUpperCase() + text.slice(1);

/** @param {string} file @param {string | Buffer} content */
function write(file, content) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
}

/** The page that shows a file or folder outside the manual. @param {string} path */
function pageOf(path) {
  const javadoc = path.replace(/^client-sdk\/src\/main\/java\/(.*)\.java$/, 'javadoc/$1.html');
  if (javadoc !== path && existsSync(join(pages, javadoc))) return javadoc;
  if (basename(path) === 'openapi.json') return apiPage(path);
  // MkDocs leaves out what begins with a dot.
  const page = `source/${path.replace(/(^|\/)\./g, '$1')}.md`;
  if (!existsSync(join(pages, page))) {
    write(join(pages, page), `# ${basename(path)}\n\nThis is \`${path}\` in Gavel's sources.\n\n${listing(path)}\n`);
  }
  return page;
}

/** @param {string} path */
function listing(path) {
  if (statSync(join(root, path)).isFile()) return `~~~~~~${extname(path).slice(1) || 'text'}\n${read(path)}\n~~~~~~`;
  // Only names: the folder may hold what a user has put there, such as passwords.
  return readdirSync(join(root, path), { withFileTypes: true }).filter(entry => !entry.name.startsWith('.'))
    .map(entry => `- \`${entry.name}${entry.isDirectory() ? '/' : ''}\``).join('\n');
}

/**
 * A part of an OpenAPI document with its references filled in, as Swagger UI follows none in a page that is a file.
 * @param {any} part @param {any} document @param {string[]} within the references that lead here.
 * @returns {any}
 */
function resolved(part, document, within = []) {
  if (Array.isArray(part)) return part.map(item => resolved(item, document, within));
  if (part === null || typeof part !== 'object') return part;
  const { $ref, ...rest } = part;
  const own = Object.fromEntries(Object.entries(rest).map(([key, value]) => [key, resolved(value, document, within)]));
  if (!$ref) return own;
  const keys = $ref.split('/').slice(1);
  const target = within.includes($ref) ? { type: 'object' } : keys.reduce((at, key) => at[key], document);
  return { ...keys[1] === 'schemas' && { title: keys.at(-1) }, ...resolved(target, document, [...within, $ref]), ...own };
}

/** @param {string} path */
function apiPage(path) {
  const page = `api/${path.split('/')[0]}.html`;
  const document = JSON.parse(read(path));
  write(join(pages, page), readFileSync(new URL('api.html', import.meta.url), 'utf8')
    .replace('{title}', () => escaped(document.info.title))
    .replace('{document}', () => JSON.stringify(resolved(document, document)).replaceAll('<', '\\u003c')));
  return page;
}

/**
 * A page's text, whose links to the sources lead into the site. One without a target stays, for links.mjs to report.
 * @param {string} file
 * @param {(page: string) => string} place of a page of the site, from the root.
 */
function linked(file, place) {
  return changeLinks(read(file), link => {
    const path = join(dirname(file), link.split('#')[0]);
    const stays = link.startsWith('#') || manual.includes(path) || path.startsWith('..') || !existsSync(join(root, path));
    return stays ? link : relative(dirname(file), place(pageOf(path)));
  });
}

/** @param {string} file @param {string} text */
function withDiagrams(file, text) {
  const drawn = text.replace(/^```mermaid\n([^]*?)^```/gm, (all, diagram) => `<pre class="diagram">${escaped(diagram)}</pre>`);
  return drawn === text ? text : `${drawn}\n<script src="${relative(dirname(file), 'assets/mermaid.js')}"></script>\n` +
    "<script>mermaid.initialize({ startOnLoad: false }); mermaid.run({ querySelector: '.diagram' });</script>\n";
}

/** The index's table of pages, each topic followed by the other pages of its folder, and then the decisions. */
function navigation() {
  const table = changeLinks(linked(INDEX, page => page), link => join(dirname(INDEX), link));
  const topics = [...table.matchAll(/^\| ([^|]+) \| (\[.*) \|$/gm)].map(([, topic, links]) => ({
    // A link to a section is left out, as MkDocs takes only whole pages.
    topic, entries: [...links.matchAll(/\[([^\]]+)\]\(([^)#]+)\)/g)].map(([, title, page]) => ({ title, page })),
  }));
  const listed = new Set(['README.md', INDEX, ...topics.flatMap(({ entries }) => entries.map(({ page }) => page))]);
  const others = manual.filter(file => file.endsWith('.md') && !listed.has(file) && !read(file).startsWith('<!-- Moved'));
  /** @param {string} file */
  const topicOf = file => topics.find(({ entries }) => entries.some(({ page }) => dirname(page) === dirname(file)));
  const folders = new Set(others.filter(file => !topicOf(file)).map(file => dirname(file)));
  return [
    { Overview: 'README.md' },
    { 'All pages': INDEX },
    ...topics.map(each => ({
      [capital(each.topic)]: [
        ...each.entries.map(({ title, page }) => ({ [capital(title)]: page })),
        ...others.filter(file => topicOf(file) === each),
      ],
    })),
    ...[...folders].map(folder => ({ [capital(basename(folder))]: others.filter(file => dirname(file) === folder) })),
  ];
}

for (const file of manual) {
  if (file.endsWith('.md')) {
    write(join(pages, file), withDiagrams(file, forMkDocs(linked(file, page => page).replace(/^<!--.*-->\n/gm, ''))));
    write(join(out, file), linked(file, page => join('manual', page.replace(/\.md$/, '.html'))));
  } else {
    [pages, out].forEach(folder => write(join(folder, file), readFileSync(join(root, file))));
  }
}
appendFileSync(join(work, 'mkdocs.yml'), `nav: ${JSON.stringify(navigation())}\n`);
