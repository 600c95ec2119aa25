// Views that consist of sections. Each section is a tab with an address of its own: #settings/rules

import { el, head } from './dom.js';

/**
 * Finds what an address shows; `rest` is its part after the name of the view. A view is {title, help, icon} with
 * either show(box, tools) or `sections`, and a section is {title, help, show(box, tools)}. `help` is the page of the
 * guide; a section without one has that of its view. Returns the view or its section as `content`, the `place` within
 * that, the `title` of the page, its `help` and, for a section, the `header` above it.
 */
export function locate(name, view, rest) {
  if (!view.sections) {
    return { content: view, place: rest, title: view.title, help: view.help, header: null };
  }
  const [wanted] = rest.split('/', 1);
  const current = Object.hasOwn(view.sections, wanted) ? wanted : Object.keys(view.sections)[0];
  const content = view.sections[current];
  const tabs = Object.entries(view.sections).map(([key, { title }]) =>
    el('a', { href: `#${name}/${key}`, 'aria-current': key === current && 'page' }, title)
  );
  return {
    content,
    place: rest.slice(wanted.length + 1),
    title: `${content.title} · ${view.title}`,
    help: content.help ?? view.help,
    header: el('div', {}, head(view.title), el('nav', { class: 'sections', 'aria-label': view.title }, tabs)),
  };
}
