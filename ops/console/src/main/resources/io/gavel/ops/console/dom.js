// Makes elements. Text only ever becomes a text node, so no value can be markup.

/** Attributes that are null, undefined or false are left out, and so are empty children. */
export function element(tag, attributes, ...children)
{
    const made = document.createElement(tag);
    Object.entries(attributes).filter(([, value]) => (value ?? false) !== false)
        .forEach(([name, value]) => made.setAttribute(name, value === true ? '' : value));
    made.append(...children.flat(Infinity).filter(Boolean));
    return made;
}

export function words(constant)
{
    return constant[0] + constant.slice(1).toLowerCase().replaceAll('_', ' ');
}

export function field({name, label, hint, choices, isLong}, value)
{
    if (!label)
    {
        return element('input', {name, type: 'hidden', value: hint});
    }
    if (isLong)
    {
        return element('label', {}, label, element('textarea', {name, placeholder: hint, spellcheck: 'false'}, value));
    }
    const type = name.startsWith('password') ? 'password' : 'text';
    return element('label', {}, label, choices.length === 0 ?
        element('input', {name, type, value, placeholder: hint, autocomplete: 'off', spellcheck: 'false'}) :
        element('select', {name},
            choices.map(choice => element('option', {value: choice, selected: choice === value}, words(choice)))));
}

/** Changes only what differs, so that a refresh keeps focus, selection, typed text and a screen reader's place. */
export function patch(parent, children)
{
    children.forEach((next, index) =>
    {
        const old = parent.childNodes[index];
        if (!old)
        {
            parent.append(next);
        }
        // A button that has the focus must not come to mean something else.
        else if (old.nodeName !== next.nodeName || old.dataset?.key !== next.dataset?.key)
        {
            old.replaceWith(next);
        }
        else if (old.nodeType === Node.TEXT_NODE)
        {
            if (old.data !== next.data)
            {
                old.data = next.data;
            }
        }
        else if (!old.classList.contains('drawing') && !old.isEqualNode(next))
        {
            old.getAttributeNames().filter(name => !next.hasAttribute(name)).forEach(name => old.removeAttribute(name));
            [...next.attributes].forEach(({name, value}) => old.setAttribute(name, value));
            patch(old, [...next.childNodes]);
        }
    });
    [...parent.childNodes].slice(children.length).forEach(old => old.remove());
}
