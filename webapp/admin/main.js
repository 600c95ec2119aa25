// Signs in, and shows one view at a time. The URL fragment names the view, then the item to show: #files/public/

import { driveName } from '../shared/brand.js';
import { CodeNeeded, DriveUnavailable, RETRY_PAUSE, withMessages } from '../shared/http.js';
import { sentence } from '../shared/format.js';
import { markPlace, placeLink, showPerson } from '../shared/frame.js';
import { helpUrl } from '../shared/help.js';
import { missingDirectory, signIn } from '../shared/session.js';
import { loadSignOn, signOnForm } from '../shared/sign-on.js';
import * as api from './api.js';
import { isStorageServer, lacksDirectory, needsDirectory, showSignInForms } from './directory.js';
import { el, head } from './dom.js';
import { locate } from './sections.js';
import { activity } from './views/activity.js';
import { backups } from './views/backups.js';
import { diagnostics } from './views/diagnostics.js';
import { files } from './views/files.js';
import { overview } from './views/overview.js';
import { people } from './views/people.js';
import { createOwnAccount } from './views/people/invite.js';
import { servers } from './views/servers.js';
import { settings } from './views/settings.js';
import { shares } from './views/shares.js';

/** @type {Record<string, any>} */
const VIEWS = { overview, people, files, shares, servers, backups, activity, settings, diagnostics };
const TOKEN = /^#(apidrive_[0-9a-f]{32}_[A-Za-z0-9_-]{43})$/;
const byId = (id) => document.getElementById(id);
const inputById = (id) => /** @type {HTMLInputElement} */ (byId(id));
let lacksAccount = false;
let closeView = () => {};
let latestRender = 0; // views shown so far

byId('places').append(...Object.entries(VIEWS).map(([name, view]) => placeLink(`#${name}`, view.icon, view.title)));
byId('own-url').textContent = new URL('..', location.href).href.slice(0, -1);
byId('skip').addEventListener('click', (event) => {
  event.preventDefault(); // the fragment names the view
  byId(byId('app').hidden ? 'account' : 'main').focus();
});

byId('sign-in-form').addEventListener('submit', async (event) => {
  event.preventDefault();
  await openSession(() => api.signIn(inputById('token').value.trim()));
  inputById('token').value = '';
});
byId('password-form').addEventListener('submit', async (event) => {
  event.preventDefault();
  const code = inputById('code').value;
  const signedIn = signIn(inputById('account').value, inputById('password').value, code);
  const outcome = await signedIn.catch((failure) => failure);
  inputById('code').value = '';
  byId('code-label').hidden = !(outcome instanceof CodeNeeded);
  if (outcome instanceof CodeNeeded) {
    byId('sign-in-error').textContent = code && sentence(outcome.message);
    byId('code').focus();
  } else if (outcome.NeedsSecondFactor) {
    location.assign('../account/#back/admin/');
  } else {
    inputById('password').value = '';
    await openSession(() => signedIn);
  }
});
byId('create-account').addEventListener('click', () => attempt(createOwnAccount));
addEventListener('hashchange', () => (TOKEN.test(location.hash) ? start() : show()));

start();

/** Signs in with the token in the URL, or resumes the existing session, or shows the sign-in form. */
async function start() {
  const link = TOKEN.exec(location.hash);
  if (link) {
    history.replaceState(null, '', location.pathname); // removes the token from the address bar and history
  }
  await openSession(() => link && api.signIn(link[1]), !link);
}

async function openSession(authenticate, quietly = false) {
  byId('sign-in-error').textContent = '';
  try {
    await authenticate();
    await api.resume()
      .catch(withMessages({ 403: 'You are signed in, but this page is only for administrators.' }));
    showPerson({ Account: null, DisplayName: 'Admin' }, signOut);
    api.ownSession().then((own) => {
      lacksAccount = own.Account === null;
      if (!lacksAccount && !byId('app').hidden) {
        showPerson(own, signOut);
      }
      suggestAccount();
      return lacksAccount && api.get('policy').then(urgeFirstAccount);
    }).catch(() => {}); // while the directory is unavailable, no account can be created
    byId('sign-in').hidden = true;
    byId('side').hidden = false;
    byId('app').hidden = false;
    const node = await api.get('node');
    byId('where').replaceChildren(node.Url, el('br'), `Version ${node.Version}`);
    await show();
  } catch (error) {
    await showSignIn(lacksDirectory(error) || (quietly && error.status === 401) ? '' : error.message);
  }
}

