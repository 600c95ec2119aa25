// The dialog that shares a file or folder. A page that uses it loads the session first, links page.css, forms.css and
// parts.css, and has an element #spoken.

import { el } from '../shared/dom.js';
import {
  VERBATIM, button, copyField, endField, endsAt, field, form, iconButton, openDialog, option, submit,
} from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { faceTile, iconTile } from '../shared/icons.js';
import { row } from '../shared/parts.js';
import { qrCode } from '../shared/qr.js';
import { actionsOf, allShares, isBucket, isFolder, nameOf, subjectOf, termsOf } from '../shared/shares.js';

const READ = ['see read', 'See and download'];
const ADD = ['see read add', 'See, download and add files'];
const EDIT = ['see read add change delete', 'See, download, add, change and delete'];
const CHANGE = ['see read change', 'See, download and change'];
const COLLECT = ['add', 'Only add files', 'They do not see what is in the folder'];
const CUSTOM = ['custom', 'Custom rights'];
const RIGHTS = { see: 'See', read: 'Download', add: 'Add', change: 'Change', delete: 'Delete' };
const ON_DATE = 'date';
const DEBOUNCE_MS = 150; // ms after the last keystroke until names are suggested

/**
 * Opens the dialog for {Space, Path}; the path of a folder is empty or ends in a slash. Resolves when the dialog is
 * closed.
 */
export function openShareDialog(target) {
  const dialog = openDialog(`Share “${nameOf(target)}”`);
  const existing = el('div', { class: 'stack', 'aria-live': 'polite', hidden: true });
  const create = async (values, more) => {
    const { days, date } = values;
    const share = await send('POST', drive('shares'),
      { ...target, Rights: chosenRights(values), ...more,
        EndsAt: days === ON_DATE ? new Date(`${date}T23:59:59`).toISOString() : endsAt(days) });
    await showExisting(existing, target);
    return share;
  };
  const panels = [linkPanel(target, create), peoplePanel(target, create)];
  const tabs = ['By link', 'With people'].map((label, index) => button(label, () => choose(index)));
  const choose = (chosen) => tabs.forEach((tab, index) => {
    tab.setAttribute('aria-pressed', index === chosen);
    panels[index].hidden = index !== chosen;
  });
  choose(0);
  dialog.show(el('div', { class: 'tabs' }, tabs), ...panels, existing);
  showExisting(existing, target);
  return dialog.closed;
}

function linkPanel(target, create) {
  const limit = field('Download limit', { name: 'limit', type: 'number', min: 1, placeholder: 'No limit' });
  const settings = form([
    rightsField('Anyone with the link can', target),
    el('div', { class: 'columns' }, field('Password', { name: 'password', placeholder: 'None', ...VERBATIM }),
      endFields(), limit),
  ], [submit('Create link')], async (values) => {
    const share = await create(values, {
      Kind: 'link', Password: values.password || undefined,
      MaxDownloads: values.limit && !limit.hidden ? Number(values.limit) : undefined,
    });
    show(copyField('Your new link', share.Url, 'primary'), linkCode(share.Url),
      el('div', { class: 'buttons' }, button('Create another link', () => show(settings))));
  });
  const panel = el('div', { class: 'stack' }, settings);
  const show = (...children) => {
    panel.replaceChildren(...children);
    panel.querySelector('button').focus();
  };
  settings.addEventListener('change', () => {
    limit.hidden = !chosenRights(Object.fromEntries(new FormData(settings))).includes('read');
  });
  return panel;
}

function peoplePanel(target, create) {
  const names = el('datalist', { id: 'people' });
  let timer;
  const suggest = ({ target: input }) => {
    clearTimeout(timer);
    timer = setTimeout(async () => {
      const people = await send('GET', drive(`people?q=${encodeURIComponent(input.value.trim().toLowerCase())}`))
        .catch(() => []);
      names.replaceChildren(...people.map((one) => el('option', { value: one.Name }, one.DisplayName,
        one.IsGroup && ' (group)')));
    }, DEBOUNCE_MS);
  };
  const panel = form([
    el('div', { class: 'columns' },
      field('Person or group', { name: 'name', required: true, list: 'people', ...VERBATIM, input: suggest,
        focus: suggest }), endFields()),
    names,
    rightsField('They can', target),
  ], [submit('Share')], async (values) => {
    await create(values, { Kind: 'account', With: values.name.trim().toLowerCase() });
    panel.elements.name.value = '';
  });
  return panel;
}

/** The field `days`, and the field `date`, which appears when the last option of `days` is chosen. */
function endFields() {
  const days = endField();
  const today = new Date().toLocaleDateString('sv'); // Swedish dates are ISO 8601
  const date = field('Last day', { name: 'date', type: 'date', min: today, required: true });
  const update = () => {
    date.hidden = days.control.value !== ON_DATE;
    date.control.disabled = date.hidden;
  };
  days.control.append(el('option', { value: ON_DATE }, 'On a date'));
  days.addEventListener('change', update);
  update();
  return [days, date];
}

const linkCode = (url) => qrCode(url, 'QR code of the link', 'Scan to open');

/** The field `rights`, and one checkbox per right. The checkboxes appear when the last option is chosen. */
function rightsField(legend, target) {
  const choices = isFolder(target) ? [READ, ADD, EDIT, COLLECT, CUSTOM] : [READ, CHANGE, CUSTOM];
  const boxes = el('div', { class: 'single-rights', hidden: true },
    Object.entries(RIGHTS).filter(([name]) => name !== 'add' || isFolder(target))
      .map(([name, label]) => option(label, { type: 'checkbox', name, checked: name === 'see' })));
  const change = ({ target: { form: { elements } } }) => {
    boxes.hidden = elements.rights.value !== CUSTOM[0];
    elements.see.disabled = ['read', 'change', 'delete'].some((name) => elements[name].checked); // these imply see
    elements.see.checked ||= elements.see.disabled;
  };
  return el('fieldset', { change }, el('legend', {}, legend),
    choices.map(([value, label, hint], index) =>
      option(label, { type: 'radio', name: 'rights', value, checked: index === 0 }, hint)), boxes);
}

const chosenRights = (values) => (values.rights === CUSTOM[0] ? Object.keys(RIGHTS).filter((name) => values[name])
  : values.rights.split(' '));

function shareTile(share) {
  if (isBucket(share)) {
    return iconTile('globe');
  }
  return share.With ? faceTile(share.With) : iconTile('link');
}

/** Lists the shares of the target in `box`. */
async function showExisting(box, target) {
  const shareRow = (share) => row({ tile: shareTile(share), name: subjectOf(share), about: termsOf(share) },
    share.Url && iconButton('qr', 'QR code', nameOf(target), () => openDialog(`Link to “${nameOf(target)}”`)
      .show(copyField('Link', share.Url, 'primary'), linkCode(share.Url))),
    ...actionsOf(share, () => showExisting(box, target)));
  try {
    const shares = (await allShares('shares'))
      .filter(({ Space, Path, IsInTrash }) => Space === target.Space && Path === target.Path && !IsInTrash);
    box.replaceChildren(el('h3', {}, 'Shared with'), el('ul', { class: 'rows' }, shares.map(shareRow)));
    box.hidden = shares.length === 0;
  } catch (failure) {
    box.replaceChildren(el('p', { class: 'error' }, `The existing shares cannot be listed: ${failure.message}`));
    box.hidden = false;
  }
}
