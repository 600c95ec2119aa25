// Which group of the drive the members of a provider's group join.

import { VERBATIM, button, cancelButton, field, form, nameField, openDialog,
  submit } from '../../../../shared/forms.js';
import * as api from '../../../api.js';
import { el, pill, table } from '../../../dom.js';

export function groupsCard(provider, tools) {
  const target = ({ Group, IsDecided }) => Group ?? pill(IsDecided ? 'Ignored' : 'None yet', 'faint');
  return el('section', { class: 'card' },
    el('div', { class: 'head' }, el('h2', {}, `Groups of ${provider.Name}`),
      button('Add a group', () => choose(provider, {}, tools), 'small')),
    table(`Groups of ${provider.Name}`, [
      { title: 'At the provider', kind: 'words', cell: ({ Name }) => Name },
      { title: 'People', kind: 'number', cell: ({ People }) => People },
      { title: 'Group here', cell: target },
      {
        title: 'Actions',
        spoken: true,
        kind: 'actions',
        cell: (row) => button('Choose', () => choose(provider, row, tools), 'small', row.Name),
      },
    ], provider.groups, 'Groups appear here when their members sign in.'),
    provider.groups.some(({ IsDecided }) => !IsDecided) && el('p', { class: 'hint' }, 'A sign-in creates no group '
      + 'for the administrators, for an id, or for a name that is in use here. Choose one where a folder is needed.'));
}

/**
 * @param {{Kind: string}} provider
 * @param {{Id?: string, Name?: string, Group?: string}} mapping
 * @param {{notify: (text: string) => void, reload: () => unknown}} tools
 */
function choose({ Kind }, { Id, Name, Group }, { notify, reload }) {
  const dialog = openDialog(Name ? `The members of ${Name}` : 'Add a group');
  dialog.show(
    form([
      !Name && field('Name or id at the provider', { name: 'source', required: true, maxlength: 255, ...VERBATIM }),
      nameField('They join this group', { value: Group, required: false }),
      el('p', {}, 'A group that does not exist is created. One that exists opens its files to them at once. Leave the '
        + 'field empty to ignore the provider’s group.'),
    ], [cancelButton(dialog), submit('Save')], async ({ source = Name, name }) => {
      await api.put(`providers/${Kind}/groups`, { Id, Name: source.trim(), Group: name || null });
      dialog.close();
      await reload();
      notify(name ? `The members of ${source} join ${name}.` : `${source} is ignored.`);
    }),
  );
}
