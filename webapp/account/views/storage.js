// How full the spaces of the account are, where their files are stored, and its unfinished uploads.

import { displayName } from '../../shared/display-names.js';
import { el } from '../../shared/dom.js';
import { bytes, date } from '../../shared/format.js';
import { button, cancelButton, confirmAction, field, form, openDialog, option, submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { head, row, section, sectionHead } from '../../shared/parts.js';
import { usage } from '../../shared/usage.js';
import { sharedStores, spaceStorage } from './storage/status.js';

const UPLOADS = drive('account/uploads');

/** @type {import('../main.js').View} */
export const storage = {
  title: t('Storage'),
  icon: 'folder',
  async build({ session, reload }) {
    const [{ Spaces: spaces }, uploads, providers] = await Promise.all(
      [drive('account'), UPLOADS, drive('storage/providers')].map((url) => send('GET', url)),
    );
    const cardOf = (space) => card(space, space.Role === 'manager' || session.IsAdministrator, providers, reload);
    const [cards, shared] = await Promise.all([
      Promise.all(spaces.map(cardOf)),
      session.IsAdministrator && sharedStores(providers),
    ]);
    return [
      head(t('Storage'), t('Earlier versions and files in the trash do not count against your limit.')),
      el('div', { class: 'stack' }, cards),
      uploads.length > 0 && unfinished(uploads, reload),
      shared,
    ];
  },
};

async function card(space, isManaged, providers, reload) {
  return el('section', { class: 'card space' },
    el('div', {}, iconTile(space.IsGroup ? 'people' : 'folder'), el('h2', {}, titleOf(space)),
      el('a', {
        class: 'button',
        href: `../drive/#files/${space.Name}/`,
        'aria-label': t('Open: {name}', { name: titleOf(space) }),
      }, t('Open'))),
    usage(space,
      isManaged
        && [
          button(t('Keep versions for…'), () => editHistory(space, reload), '', titleOf(space)),
          button(t('Search in contents…'), () => editSearch(space), '', titleOf(space)),
        ]), isManaged && await spaceStorage(space.Name, titleOf(space), providers));
}

/** The dialog for how long a space keeps versions and its trash. */
async function editHistory(space, reload) {
  const url = drive(`account/spaces/${space.Name}`);
  const settings = await send('GET', url);
  const dialog = openDialog(t('Versions and trash'));
  dialog.show(
    form([
      field(t('Days to keep'), {
        name: 'days',
        type: 'number',
        required: true,
        min: 1,
        max: 365,
        value: settings.HistoryDays,
      }, t('If you lower this, older versions are deleted at once. You cannot undo that.')),
      option(t('Also for S3 programs'), { type: 'checkbox', name: 's3', checked: settings.KeepsS3History },
        t('Otherwise, what they overwrite or delete in a bucket that they created is gone at once.')),
    ], [cancelButton(dialog), submit(t('Save'))], async (values) => {
      await send('PUT', url, { HistoryDays: Number(values.days), KeepsS3History: 's3' in values });
      dialog.close();
      await reload();
    }),
  );
}

async function editSearch(space) {
  const url = drive(`account/spaces/${space.Name}`);
  const { SearchInContents } = await send('GET', url);
  const dialog = openDialog(t('Search in contents'));
  dialog.show(
    form([
      option(t('Find these files by the words in them'), {
        type: 'checkbox',
        name: 'contents',
        checked: SearchInContents,
      },
        t('The server then keeps their words in plain text. If you turn this off, it deletes them, '
          + 'and finds only names.')),
      el('p', { class: 'soft' },
        t('This applies only if an administrator has turned on search in contents, and never to encrypted files.')),
    ], [cancelButton(dialog), submit(t('Save'))], async (values) => {
      await send('PUT', url, { SearchInContents: 'contents' in values });
      dialog.close();
    }),
  );
}

function unfinished(uploads, reload) {
  return section(
    sectionHead(t('Unfinished uploads'),
      t('A sync app or an S3 program started these. Each is deleted after a day without progress.')),
    el('ul', { class: 'rows' }, uploads.map((upload) => uploadRow(upload, reload))),
  );
}

function uploadRow({ Id, Space, Path, Size, CreatedAt }, reload) {
  const discard = () =>
    confirmAction(t('Discard this upload?'),
      t('This frees {size}. If a program is still sending {path}, it has to start again.', {
        size: bytes(Size),
        path: Path,
      }), t('Discard upload'), () => send('DELETE', `${UPLOADS}/${Id}`).then(reload));
  const about = t('in {place} · {size} so far · started {date}', {
    place: displayName(Space),
    size: bytes(Size),
    date: date(CreatedAt),
  });
  return row({ tile: iconTile('upload'), name: Path, about }, button(t('Discard'), discard, '', Path));
}

const titleOf = (space) => (space.IsGroup ? space.DisplayName : t('My files'));
