// The dialog that shares a file or folder. A page that uses it loads the session first, links page.css, forms.css and
// parts.css, and has an element #spoken.

import { el } from '../page/dom.js';
import {
  VERBATIM, button, copyField, endField, endsAt, field, form, openDialog, option, select, submit,
} from '../page/forms.js';
import { drive, send } from '../page/http.js';
import { faceTile, iconTile } from '../page/icons.js';
import { row } from '../page/parts.js';
import { actionsOf, allShares, isFolder, nameOf, subjectOf, termsOf } from './shares.js';

const READ = ['see read', 'See and download'];
const ADD = ['see read add', 'See, download and add files'];
const EDIT = ['see read add change delete', 'See, download, add, change and delete'];
const CHANGE = ['see read change', 'See, download and change'];
const COLLECT = ['add', 'Only add files', 'They do not see what is in the folder'];
const LIMITS = [['', 'No limit'], [1, 'Once'], [10, '10 times'], [100, '100 times']];
const DEBOUNCE_MS = 150; // ms after the last keystroke until names are suggested

/**
 * Opens the dialog for {Space, Path}; the path of a folder is empty or ends in a slash. Resolves when the dialog is
 * closed.
 */
export function openShareDialog(target) {
  const dialog = openDialog(`Share “${nameOf(target)}”`);
  const existing = el('div', { class: 'stack', 'aria-live': 'polite', hidden: true });
  const create = async ({ rights = READ[0], days }, more) => {
    const share = await send('POST', drive('shares'),
      { ...target, Rights: rights.split(' '), EndsAt: endsAt(days), ...more });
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
  const limit = select('Downloads', 'limit', LIMITS);
  const settings = form([
    isFolder(target) ? rightsField('Anyone with the link can', [READ, ADD, COLLECT])
      : el('p', {}, 'Anyone with the link can see and download this file.'),
    el('div', { class: 'columns' }, field('Password', { name: 'password', placeholder: 'None', ...VERBATIM }),
      endField(), limit),
  ], [submit('Create link')], async (values) => {
    const share = await create(values, {
      Kind: 'link', Password: values.password || undefined,
      MaxDownloads: values.limit && !limit.hidden ? Number(values.limit) : undefined,
    });
    show(copyField('Your new link', share.Url, 'primary'),
      el('div', { class: 'buttons' }, button('Create another link', () => show(settings), 'quiet')));
  });
  const panel = el('div', { class: 'stack' }, settings);
  const show = (...children) => {
    panel.replaceChildren(...children);
    panel.querySelector('button').focus();
  };
  settings.addEventListener('change', () => {
    limit.hidden = settings.elements.rights?.value === COLLECT[0];
  });
  return panel;
}

function peoplePanel(target, create) {
  const names = el('datalist', { id: 'people' });
  let timer;
  const suggest = ({ target: input }) => {
    clearTimeout(timer);
    timer = setTimeout(async () => {
      const people = await send('GET', drive(`people?prefix=${encodeURIComponent(input.value.trim().toLowerCase())}`))
        .catch(() => []);
      names.replaceChildren(...people.map((one) => el('option', { value: one.Name }, one.DisplayName,
        one.IsGroup && ' (group)')));
    }, DEBOUNCE_MS);
  };
  const panel = form([
    el('div', { class: 'columns' },
      field('Person or group', { name: 'name', required: true, list: 'people', ...VERBATIM, input: suggest,
        focus: suggest }), endField()),
    names,
    rightsField('They can', isFolder(target) ? [READ, ADD, EDIT, COLLECT] : [READ, CHANGE]),
  ], [submit('Share')], async (values) => {
    await create(values, { Kind: 'account', With: values.name.trim().toLowerCase() });
    panel.elements.name.value = '';
  });
  return panel;
}

function rightsField(legend, choices) {
  return el('fieldset', {}, el('legend', {}, legend),
    choices.map(([value, label, hint], index) =>
      option(label, { type: 'radio', name: 'rights', value, checked: index === 0 }, hint)));
}

/** Lists the shares of the target in `box`. */
async function showExisting(box, target) {
  const shareRow = (share) => row({ tile: share.With ? faceTile(share.With) : iconTile('link'), name: subjectOf(share),
    about: termsOf(share) },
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
