// The page behind /s/SECRET. In a shared folder, the URL fragment is the path to show.

import { el, targetOf } from '../shared/dom.js';
import { field, form, submit } from '../shared/forms.js';
import { withMessages, send } from '../shared/http.js';
import { pageCard, router } from '../shared/parts.js';
import { LOCKED_OUT } from '../shared/session.js';
import { noteOf } from '../shared/shares.js';
import { until } from '../shared/format.js';
import { t } from '../shared/language.js';
import { browse } from './browse.js';

const LINK = location.origin + location.pathname;
const limits = el('span', {});
let info;

const show = router(async () => {
  try {
    info = await send('GET', `${LINK}?info`);
  } catch (failure) {
    return errorView(failure);
  }
  showLimits();
  const page = await browse({
    url: info.Kind === 'folder' ? `${LINK}/` : LINK,
    name: info.Name,
    rights: info.Rights,
    from: info.SharedBy,
    about: limits.textContent && limits,
    isCounted: info.DownloadsLeft !== null,
    hidesDownload: info.HidesDownload,
  }, location.hash.slice(1));
  return Array.isArray(page) ? [page[0], noteOf(info), ...page.slice(1)] : page;
});

function errorView(failure) {
  if (failure.status === 401) {
    return pageCard(t('Enter the password'), t('This link is protected. Ask its sender for the password.'),
      form([field(t('Password'), { name: 'password', type: 'password', required: true, autocomplete: 'off' })], [
        submit(t('Open')),
      ], unlock));
  }
  if (failure.status === 404) {
    return pageCard(t('This link has ended'),
      t('Ask the sender for a new one. If you copied the link, check that it is complete.'));
  }
  throw failure;
}

/** @param {Record<string, string>} values */
async function unlock({ password }) {
  await send('POST', `${LINK}?unlock`, { Password: password })
    .catch(
      withMessages({
        401: t('That is not the password. Try again.'),
        404: t('This link has ended. Ask for a new one.'),
        429: LOCKED_OUT,
      }),
    );
  await show();
}

function showLimits() {
  limits.textContent = [
    until(info.EndsAt),
    info.DownloadsLeft !== null
    && t('{count, plural, one {# download} other {# downloads}} left', { count: info.DownloadsLeft }),
  ]
    .filter(Boolean).join(' · ');
}

// The browser does not report downloads to the page, so the page counts clicks. An interrupted download does not
// count, so the node has the last word.
addEventListener('click', (event) => {
  if (!targetOf(event).closest('a[download]') || info.DownloadsLeft === null) {
    return;
  }
  if (info.DownloadsLeft === 0) {
    event.preventDefault();
    show();
  } else {
    info.DownloadsLeft--;
    showLimits();
  }
});
show();
