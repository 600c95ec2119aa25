// The dialog in which a person chooses where a space stores its files, and how many losses they survive.

import { PLACES, survival } from './summary.js';
import { el, find } from '../../../shared/dom.js';
import { cancelButton, field, form, openDialog, option, submit, valuesOf } from '../../../shared/forms.js';
import { send } from '../../../shared/http.js';
import { t } from '../../../shared/language.js';

const OBJECT_STORE = 'object_store';
const isExternal = (kind) => !['server', OBJECT_STORE].includes(kind);
const LOCATIONS = {
  [OBJECT_STORE]: { label: t('In this drive’s storage for large files'), includes: (kind) => kind === OBJECT_STORE },
  servers: { label: t('On the servers of this drive'), includes: (kind) => kind === 'server' },
  members: { label: t('On my computers'), includes: (kind) => kind === 'member' },
  clouds: { label: t('In my cloud storage'), includes: (kind) => isExternal(kind) && kind !== 'member' },
  external: { label: t('On my computers and in my cloud storage'), includes: isExternal },
};
const MAX_DATA = 16;
const MAX_PARITY = 7;

/** Counts the stores that a policy with this location can use. */
export const usableStores = (stores, location) =>
  stores
    .filter(({ Kind, State }) => State !== 'removing' && LOCATIONS[location].includes(Kind))
    .length;

export function choosePolicy({ Policy: policy, Stores: stores }, url, refresh) {
  const dialog = openDialog(t('Choose where files go'));
  const isCoded = policy.DataPieces > 1;
  const locations = Object.entries(LOCATIONS)
    .filter(([value]) => value !== OBJECT_STORE || usableStores(stores, value) > 0);
  const hasCopies = !isCoded && policy.Location !== OBJECT_STORE;
  const copies = el('div', { class: 'columns' },
    number(t('Copies'), 'copies', hasCopies ? policy.ParityPieces + 1 : 3, 1, MAX_PARITY + 1));
  const pieces = el('div', { class: 'columns' },
    number(t('Pieces'), 'data', isCoded ? policy.DataPieces : 4, 2, MAX_DATA),
    number(t('Spare pieces'), 'parity', isCoded ? policy.ParityPieces : 2, 0, MAX_PARITY));
  const how = el('fieldset', {}, el('legend', {}, t('How')),
    option(t('Whole copies'), { type: 'radio', name: 'how', value: 'copies', checked: !isCoded }),
    option(t('Pieces with spares'), { type: 'radio', name: 'how', value: 'pieces', checked: isCoded },
      t('Erasure coding: as safe with less storage, but needs more places')));
  const outcome = el('div', { class: 'outcome', role: 'status' });
  const element = form([
    el('fieldset', {}, el('legend', {}, t('Where')), locations.map(([value, { label }]) =>
      option(
        label,
        { type: 'radio', name: 'location', value, checked: value === policy.Location },
        hintOf(value, usableStores(stores, value)),
      )
    )),
    how,
    copies,
    pieces,
    outcome,
  ], [cancelButton(dialog), submit(t('Save'))], async (values) => {
    const layout = layoutOf(values);
    const isSame = Object.keys(layout).every((name) => layout[name] === policy[name]);
    await send('PUT', url, isSame ? policy : layout); // keeps a size and age that were set on the command line
    dialog.close();
    await refresh();
  });
  const update = () => {
    reveal(how, valuesOf(element).location !== OBJECT_STORE);
    reveal(copies, valuesOf(element).how === 'copies');
    reveal(pieces, valuesOf(element).how === 'pieces');
    outcome.replaceChildren(...element.checkValidity()
      ? explain(layoutOf(valuesOf(element)), stores)
      : []);
  };
  element.addEventListener('input', update);
  update();
  dialog.show(element);
  find(element, ':checked').focus();
}

function hintOf(location, usable) {
  if (location === OBJECT_STORE) {
    return t('The choice of your administrator');
  }
  return usable > 0 ? PLACES[location].counted(usable) : t('None added yet');
}

const number = (label, name, value, min, max) =>
  field(label, { type: 'number', name, value, min, max, required: true });

/** Hidden fields are also disabled, so that their values cannot stop the form. */
function reveal(fields, isShown) {
  fields.hidden = !isShown;
  for (const input of fields.querySelectorAll('input')) {
    input.disabled = !isShown;
  }
}

/** @param {Record<string, string>} values */
const layoutOf = ({ location, how, copies = '1', data, parity }) => ({
  Location: location,
  DataPieces: how === 'pieces' ? Number(data) : 1,
  ParityPieces: how === 'pieces' ? Number(parity) : Number(copies) - 1,
});

/** Says what a layout costs, which losses it survives, and whether there are enough stores for it. */
function explain({ Location: location, DataPieces: data, ParityPieces: parity }, stores) {
  if (location === OBJECT_STORE) {
    return [el('p', {}, t('Files of 1 MiB or more are as safe as that storage. Smaller ones stay on the servers.'))];
  }
  const usable = usableStores(stores, location);
  const isChunks = location === 'servers' && data === 1; // a network with too few servers keeps a copy on each
  const spare = isChunks ? Math.min(parity, Math.max(1, usable) - 1) : parity;
  return [
    el('p', {},
      el('b', {}, t('10 GB of files take {size} GB.', { size: Math.round(100 * (data + spare) / data) / 10 })), ' ',
      survival(location, spare)),
    usable < data + parity
    && el('p', { class: isChunks ? null : 'error' },
      t('Needed: {needed}. Available: {count}.', { needed: PLACES[location].counted(data + parity), count: usable }),
      ' ', isChunks && t('The other copies follow when servers are added.')),
    el('small', {}, howFilesMove(location, isChunks)),
  ].filter(Boolean);
}

function howFilesMove(location, isChunks) {
  if (location !== 'servers') {
    return t('Uploads arrive on the servers, and move on from there. They are encrypted before they leave.');
  }
  return isChunks
    ? t('Files that are on the servers already keep the copies they have.')
    : t('New files are kept as copies at first, usually for a day.');
}
