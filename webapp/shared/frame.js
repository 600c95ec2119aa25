// The frame of Files, the account and the administration: the bell and the person's menu in the header, and the
// sidebar, which is a drawer on a phone. Its styles are in frame.css.

import { legalLinks } from './brand.js';
import { el } from './dom.js';
import { sentence } from './format.js';
import { doneButton, openDialog } from './forms.js';
import { drive, send } from './http.js';
import { faceTile, icon } from './icons.js';
import { t } from './language.js';
import { openMenu } from './menu.js';
import { signOut } from './session.js';

/** @import { IconName } from './icons.js' */

const NEWS_INTERVAL = 60_000; // ms between two requests of a page that is in view
const NEWS_QUERY = '?news'; // asks the Files page to open the news
const header = document.querySelector('.top');
const side = document.getElementById('side');
const bell = el('button', { type: 'button', class: 'button quiet', id: 'news', hidden: true, click: openNews });
const me = el('button', {
  type: 'button',
  class: 'button only',
  id: 'me',
  hidden: true,
  'aria-label': t('Your account'),
  'aria-haspopup': 'menu',
  click: () => openMenu(me, signedIn.name, menuOf(signedIn)),
});
let signedIn = null;
let news;
/** @type {(news: any) => unknown} */
let showNews = () => location.assign(`../drive/${NEWS_QUERY}`);

side.prepend(header.querySelector('.brand').cloneNode(true));
side.append(
  el('p', { class: 'legal' }, legalLinks().map(([text, href]) => el('a', { href, target: '_blank' }, text))),
);
side.addEventListener('click',
  ({ target }) => target instanceof Element && target.closest('a') && side.togglePopover(false));
header.prepend(el('button', {
  type: 'button',
  class: 'button only',
  id: 'open-side',
  popovertarget: 'side',
  'aria-label': t('Menu'),
}, icon('menu')));
header.append(bell, me);
document.addEventListener('visibilitychange', loadNews);
setInterval(loadNews, NEWS_INTERVAL);

/**
 * Shows the person's avatar and bell; null hides them. `Account` is null after a sign-in with a token.
 * @param {{Account: string | null, DisplayName?: string, IsAdministrator?: boolean} | null} session
 * @param {() => unknown} [leave] signs out
 */
export function showPerson(session, leave = signOutAndLeave) {
  const isSameAccount = session?.Account === signedIn?.Account;
  signedIn = session && { ...session, name: session.DisplayName || session.Account, leave };
  me.hidden = !session;
  me.replaceChildren(session ? faceTile(signedIn.name) : '');
  if (!isSameAccount) {
    bell.hidden = true;
    loadNews();
  }
}

/**
 * A link for #places in the sidebar.
 * @param {string} href
 * @param {IconName} picture
 * @param {string} text
 */
export const placeLink = (href, picture, text, isCurrent = false) =>
  el('a', { href, 'aria-current': isCurrent && 'page' }, icon(picture), text);

/**
 * Marks the link of the sidebar that leads to this fragment.
 * @param {string} hash
 */
export function markPlace(hash) {
  for (const link of side.querySelectorAll('a')) {
    link.ariaCurrent = link.getAttribute('href') === hash ? 'page' : null;
  }
}

/**
 * Makes the bell open the news on this page. Without it, the bell leads to the Files page.
 * @param {(news: any) => Promise<unknown>} show resolves when the news are closed
 */
export function showNewsWith(show) {
  showNews = show;
}

export async function signOutAndLeave() {
  try {
    await signOut();
    location.replace('../account/');
  } catch (failure) {
    const dialog = openDialog(t('You are still signed in'));
    dialog.show(el('p', {}, sentence(failure.message)), doneButton(dialog));
  }
}

function menuOf({ Account, IsAdministrator, leave }) {
  const page = (label, picture, url) => ({ label, icon: picture, run: () => location.assign(url) });
  const preferences = () => import('./preferences.js');
  return [
    Account
      ? [
        page(t('My files'), 'folder', '../drive/#'),
        page(t('Account and password'), 'lock', '../account/#security'),
        page(t('Devices'), 'screen', '../account/#devices'),
        page(t('Apps and keys'), 'key', '../account/#apps'),
        page(t('Notifications'), 'bell', '../account/#notifications'),
        IsAdministrator && page(t('Administration'), 'server', '../admin/'),
      ]
      : [],
    [
      !document.body.hasAttribute('data-english')
      && { label: t('Language'), icon: 'language', run: async () => (await preferences()).askForLanguage() },
      { label: t('Appearance'), icon: 'theme', run: async () => (await preferences()).askForTheme() },
      page(t('Documentation'), 'help', '../docs/'),
    ],
    [{ label: t('Sign out'), icon: 'out', run: leave }],
  ].map((group) => group.filter(Boolean));
}

async function loadNews() {
  const found = signedIn?.Account && !document.hidden && await send('GET', drive('account/news')).catch(() => null);
  if (!found) {
    return;
  }
  news = found;
  const count = news.Alerts.length + news.Shares.length + news.Arrivals.length + news.StoppedLinks.length;
  bell.replaceChildren(icon('bell'), el('span', {}, count));
  bell.ariaLabel = t('News: {count}', { count });
  bell.classList.toggle('alarming', news.Alerts.length > 0);
  bell.hidden = count === 0;
  if (location.search === NEWS_QUERY) {
    history.replaceState(null, '', location.pathname + location.hash);
    await (count > 0 && openNews());
  }
}

async function openNews() {
  await showNews(news);
  await loadNews();
}
