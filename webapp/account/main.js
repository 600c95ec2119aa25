// The account page. The URL fragment names a view, then the item to show: #storage/mara/Photos/

import { el } from '../page/dom.js';
import { drive, send } from '../page/http.js';
import { faceTile, icon } from '../page/icons.js';
import { router, errorCard } from '../page/parts.js';
import { loadSession } from '../page/session.js';
import { consentForm } from './consent.js';
import { passwordLinkForm, registrationForm, signInForm } from './sign-in.js';
import { apps } from './views/apps.js';
import { received } from './views/received.js';
import { security } from './views/security.js';
import { shared } from './views/shared.js';
import { storage } from './views/storage.js';

const VIEWS = new Map(Object.entries({ storage, shared, received, apps, security }));
const BACK = /^#back\/(view\/[0-9a-f-]*)?$/i; // the only allowed redirect targets after a sign-in
const byId = (id) => document.getElementById(id);

const show = router(async () => {
  const session = await loadSession();
  const [wanted, ...rest] = location.hash.slice(1).split('/');
  const isPasswordLink = wanted.startsWith('apidrive_');
  const isSignedIn = session.Account !== null && !isPasswordLink;
  byId('side').hidden = !isSignedIn || wanted === 'authorize';
  byId('sign-out').hidden = !isSignedIn;
  if (isPasswordLink) {
    return passwordLinkForm(wanted, startOver);
  }
  if (!isSignedIn) {
    return wanted === 'register' && session.Registration ? registrationForm(startOver) : signInForm(session, proceed);
  }
  if (wanted === 'authorize') {
    return consentForm(session, rest.join('/'));
  }
  const name = VIEWS.has(wanted) ? wanted : 'storage';
  showSide(session, name);
  return VIEWS.get(name).build({ session, reload: show, item: name === wanted && rest[0],
    place: rest.slice(1).join('/') });
});

function showSide(session, current) {
  const name = session.DisplayName || session.Account;
  if (!byId('tabs').hasChildNodes()) {
    byId('tabs')
      .append(...Array.from(VIEWS, ([key, view]) => el('a', { href: `#${key}` }, icon(view.icon), view.title)),
      el('a', { href: '../admin/', id: 'administration' }, icon('server'), 'Administration'));
  }
  byId('who').replaceChildren(faceTile(name),
    el('div', {}, el('b', {}, name), name !== session.Account && el('small', {}, session.Account)));
  byId('administration').hidden = !session.IsAdministrator;
  for (const link of byId('tabs').children) {
    link.ariaCurrent = link.hash === `#${current}` ? 'page' : null;
  }
  // on a phone the tabs are one scrolling row
  byId('tabs').querySelector('[aria-current]').scrollIntoView({ block: 'nearest', inline: 'center' });
}

/** Shows the first view, and removes a used token from the address and the history. */
function startOver() {
  history.replaceState(null, '', location.pathname);
  return show();
}

function proceed() {
  const back = BACK.exec(location.hash);
  return back ? location.replace(`../${back[1]?.replace('/', '/#') ?? ''}`) : show();
}

async function signOut() {
  try {
    if ((await loadSession()).Name !== null) {
      await send('DELETE', drive('session'));
    }
    location.replace('./');
  } catch (failure) {
    byId('main').replaceChildren(errorCard(failure, signOut, 'You are still signed in'));
  }
}

byId('sign-out').addEventListener('click', signOut);
show();