async function signOut() {
  closeView();
  await api.signOut().catch(() => {});
  location.replace('./');
}

function suggestAccount() {
  byId('no-account').hidden = !lacksAccount || !['', '#overview', '#people'].includes(location.hash);
}

/** On a new drive the account is the first thing to do, so its offer comes before the view. */
function urgeFirstAccount({ IsClaimed, PublicAccess }) {
  if (!IsClaimed && PublicAccess === 'write') {
    byId('no-account').firstElementChild.textContent =
      'Anyone who reaches this server can store files. Create the first account to make the drive private.';
    byId('view').before(byId('no-account'));
  }
}

/** Without the directory no form can work: says why instead, and starts again when the directory is back. */
async function showSignIn(reason) {
  const render = ++latestRender;
  closeView();
  closeView = () => {};
  const directory = await missingDirectory();
  const { Oidc } = directory ? {} : await loadSignOn().catch(() => ({})); // the other forms work without it
  if (render !== latestRender) {
    return;
  }
  byId('sign-on').replaceChildren(Oidc ? signOnForm(`Sign in with ${Oidc}`) : '');
  byId('password-form').querySelector('button').classList.toggle('primary', !Oidc);
  showSignInForms(directory, reason);
  if (directory && !isStorageServer(directory)) {
    setTimeout(async () => {
      const isAway = await missingDirectory();
      return render === latestRender && (isAway ? showSignIn(reason) : start());
    }, RETRY_PAUSE);
  }
  byId('app').hidden = true;
  byId('side').hidden = true;
  showPerson(null);
  byId('sign-in').hidden = false;
  byId('sign-in-error').textContent = reason;
  byId(inputById('account').value ? 'password' : 'account').focus();
  document.documentElement.dataset.ready = 'sign-in';
}

async function show() {
  if (byId('app').hidden) {
    return;
  }
  const render = ++latestRender;
  const [wanted] = location.hash.slice(1).split('/', 1);
  const name = Object.hasOwn(VIEWS, wanted) ? wanted : 'overview';
  const { content, place, title, help, header } = locate(name, VIEWS[name], location.hash.slice(wanted.length + 2));
  delete document.documentElement.dataset.ready;
  closeView();
  closeView = () => {};
  markPlace(`#${name}`);
  document.title = `${title} · ${driveName}`;
  byId('help').setAttribute('href', helpUrl(help));
  notify('');
  suggestAccount();
  const view = el('div', { 'aria-busy': 'true' });
  replaceView(header, view);
  await attempt(async () => {
    const tools = { attempt, notify, reload: show, place, leave: () => showSignIn('') };
    const close = (await content.show(view, tools).catch((error) => explain(error, view, !header && head(title))))
      ?? (() => {});
    if (render === latestRender) {
      closeView = close;
    } else {
      close(); // the user has already opened another view
    }
  });
  view.removeAttribute('aria-busy');
  if (render === latestRender && !byId('app').hidden) {
    document.documentElement.dataset.ready = name;
  }
}

/** The focus stays in the tabs of a view if it was there, and otherwise goes to the start of the new view. */
function replaceView(header, view) {
  const focused = byId('view').contains(document.activeElement) ? document.activeElement : null;
  byId('view').replaceChildren(header ?? '', view);
  if (focused) {
    const tab = focused.closest('.sections') && header?.querySelector('[aria-current]');
    (tab ?? byId('main')).focus({ preventScroll: true });
  }
}

/** Says in `view` that it needs the directory, and tries again later; rethrows any other error. */
function explain(error, view, heading) {
  if (!lacksDirectory(error)) {
    throw error;
  }
  view.replaceChildren(heading || '', needsDirectory(error));
  const timer = setInterval(async () => (await missingDirectory()) || (view.isConnected && show()), RETRY_PAUSE);
  return () => clearInterval(timer);
}

/** Runs an action and shows its error, if any. Returns whether it succeeded. */
async function attempt(action) {
  try {
    await action();
    return true;
  } catch (error) {
    if (error.status === 401) {
      showSignIn('The session has ended: sign in again.');
    } else {
      notify(error instanceof DriveUnavailable ? `This needs the directory. ${error.detail}` : error.message, 'bad');
    }
    return false;
  }
}

function notify(text, kind = '') {
  byId('notice').replaceChildren(...(text ? [el('p', { class: `notice ${kind}` }, text)] : []));
}
