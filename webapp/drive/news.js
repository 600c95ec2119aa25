// The dialog of the bell: alerts, new shares, collected files and stopped links.

import { alertHash, alertTitle } from '../shared/alerts.js';
import { el } from '../shared/dom.js';
import { date, list, sentence } from '../shared/format.js';
import { iconButton, openDialog } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { faceTile, iconTile } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { row } from '../shared/parts.js';
import { creatorOf, isFolder, nameOf, noteOf, tileOf } from '../shared/shares.js';
import { isOwn } from './account.js';
import { folderHash } from './address.js';

/** Resolves when the dialog is closed. */
export async function openNews({ Alerts, Shares, Arrivals, StoppedLinks, Until }) {
  const dialog = openDialog(t('News'));
  const items = [
    ...Shares.map((share) => ({
      ...share,
      At: share.CreatedAt,
      tile: faceTile(creatorOf(share)),
      about: t('{name} shared this with you', { name: creatorOf(share) }),
      href: isFolder(share) ? folderHash(share) : '#received',
    })),
    ...Arrivals.map((arrival) => ({ ...arrival, about: aboutArrival(arrival), href: folderHash(arrival) })),
    ...StoppedLinks.map((stopped) => ({
      ...stopped,
      Path: '',
      href: isOwn(stopped) ? '#shared' : '../admin/#shares',
      about: t('{count, plural, one {# link} other {# links}} of {name} stopped working, until you take over', {
        count: stopped.Links,
        name: stopped.Owner,
      }),
    })),
  ].sort((one, other) => new Date(other.At).getTime() - new Date(one.At).getTime());
  dialog.show(
    el('ul', { class: 'rows shares', click: ({ target }) => target.closest('a') && dialog.close() },
      Alerts.map((alert) => alertRow(alert, dialog)),
      items.map((item) =>
        row({
          tile: item.tile ?? tileOf(item),
          name: nameOf(item),
          href: item.href,
          about: [`${item.about} · ${date(item.At)}`, noteOf(item)],
        })
      )),
  );
  await send('POST', drive('account/news/seen'), { Until }).catch(() => {}); // then they appear again
  await dialog.closed;
}

function alertRow(alert, dialog) {
  const about = el('span', { role: 'status' }, `${t('See and undo its changes')} · ${date(alert.At)}`);
  const dismiss = () =>
    send('DELETE', drive(`account/alerts/${alert.Id}`)).then(
      () => (item.parentElement.children.length > 1 ? item.remove() : dialog.close()),
      (failure) => about.replaceChildren(sentence(failure.message)),
    );
  const item = row({ tile: iconTile('warn'), name: alertTitle(alert), href: alertHash(alert), about },
    iconButton('remove', t('Dismiss'), alertTitle(alert), dismiss));
  item.classList.add('alarming');
  return item;
}

const aboutArrival = ({ Files, Senders }) => (Senders.length > 0
  ? t('{count, plural, one {# file} other {# files}} arrived from {names}', {
    count: Files,
    names: list(Senders.map((name) => t('“{name}”', { name }))),
  })
  : t('{count, plural, one {# file} other {# files}} arrived through a link', { count: Files }));
