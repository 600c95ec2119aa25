// The Files page. It shows the view that the address names, and loads it again after each change, here or elsewhere.

import { pause } from '../shared/poll.js';
import { isFolder } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { sentence } from '../shared/format.js';
import { button } from '../shared/forms.js';
import { showNewsWith, showPerson } from '../shared/frame.js';
import { DriveUnavailable, RETRY_PAUSE } from '../shared/http.js';
import { t } from '../shared/language.js';
import { UNAVAILABLE, errorCard } from '../shared/parts.js';
import { loadSession } from '../shared/session.js';
import { undoLast } from '../shared/toast.js';
import { account, isSame, loadAccount, may } from './account.js';
import { currentAddress, goToSignIn, keyInParent, parentOf } from './address.js';
import { closeDetails, updateDetails } from './details.js';
import { updateEditor } from './editor/actions.js';
import { follow } from './follow.js';
import { showFrame } from './frame.js';
import { focusList, keepScrollPosition, reveal, runShortcut, selectAll, selectKey, showList,
  showUploads } from './list.js';
import { closeFile, openFile, updateViewer } from './open-file.js';
import { resumeRewind } from './rewind/progress.js';
import { takeUndoRequest, undoHere } from './rewind/undo.js';
import { showSearchControls } from './search/controls.js';
import { focusSearch, showSearchText } from './search/field.js';
import { createUploads } from './uploads.js';
import { loadView } from './views.js';

const RELOAD_PAUSE = 1_000; // ms between two loads of the view while uploads finish
const KEYS = {
  '/': focusSearch,
  F2: () => runShortcut('F2'),
  Delete: () => runShortcut('Delete'),
  Escape: () => {
    closeDetails();
    selectAll(false);
  },
};
const CONTROL_KEYS = { a: () => selectAll(true), z: undoLast, Backspace: KEYS.Delete };
const main = document.getElementById('main');
const scrollPositions = new Map();
const justStored = new Set(); // uploaded files that the view does not list yet
let view = null;
let latestLoad = 0;
let isReloading = false;

const uploads = createUploads({
  tray: document.getElementById('tray'),
  currentFolder: () => (view?.folder && may('add', view.folder) ? { ...view.folder, Title: view.title } : null),
  onChange: () => showUploads(uploadRows()),
  onStored: showStored,
});

/** A finished upload keeps its row until the list has the file. */
function uploadRows() {
  if (!view.folder) {
    return [];
  }
  const finished = [...justStored].filter((file) => !isFolder(file) && isSame(parentOf(file), view.folder))
    .map((file) => ({ name: keyInParent(file), sent: 1, size: 1, status: t('Uploaded') }));
  return [...finished, ...uploads.rows(view.folder)];
}

function navigate({ oldURL }) {
  const undo = takeUndoRequest(new URL(oldURL).hash);
  if (undo) {
    undoHere(undo);
    return;
  }
  const address = currentAddress();
  closeFile();
  showSearchText();
  if (address.hash !== view?.hash || main.ariaBusy) {
    [...document.querySelectorAll('dialog')].filter((one) => one.matches('.sheet')).forEach((one) => one.close());
    load();
  }
  if (address.hash === view?.hash && address.open) {
    openFile(address.open, (new URL(oldURL).hash || '#') === view.hash);
  }
}

/** Loads and shows the view of the address. If calls overlap, the last one wins. */
async function load() {
  const number = ++latestLoad;
  const { hash, names } = currentAddress();
  const storedBefore = [...justStored];
  main.ariaBusy = 'true';
  const next = await fetchView(names).catch((failure) => viewAfter(failure, hash));
  if (number === latestLoad) {
    storedBefore.forEach((file) => justStored.delete(file));
    show({ ...next, hash });
    main.ariaBusy = null;
    document.documentElement.dataset.ready = '';
  }
}

async function fetchView(names) {
  const accountLoaded = loadAccount();
  const [next] = await Promise.all([loadView(names, accountLoaded), accountLoaded]);
  return next;
}

/** Shows what has changed elsewhere, without disturbing the user. Gives way to any call of `load`. */
async function refresh() {
  const number = latestLoad;
  const { hash, names } = currentAddress();
  if (main.ariaBusy || !await view.isStale?.().catch(isGone)) {
    return;
  }
  const next = await fetchView(names)
    .catch((failure) => (isGone(failure) ? viewAfter(failure, hash) : Promise.reject(failure)));
  if (number === latestLoad) {
    keepScrollPosition(() => show({ ...next, hash }, { isRefresh: true }));
  }
}

