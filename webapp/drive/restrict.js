// Restricts a folder of a group to some of its members, and opens it to the whole group again.

import { displayName } from '../shared/display-names.js';
import { el } from '../shared/dom.js';
import { compareNames } from '../shared/format.js';
import { cancelButton, form, iconButton, openDialog, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { peoplePicker } from '../shared/people-picker.js';
import { ROLES } from '../shared/roles.js';
import { isFolder } from '../shared/shares.js';
import { toastFailure } from '../shared/toast.js';
import { account, isManager, mayRewind, titleOf } from './account.js';
import { fileUrl } from './api.js';
import { announceChange } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';

const spaceOf = ({ Space }) => account.spaces.find(({ Name }) => Name === Space);

/** The top folder of the group that the mount of a restricted folder leads to. */
export const topOf = ({ mount }) => ({ Space: mount.Target?.split('/')[0], Path: '' });

export const mayRestrict = (item) =>
  isFolder(item) && item.Path !== '' && mayRewind(item) && spaceOf(item).IsGroup && !isEncrypted(item);

/** Whether the item is the mount of a restricted folder that the account manages. */
export const managesRestricted = (item) => item.mount.Kind === 'restricted' && isManager(topOf(item));

/** The dialog of a group's members is loaded when it is first needed. */
export async function showMembers(name) {
  const { openMembers } = await import('../shared/members.js');
  await openMembers({ Name: name, DisplayName: displayName(name) });
  announceChange({ Space: name, Path: '' });
}

export async function restrict(folder) {
  try {
    const [members, { memberRow }] = await Promise.all([
      send('GET', drive(`groups/${folder.Space}/members`)),
      import('../shared/members.js'),
    ]);
    askWhoKeeps(folder, members.toSorted((one, other) => compareNames(one.DisplayName, other.DisplayName)), memberRow);
  } catch (failure) {
    toastFailure(failure);
  }
}

function askWhoKeeps(folder, members, memberRow) {
  const dialog = openDialog(t('Restrict access to “{name}”', { name: titleOf(folder) }));
  const keepers = new Set(members.filter(({ Role }) => Role === 'manager'));
  const list = el('ul', { class: 'members', 'aria-label': t('Members'), 'aria-live': 'polite' });
  const add = (member) => {
    keepers.add(member);
    picker.clear();
    draw();
  };
  const remove = (member) => {
    keepers.delete(member);
    picker.input.focus();
    draw();
  };
  const draw = () =>
    list.replaceChildren(...Array.from(keepers, (member) => (member.Role === 'manager'
      ? memberRow(member, t('Managers always keep it'))
      : memberRow(member, ROLES[member.Role][0],
        iconButton('remove', t('Remove'), member.DisplayName, () => remove(member))))));
  const picker = peoplePicker(t('Who keeps it?'), { name: 'person' }, {
    among: members,
    accepts: (member) => !keepers.has(member),
    onPick: add,
  });
  draw();
  dialog.show(
    form([
      picker.element,
      list,
      el('p', {}, t('The other members see only its name. Its versions, trash and activity go with it.')),
      el('p', {}, t('Links and shares in it go on if their owner keeps it. All others end, '
        + 'and those of a folder above no longer include it.')),
      spaceOf(folder).Quota !== null
      && el('p', {}, t('It gets a storage limit of its own, with half of the group’s free room.')),
    ], [cancelButton(dialog), submit(t('Restrict'))], async () => {
      if (picker.value()) {
        add(await picker.chosen()); // Enter after a typed name adds that member, and restricts nothing yet
        return;
      }
      await send('POST', fileUrl(folder, { restrict: true }), { Members: Array.from(keepers, ({ Name }) => Name) });
      dialog.close();
      announceChange(folder);
    }),
  );
}

export function unrestrict(item) {
  const dialog = openDialog(t('Open “{name}” to the whole group?', { name: item.Name }));
  dialog.show(
    form([
      el('p', {}, t('All members of {group} get its files, versions, trash and activity. '
        + 'Links and shares of a folder above include it again.', { group: titleOf({ ...item, Path: '' }) })),
      el('p', {}, t('People who are not in that group lose it, and their links end.')),
    ], [cancelButton(dialog), submit(t('Open to the group'))], async () => {
      await send('POST', fileUrl(topOf(item), { unrestrict: true }));
      dialog.close();
      announceChange(item);
    }),
  );
}
