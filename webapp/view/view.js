// Shows the files whose ids are in the URL fragment, separated by commas.

import { driveName } from '../shared/brand.js';
import { copyWithFeedback } from '../shared/copy.js';
import { SignedOut } from '../shared/transfer/failure.js';
import { MAX_FILES_IN_LINK, NotFound, address, isId, link } from '../shared/object.js';
import { preview } from '../shared/preview.js';
import { showSession } from '../shared/session.js';
import { TransientError } from '../shared/transfer/tus.js';
import { bytes } from '../shared/format.js';
import { t } from '../shared/language.js';
import { album, describeAll, downloadAll, fileOf } from './album.js';
import { details } from './details.js';

const byId = (id) => document.getElementById(id);
let latestRender = 0; // files shown so far

async function show() {
  const render = ++latestRender;
  const ids = [...new Set(location.hash.slice(1).split(','))];
  delete document.documentElement.dataset.ready;
  for (const part of ['actions', 'next-steps', 'sign-in', 'again', 'stage', 'more']) {
    byId(part).hidden = true;
  }
  byId('home').hidden = false;
  byId('download').hidden = ids.length > 1;
  byId('download-all').hidden = ids.length === 1;
  byId('stage').replaceChildren();
  /** @type {HTMLDialogElement} */ (document.querySelector('.viewer'))?.close();
  if (location.hash === '') {
    showError(t('No file in this link'),
      t('The part that names the file is missing. Copy the whole link and open it again.'));
  } else if (!ids.every(isId) || ids.length > MAX_FILES_IN_LINK) {
    showError(t('This link is not valid'),
      t('Part of it was changed or cut off. Copy it again, or ask the sender for it.'));
  } else {
    title(t('A shared file'), t('Loading…'));
    try {
      const objects = await describeAll(ids);
      if (render === latestRender) {
        await (ids.length === 1 ? present(objects[0], render) : presentAlbum(objects, ids.length - objects.length));
      }
    } catch (failure) {
      if (render === latestRender) {
        explain(failure);
      }
    }
  }
  if (render === latestRender) {
    document.documentElement.dataset.ready = '';
  }
}

async function present(object, render) {
  title(fileOf(object).Name, object.size === null ? '' : bytes(object.size));
  byId('download').setAttribute('href', `${address(object.id)}?download`);
  byId('details').replaceChildren(...details(object));
  byId('actions').hidden = false;
  byId('more').hidden = false;
  const element = await preview(fileOf(object));
  if (render === latestRender) {
    byId('stage').replaceChildren(element);
    byId('stage').hidden = false;
  }
}

function presentAlbum(objects, missing) {
  const size = bytes(objects.reduce((sum, object) => sum + object.size, 0));
  title(t('{count, plural, one {# shared file} other {# shared files}}', { count: objects.length }),
    missing > 0
      ? t('{size} · {missing, plural, one {# more} other {# more}} deleted or expired', { size, missing })
      : size);
  byId('stage').replaceChildren(album(objects));
  byId('actions').hidden = false;
  byId('stage').hidden = false;
}

function explain(failure) {
  if (failure instanceof NotFound) {
    showError(t('This file is gone'), t('It was deleted or has expired. Ask the sender to upload it again.'));
  } else if (failure instanceof SignedOut) {
    showError(t('Sign in to open this file'), t('On this server, only people with an account can open it.'));
    byId('sign-in').setAttribute('href', `../account/#back/view/${location.hash.slice(1)}`);
    byId('sign-in').hidden = false;
    byId('home').hidden = true;
  } else {
    showError(t('This file cannot be loaded now'),
      failure instanceof TransientError ? [failure.message, t('Try again in a moment.')].join(' ') : failure.message);
    byId('again').hidden = false;
  }
}

function showError(name, reason) {
  title(name, reason);
  byId('next-steps').hidden = false;
}

function title(name, about) {
  byId('name').textContent = name;
  document.title = `${name} · ${driveName}`;
  byId('about').textContent = about;
}

byId('again').addEventListener('click', show);
byId('download-all').addEventListener('click', async ({ currentTarget }) => {
  const button = /** @type {HTMLButtonElement} */ (currentTarget);
  button.disabled = true;
  await downloadAll(byId('stage'));
  button.disabled = false;
});
byId('copy').addEventListener('click', () => copyWithFeedback(byId('copy'), link(location.hash.slice(1))));
document.querySelector('[data-skip]').addEventListener('click', (event) => {
  event.preventDefault(); // the URL fragment names the file
  byId('main').focus();
});
addEventListener('hashchange', show);
showSession();
show();
