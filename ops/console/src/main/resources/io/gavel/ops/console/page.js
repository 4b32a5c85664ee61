// Draws a page as Page.java describes it.
import {session} from './api.js';
import {openAction} from './dialog.js';
import {element, field, patch} from './dom.js';

// Longer text may take several lines of a table's row.
const UNBROKEN_MAX = 24;

export async function drawPage(root, page, parameters)
{
    patch(root, [
        element('div', {class: 'page-head'}, element('h1', {tabindex: -1}, page.title), buttons(page.buttons)),
        element('div', {class: 'banners'}, page.banners.map(banner)),
        ...page.panels.map(each => panel(each, parameters))]);
    const places = root.querySelectorAll('.drawing');
    await Promise.all(page.panels.filter(each => each.module)
        .map(async (each, index) => (await import(`./${each.module}.js`)).draw(places[index], each.data)));
}

function cell({text, tone, view, action, download, arguments: values})
{
    const query = new URLSearchParams(values);
    if (action)
    {
        const disabled = !['OPERATOR', session.actions[action].role].includes(session.role);
        const button = element('button', {
            type: 'button', disabled, title: disabled && 'Only an operator may do this', 'aria-haspopup': 'dialog',
            'data-key': `${action}?${query}`}, text);
        button.onclick = () => openAction(session.actions[action], values);
        return button;
    }
    if (download)
    {
        return element('a', {href: `api/downloads/${download}?${query}`, target: '_blank'}, text);
    }
    return view ? element('a', {href: `#${view}?${query}`}, text) :
        tone ? element('span', {class: 'tag', 'data-tone': tone}, text) : text;
}

function cells(all)
{
    return all.map((each, index) => [index > 0 && ' ', cell(each)]);
}

function buttons(all)
{
    return element('div', {class: 'buttons'}, cells(all));
}

function banner({tone, sentence, lines})
{
    return element('div', {class: 'banner', 'data-tone': tone},
        element('p', {class: 'sentence', role: 'status'}, sentence), lines.map(line => element('p', {}, cells(line))));
}

function panel(shown, parameters)
{
    const facts = Object.entries(shown.facts);
    return element('section', {class: shown.isHalf ? 'panel half' : 'panel', 'aria-label': shown.title},
        element('div', {class: 'panel-head'}, element('h2', {}, shown.title), buttons(shown.buttons)),
        shown.search && element('form', {role: 'search'},
            shown.search.map(each => field(each, parameters.get(each.name))),
            element('button', {class: 'primary'}, 'Search')),
        facts.length > 0 && element('dl', {class: 'facts'}, facts.map(([label, value]) =>
            element('div', {}, element('dt', {}, label), element('dd', {}, cells(value))))),
        shown.module && element('div', {class: 'drawing', 'data-key': shown.title}),
        shown.columns && (shown.rows.length === 0 ? element('p', {class: 'empty'}, shown.empty) : table(shown)),
        shown.listing && element('pre', {tabindex: 0}, shown.listing),
        shown.note && element('p', {class: 'note'}, shown.note));
}

function table({title, columns, rows})
{
    const isRight = index => columns[index] === '' || columns[index].startsWith('#');
    const head = columns.map((heading, index) => element('th', {scope: 'col', class: isRight(index) && 'right'},
        heading.replace('#', '') || element('span', {class: 'unseen'}, 'Actions')));
    const body = rows.map(row => element('tr', {}, row.map((value, index) => element(index === 0 ? 'th' : 'td', {
        scope: index === 0 && 'row',
        'data-label': columns[index].replace('#', ''),
        'data-blank': value.every(each => each.text === '–'),
        class: isRight(index) ? 'right' : value.some(each => each.text.length > UNBROKEN_MAX) && 'long'
    }, cells(value)))));
    const kind = columns.includes('') && 'with-actions';
    return element('div', {class: 'rows'}, element('table', {'aria-label': title, class: kind},
        element('thead', {}, element('tr', {}, head)), element('tbody', {}, body)));
}
