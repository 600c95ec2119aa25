// Parts of the account page and of the page behind a link. Their styles are in parts.css.

import { driveName } from './brand.js';
import { el, find } from './dom.js';
import { button } from './forms.js';
import { DriveUnavailable, RETRY_PAUSE, send } from './http.js';
import { icon } from './icons.js';
import { sentence } from './format.js';
import { t } from './language.js';

/** @import { Child, Content } from './dom.js' */
/** @import { IconName } from './icons.js' */

/**
 * The top of a view. `title` is a text, or an element with the h1.
 * @param {string | Node} title
 * @param {Content} [about]
 * @param {...Child} actions
 */
export function head(title, about, ...actions) {
  return el('div', { class: 'head' },
    el('div', {}, title instanceof Node ? title : el('h1', {}, title), el('p', {}, about)),
    el('div', { class: 'actions' }, actions));
}

/**
 * The top of a section of a view.
 * @param {string} title
 * @param {Content} about
 * @param {Child} [action]
 */
export const sectionHead = (title, about, action) =>
  el('div', { class: 'head' }, el('div', {}, el('h2', {}, title), el('p', {}, about)), action);

/**
 * A section of a view, which begins with a `sectionHead`.
 * @param {...Content} children
 */
export const section = (...children) => el('section', { class: 'part' }, ...children);

/**
 * A row of a list with the class rows. The name is a link if there is an `href`.
 * @param {{tile: Node, name: Content, href?: string, about?: Content}} parts
 * @param {...Child} actions
 */
export function row({ tile, name, href, about }, ...actions) {
  return el('li', {}, tile,
    el('div', {}, el(href ? 'a' : 'span', { class: 'named', href }, name), about && el('small', {}, about)),
    el('div', { class: 'actions' }, actions));
}

/**
 * A placeholder for an empty list.
 * @param {IconName} picture
 * @param {string} title
 * @param {Content} text
 */
export function empty(picture, title, text) {
  return el('div', { class: 'card empty' }, icon(picture), el('h2', {}, title), el('p', {}, text));
}

/**
 * A narrow card that is the only content of the page.
 * @param {Content} title
 * @param {Content} text
 * @param {...Child} children
 */
export function pageCard(title, text, ...children) {
  return el('div', { class: 'card lone stack' }, el('div', {}, el('h1', {}, title), el('p', {}, text)), children);
}

/**
 * The title and text for a drive that cannot use its directory.
 * @type {[string, string]}
 */
export const UNAVAILABLE = [
  t('The drive is unavailable'),
  t('This page tries again by itself. If it takes longer than a few minutes, tell the administrator.'),
];

/**
 * A card with the failure. While the drive is unavailable, the card retries by itself as long as it is shown.
 * @param {Error} failure
 * @param {() => unknown} retry
 * @param {string | null} [title]
 */
export function errorCard(failure, retry, title = null) {
  if (failure instanceof DriveUnavailable && title === null) {
    const card = pageCard(...UNAVAILABLE);
    setTimeout(() => card.isConnected && retry(), RETRY_PAUSE);
    return card;
  }
  return pageCard(title ?? t('This cannot be loaded now'), sentence(failure.message),
    button(t('Try again'), retry, 'primary'));
}

/**
 * Calls `append` with the first entries of a list and whether more follow. Returns a button that loads the next page.
 * @param {string} url
 * @param {(entries: any[], hasMore: boolean) => unknown} append
 */
export async function paged(url, append) {
  let after = null;
  const load = async () => {
    const page = await send('GET', after === null ? url : `${url}?after=${encodeURIComponent(after)}`);
    after = page.Next;
    more.hidden = after === null;
    append(page.Entries, after !== null);
  };
  const more = button(t('Show more'), async () => {
    more.disabled = true;
    more.textContent = await load().then(() => t('Show more'), () => t('Not loaded. Try again'));
    more.disabled = false;
  }, 'more');
  await load();
  return more;
}

/**
 * Returns a function that fills #main with the elements that `build` returns, and calls it whenever the URL fragment
 * changes. If calls overlap, the last one wins.
 * @param {() => Promise<Content>} build
 */
export function router(build) {
  const main = document.getElementById('main');
  let latestRender = 0;
  const show = async () => {
    const render = ++latestRender;
    delete document.documentElement.dataset.ready;
    const view = await build().catch((failure) => errorCard(failure, show));
    if (render === latestRender) {
      const hadFocus = main.contains(document.activeElement);
      main.replaceChildren(el('div', {}, view));
      document.title = `${main.querySelector('h1').textContent} · ${driveName}`;
      (find(main, '.lone input:not([readonly])') ?? (hadFocus ? main : null))?.focus({ preventScroll: true });
      document.documentElement.dataset.ready = '';
    }
  };
  addEventListener('hashchange', () => show().then(() => scrollTo({ top: 0, behavior: 'instant' })));
  document.querySelector('.skip').addEventListener('click', (event) => {
    event.preventDefault(); // the URL fragment names the view
    main.focus();
  });
  return show;
}
