// Signs in, and shows one view at a time. The URL fragment names the view, then the item to show: #files/public/

import { DriveUnavailable, RETRY_PAUSE, withMessages } from '../shared/http.js';
import { missingDirectory, signIn } from '../shared/session.js';
import * as api from './api.js';
import { isStorageServer, lacksDirectory, showSignInForms, viewWithoutDirectory } from './directory.js';
import { el } from './dom.js';
import { icon } from './icons.js';
import { overview } from './views/overview.js';
import { network } from './views/servers.js';
import { partitions } from './views/diagnostics/repair.js';
import { rules } from './views/settings/rules.js';
import { shares } from './views/shares.js';
import { slots } from './views/servers/slots.js';
import { activity } from './views/diagnostics/requests.js';
import { jobs } from './views/diagnostics/jobs.js';
import { clients } from './views/diagnostics/clients.js';
import { files } from './views/files.js';
import { people } from './views/people.js';
import { createOwnAccount } from './views/people/dialogs.js';
import { objects } from './views/diagnostics/objects.js';
import { chunks } from './views/diagnostics/chunks.js';
import { database } from './views/diagnostics/database.js';
import { settings } from './views/settings/server.js';
import { audit } from './views/activity/administration.js';
import { access } from './views/settings/tokens.js';

const MAIN_VIEWS = { overview, files, people, shares, rules, network, activity };
const INTERNALS = { slots, chunks, objects, partitions, clients, jobs, database, settings, access, audit };
const VIEWS = { ...MAIN_VIEWS, ...INTERNALS };
const TOKEN = /^#(apidrive_[0-9a-f]{32}_[A-Za-z0-9_-]{43})$/;
const byId = (id) => document.getElementById(id);
let lacksAccount = false;
let closeView = () => {};
let latestRender = 0; // views shown so far

for (const [id, views] of [['main-tabs', MAIN_VIEWS], ['internal-tabs', INTERNALS]]) {
  byId(id).append(...Object.entries(views).map(([name, view]) =>
    el('li', {}, el('a', { href: `#${name}` }, view.icon && icon(view.icon), view.title))));
}
byId('own-url').textContent = new URL('..', location.href).href.slice(0, -1);
byId('skip').addEventListener('click', (event) => {
  event.preventDefault(); // the fragment names the view
  byId(byId('app').hidden ? 'account' : 'content').focus();
});

byId('sign-in-form').addEventListener('submit', async (event) => {
  event.preventDefault();
  await openSession(() => api.signIn(byId('token').value.trim()));
  byId('token').value = '';
});
byId('password-form').addEventListener('submit', async (event) => {
  event.preventDefault();
  await openSession(() => signIn(byId('account').value, byId('password').value));
  byId('password').value = '';
});
byId('create-account').addEventListener('click', () => attempt(createOwnAccount));
byId('sign-out').addEventListener('click', async () => {
  closeView();
  await api.signOut().catch(() => {});
  location.replace('./');
});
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
    const session = await api.resume()
      .catch(withMessages({ 403: 'You are signed in, but this page is only for administrators.' }));
    api.ownAccount().then((account) => {
      lacksAccount = account === null;
      if (!lacksAccount) {
        Object.assign(byId('name'), { textContent: session.Name, href: '../account/' });
      }
      suggestAccount();
      return lacksAccount && api.get('policy').then(urgeFirstAccount);
    }).catch(() => {}); // while the directory is unavailable, no account can be created
    byId('name').textContent = 'Admin';
    byId('sign-in').hidden = true;
    byId('who').hidden = false;
    byId('app').hidden = false;
    const node = await api.get('node');
    byId('where').textContent = `${node.Url} · ${node.Version}`;
    await show();
  } catch (error) {
    await showSignIn(lacksDirectory(error) || (quietly && error.status === 401) ? '' : error.message);
  }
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
  if (render !== latestRender) {
    return;
  }
  showSignInForms(directory, reason);
  if (directory && !isStorageServer(directory)) {
    setTimeout(async () => {
      const isAway = await missingDirectory();
      return render === latestRender && (isAway ? showSignIn(reason) : start());
    }, RETRY_PAUSE);
  }
  byId('app').hidden = true;
  byId('who').hidden = true;
  byId('sign-in').hidden = false;
  byId('sign-in-error').textContent = reason;
  byId(byId('account').value ? 'password' : 'account').focus();
  document.documentElement.dataset.ready = 'sign-in';
}

async function show() {
  if (byId('app').hidden) {
    return;
  }
  const render = ++latestRender;
  const [wanted] = location.hash.slice(1).split('/', 1);
  const name = Object.hasOwn(VIEWS, wanted) ? wanted : 'overview';
  const place = location.hash.slice(wanted.length + 2);
  delete document.documentElement.dataset.ready;
  closeView();
  closeView = () => {};
  for (const link of byId('tabs').querySelectorAll('a')) {
    if (link.hash === `#${name}`) {
      link.setAttribute('aria-current', 'page');
      link.scrollIntoView({ block: 'nearest', inline: 'center' }); // on a phone the tabs are one scrolling row
    } else {
      link.removeAttribute('aria-current');
    }
  }
  document.title = `${VIEWS[name].title} · API Drive`;
  notify('');
  suggestAccount();
  const view = el('div', { 'aria-busy': 'true' });
  if (byId('view').contains(document.activeElement)) {
    byId('content').focus({ preventScroll: true });
  }
  byId('view').replaceChildren(view);
  await attempt(async () => {
    const tools = { attempt, notify, reload: show, place, leave: () => showSignIn('') };
    const close = (await VIEWS[name].show(view, tools).catch((error) => explain(error, name, view))) ?? (() => {});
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

/** Says in `view` that it needs the directory, and tries again later; rethrows any other error. */
function explain(error, name, view) {
  if (!lacksDirectory(error)) {
    throw error;
  }
  view.replaceChildren(...viewWithoutDirectory(VIEWS[name].title, error));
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
