// The limit of an app password, token or access key: its fields in the form, and its words in the list.

import { displayName } from '../../shared/display-names.js';
import { el } from '../../shared/dom.js';
import { field, option, select, VERBATIM } from '../../shared/forms.js';
import { drive, encodePath, send } from '../../shared/http.js';
import { t } from '../../shared/language.js';

const ACCESS = {
  all: [t('Read, change and delete')],
  add: [t('Read and add'), t('For backups: it cannot overwrite, rename or delete anything.')],
  read: [t('Only read')],
};

/** Returns the fields `space`, `folder` and `access`. An access key, which `isForS3`, always has one space. */
export async function limitFields(account, isForS3) {
  const [{ Spaces: all }, { Spaces: encrypted }] = await Promise.all(
    ['account', 'encryption'].map((route) => send('GET', drive(route))),
  );
  const bucketsOf = (
    name,
  ) => (name === account ? t('One of my buckets') : t('The buckets of {name}', { name: displayName(name) }));
  const onlyIn = (
    name,
  ) => (name === account ? t('Only in My files') : t('Only in {name}', { name: displayName(name) }));
  const where = select(t('Where'), 'space', [
    ['', isForS3 ? t('All my buckets') : t('All files that I can open')],
    ...all.map(({ Name }) => [Name, isForS3 ? bucketsOf(Name) : onlyIn(Name)]),
  ]);
  const suggestions = el('datalist', { id: 'folder-suggestions' });
  const folder = field(isForS3 ? t('Bucket or folder') : t('Folder (optional)'), {
    name: 'folder',
    list: suggestions.id,
    ...VERBATIM,
  }, t('If you rename, move or delete this folder, the program loses its access.'));
  const [choice, input] = [where.querySelector('select'), folder.querySelector('input')];
  const suggest = suggester(suggestions);
  const update = () => {
    // the names in an encrypted space must not reach the server
    folder.hidden = input.disabled = choice.value === '' || encrypted.some(({ Name }) => Name === choice.value);
    input.required = isForS3 && choice.value === account;
    input.placeholder = isForS3 && !input.required ? t('All buckets') : 'backups/laptop';
    if (!input.disabled) {
      suggest(choice.value, pathOf(input.value).replace(/[^/]*$/, ''));
    }
  };
  choice.addEventListener('change', update);
  input.addEventListener('input', update);
  update();
  return [
    where,
    folder,
    suggestions,
    el('fieldset', {}, el('legend', {}, t('What it may do')),
      Object.entries(ACCESS).map(([value, [label, hint]]) =>
        option(label, { type: 'radio', name: 'access', value, checked: value === 'all' }, hint)
      )),
  ];
}

/**
 * Turns the values of `limitFields` into members of the request.
 * @param {Record<string, string>} values
 */
export const limitOf = ({ space, folder = '', access }) => ({
  Access: access,
  ...space && { Space: space, Path: pathOf(folder) },
});

/** Says what a credential of the list may do, and where. */
export function describeLimit({ Access, Space, Path }, account) {
  const rights = ACCESS[Access][0];
  return Space === null
    ? t('{rights}: all files', { rights })
    : t('{rights}: {folder}', { rights, folder: folderName(Space, Path, account) });
}

/** For example "My files › backups › laptop". */
export const folderName = (space, path, account) =>
  [titleOf(space, account), ...path.split('/').slice(0, -1)].join(' › ');

/** Returns a function that fills the list with the subfolders of a folder. */
export function suggester(list) {
  let shown = null;
  return async (space, parent) => {
    const url = drive(`files/${encodePath(`${space}/${parent}`)}`);
    if (url !== shown) {
      shown = url;
      const { Entries: entries } = await send('GET', url).catch(() => ({ Entries: [] })); // the user can still type
      if (url === shown) {
        list.replaceChildren(...entries.filter((entry) => entry.Kind === 'folder')
          .map(({ Name }) => el('option', { value: `${parent}${Name}/` })));
      }
    }
  };
}

export const pathOf = (typed) => typed.replace(/^\/+/, '');
export const titleOf = (space, account) => (space === account ? t('My files') : displayName(space));