const isGone = (failure) => failure.status === 403 || failure.status === 404;

function show(next, { isRefresh = false } = {}) {
  const previous = view;
  scrollPositions.set(previous?.hash, scrollY);
  view = next;
  showFrame(() => view, uploads);
  showSearchControls(view);
  updateDetails(view.items, isRefresh);
  showList(view, uploadRows());
  if (view.folder) { // only the list of a folder has locks
    updateViewer(view.items);
    updateEditor(view.items);
  }
  if (previous && !isRefresh && document.activeElement === document.body) {
    focusList();
  }
  if (view.hash !== previous?.hash || (previous.lockedSpace && !view.lockedSpace)) {
    arrive(currentAddress());
  }
}

function arrive(address) {
  scrollTo(0, scrollPositions.get(view.hash) ?? 0);
  document.getElementById('spoken').textContent = view.items.length > 0 ? view.title : view.empty[1];
  if (address.show) {
    selectKey(address.show);
    reveal(address.show);
  } else if (address.open && !view.nextStep) {
    openFile(address.open, false);
  }
}

/** The view to show when loading has failed. A list that is on the page stays there while the server is down. */
async function viewAfter(failure, hash) {
  const blank = { items: [], column: {} };
  if (failure.status === 401 && (await loadSession().catch(() => null))?.Account === null) {
    goToSignIn();
  }
  if (isGone(failure)) {
    return {
      ...blank,
      title: t('page|Not found'),
      nextStep: el('a', { class: 'button primary', href: '#' }, t('Go to my files')),
      empty: ['folder', t('This folder is not here'), t('It was moved or deleted, or it is not shared with you.')],
    };
  }
  if (failure instanceof DriveUnavailable) {
    const failedLoad = latestLoad;
    setTimeout(() => failedLoad === latestLoad && load(), RETRY_PAUSE);
  }
  if (hash === view?.hash && !view.nextStep) {
    return {
      ...view,
      retry: button(t('Try again'), load),
      about: `${t('This list may be out of date.')} ${sentence(failure.message)}`,
    };
  }
  return {
    ...blank,
    title: t('Files'),
    nextStep: button(t('Try again'), load, 'primary'),
    empty: [
      'server',
      ...(failure instanceof DriveUnavailable
        ? UNAVAILABLE
        : [t('This cannot be loaded now'), sentence(failure.message)]),
    ],
  };
}

async function showStored(file) {
  justStored.add(file);
  while (justStored.size > 0 && !isReloading) {
    isReloading = true;
    await load();
    await pause(RELOAD_PAUSE);
    isReloading = false;
  }
}

function handleKey(event) {
  const act = (event.ctrlKey || event.metaKey ? CONTROL_KEYS : KEYS)[event.key];
  if (act && view && !event.repeat && !document.querySelector('dialog[open], :popover-open, #search:focus')) {
    event.preventDefault();
    act();
  }
}

function start(session) {
  account.name = session.Account;
  account.isAdministrator = session.IsAdministrator;
  account.isDrivePrivate = session.PublicAccess === 'none';
  account.sendsMail = session.SendsMail;
  history.scrollRestoration = 'manual';
  showNewsWith(async (news) => (await import('./news.js')).openNews(news));
  showPerson(session);
  addEventListener('hashchange', navigate);
  addEventListener('keydown', handleKey);
  addEventListener('online', load);
  addEventListener('fileschange', ({ detail: key }) => load().then(() => reveal(key)));
  document.querySelector('.skip').addEventListener('click', (event) => {
    event.preventDefault(); // the URL fragment names the view
    focusList();
  });
  const undo = takeUndoRequest('');
  showSearchText();
  load().then(loadDialogs).then(resumeRewind).then(() => undo && undoHere(undo));
  follow(refresh);
}

/** The list does not wait for these. A browser never retries a failed import, so they do not wait for a click. */
function loadDialogs() {
  Promise.allSettled([import('./share-dialog.js'), import('../shared/preview.js'), import('./editor/editor.js')]);
}

/** The card takes the place of the page's frame, so the page is loaded anew once the server answers. */
function showFailure(failure) {
  main.replaceChildren(errorCard(failure, () => loadSession().then(() => location.reload(), showFailure)));
}

loadSession().then((session) => (session.Account === null ? goToSignIn() : start(session)), showFailure);
