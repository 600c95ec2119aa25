// What each filter offers. A choice has its `value` in the address, its `text`, and its `parameters` for the API.

import { displayName } from '../../shared/display-names.js';
import { compareNames } from '../../shared/format.js';
import { t } from '../../shared/language.js';
import { isFolder } from '../../shared/shares.js';
import { account, foldersAbove, may, titleOf, topFolders } from '../account.js';
import { parsePlace } from '../address.js';
import { isEncrypted } from '../crypto/keyring.js';

const DAY = 86_400_000; // ms
const MEGABYTE = 1e6;
const YEARS_OFFERED = 5;
const TYPES = {
  folder: t('Folders'),
  document: t('Documents'),
  spreadsheet: t('Spreadsheets'),
  presentation: t('Presentations'),
  pdf: t('PDF files'),
  picture: t('Pictures'),
  video: t('Videos'),
  audio: t('Audio'),
  archive: t('Archives'),
  text: t('Text files'),
};

const choice = (value, text, parameters) => ({ value, text, parameters });

/** `choices` gets the value in the address, and the folder that was open before the search, if any. */
export const FILTERS = [
  { name: 'folder', label: t('Folder'), any: t('Any folder'), choices: folders },
  {
    name: 'type',
    label: t('Type'),
    any: t('Any type'),
    choices: () => Object.entries(TYPES).map(([type, text]) => choice(type, text, { type })),
  },
  { name: 'changed', label: t('Changed'), any: t('Any time'), choices: times },
  { name: 'size', label: t('Size'), any: t('Any size'), choices: sizes },
  { name: 'by', label: t('Last changed by'), any: t('By anyone'), choices: people },
];

/** Returns the parameters of the API for the filters of a query. Ignores unknown values. */
export const parametersOf = (query) =>
  Object.assign({}, ...FILTERS
    .map(({ name, choices }) => choices(query[name]).find(({ value }) => value === query[name])?.parameters));

function folders(chosen, lastFolder) {
  const near = [lastFolder, chosen && parsePlace(chosen)].filter(Boolean)
    .flatMap((folder) => [...foldersAbove(folder), folder]);
  const received = account.received.filter((share) => isFolder(share) && may('see', share));
  const byPath = new Map([...near, ...topFolders(), ...received].filter((folder) => !isEncrypted(folder))
    .map((folder) => [`${folder.Space}/${folder.Path}`, folder]));
  return [...byPath.keys()].sort(compareNames).map((path) =>
    choice(path, t('In {folder}', { folder: titleOf(byPath.get(path)) }), { folder: path })
  );
}

function times() {
  const within = (value, text, days) =>
    choice(value, text, { since: new Date(Date.now() - days * DAY).toISOString() });
  const startOf = (year) => new Date(year, 0).toISOString();
  const years = Array.from({ length: YEARS_OFFERED }, (_, age) => new Date().getFullYear() - age);
  return [
    within('day', t('Last 24 hours'), 1),
    within('week', t('Last 7 days'), 7),
    within('month', t('Last 30 days'), 30),
    ...years.map((year) =>
      choice(String(year), t('In {year}', { year: String(year) }), { since: startOf(year), until: startOf(year + 1) })
    ),
    choice('earlier', t('Before {year}', { year: String(years.at(-1)) }), { until: startOf(years.at(-1)) }),
  ];
}

function sizes() {
  return [
    choice('small', t('Up to 1 MB'), { maxSize: MEGABYTE }),
    choice('1MB', t('From 1 MB'), { minSize: MEGABYTE }),
    choice('100MB', t('From 100 MB'), { minSize: 100 * MEGABYTE }),
    choice('1GB', t('From 1 GB'), { minSize: 1_000 * MEGABYTE }),
  ];
}

function people(chosen) {
  return [...new Set([account.name, chosen || account.name])]
    .map((by) => choice(by, by === account.name ? t('By me') : t('By {name}', { name: displayName(by) }), { by }));
}
