// The dialogs that ask for the name of a file or folder.

import { urlOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { VERBATIM, cancelButton, field, form, openDialog, submit } from '../shared/forms.js';
import { exchange, withMessages } from '../shared/http.js';
import { t } from '../shared/language.js';
import { windowsWarning } from '../shared/names.js';
import { childOf } from './api.js';
import { stored } from './encrypted.js';

const TAKEN = t('This name is already used in this folder. Choose another one.');

/** The part of a file name before its extension. */
const stemOf = (name) => name.replace(/(?<=.)\.\w+$/, '');

/** Asks until `act` succeeds with a name. Resolves with the result of `act`, or with null if the user cancels. */
export function askName({ title, label, name = '', notes = [] }, act) {
  const dialog = openDialog(title);
  const warning = el('p', { class: 'name-warning', role: 'status' }, name && windowsWarning(name));
  const nameField = field(t('Name'), {
    name: 'name',
    value: name,
    required: true,
    ...VERBATIM,
    input: ({ target }) => {
      warning.textContent = windowsWarning(target.value.trim());
    },
  });
  let result = null;
  const buttons = [cancelButton(dialog), submit(label)];
  dialog.show(form([nameField, warning, ...notes], buttons, async (values) => {
    if (values.name !== name) {
      result = await act(checked(values.name.trim())).catch(withMessages({ 'file-exists': TAKEN, 412: TAKEN }));
    }
    dialog.close();
  }));
  nameField.control.setSelectionRange(0, stemOf(name).length);
  return dialog.closed.then(() => result);
}

/** Creates a folder in `parent`. Resolves with it, or with null. */
export function askNewFolder(parent) {
  return askName({ title: t('New folder'), label: t('Create') }, async (name) => {
    const folder = childOf(parent, name, true);
    if ((await exchange('PUT', urlOf(await stored(folder)))).status !== 201) {
      throw new Error(TAKEN);
    }
    return folder;
  });
}

function checked(name) {
  if (name.includes('/')) {
    throw new Error(t('A name cannot contain /. Leave it out.'));
  }
  if (/^\.{0,2}$/.test(name)) {
    throw new Error(t('A name needs more than spaces or dots.'));
  }
  return name;
}
