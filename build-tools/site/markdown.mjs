// What the site's build knows of Markdown.

const FENCED_OR_LINK = /^ *```[^]*?^ *```|`[^`\n]*`|(?<=\]\(|^\[[^\]\n]+\]: +)([^)\s]+)/gm;
const ITEM = /^( *)([-*] |\d+\. )/;

/**
 * Gives each link that names no host another target. Code stays as it is.
 * @param {string} text
 * @param {(link: string) => string} change
 */
export function changeLinks(text, change) {
  return text.replace(FENCED_OR_LINK, (all, link) => link && !/^[a-z]+:/.test(link) ? change(link) : all);
}

/**
 * The pages are written for GitHub. MkDocs wants a blank line before a list, and what belongs to an item indented by four.
 * @param {string} text
 */
export function forMkDocs(text) {
  /** The column at which the text of each open item begins. @type {number[]} */
  const items = [];
  const lines = [];
  let isFenced = false;
  for (const line of text.split('\n')) {
    const indent = line.search(/\S/);
    const followsBlank = !lines.at(-1);
    const item = isFenced || indent >= (items.at(-1) ?? 0) + 4 ? null : ITEM.exec(line);
    const depth = items.length;
    while (indent >= 0 && !isFenced && indent < (items.at(-1) ?? 0) && (item || followsBlank)) items.pop();
    if (item && !followsBlank && (depth === 0 || !ITEM.test(lines.at(-1) ?? ''))) lines.push('');
    lines.push(indent < 0 ? '' : '    '.repeat(items.length) + line.slice(Math.min(indent, items.at(-1) ?? 0)));
    if (item) items.push(item[0].length);
    if (line.trimStart().startsWith('```')) isFenced = !isFenced;
  }
  // GitHub needs a table's bars escaped in code too, where MkDocs would show the backslash.
  return lines.join('\n').replace(/^\|.*/gm, row => row.replace(/`[^`]*`/g, code => code.replaceAll('\\|', '|')));
}
