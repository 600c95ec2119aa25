// Restricts a folder of a group to some of its members, and opens it to the whole group again.

import { el } from '../shared/dom.js';
import { button, form, openDialog, option, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { ROLES } from '../shared/roles.js';
import { isFolder } from '../shared/shares.js';
import { toast } from '../shared/toast.js';
import { sentence } from '../shared/format.js';
import { account, isManager, mayRewind, titleOf } from './account.js';
import { fileUrl } from './api.js';
import { announceChange } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';

const spaceOf = ({ Space }) => account.spaces.find(({ Name }) => Name === Space);

/** The top folder of the group that the mount of a restricted folder leads to. */
const topOf = ({ mount }) => ({ Space: mount.Target?.split('/')[0], Path: '' });

export const mayRestrict = (item) =>
  isFolder(item) && item.Path !== '' && mayRewind(item) && spaceOf(item).IsGroup && !isEncrypted(item);

/** Whether the item is the mount of a restricted folder that the account manages. */
export const managesRestricted = (item) => item.mount.Kind === 'restricted' && isManager(topOf(item));

export const showMembers = (item) => location.assign(`../account/#groups/${topOf(item).Space}`);

export async function restrict(folder) {
  try {
    askWhoKeeps(folder, await send('GET', drive(`groups/${folder.Space}/members`)));
  } catch (failure) {
    toast(sentence(failure.message), { stays: true });
  }
}

function askWhoKeeps(folder, members) {
  const dialog = openDialog(`Restrict access to “${titleOf(folder)}”`);
  const choices = members.toSorted((one, other) => one.DisplayName.localeCompare(other.DisplayName))
    .map(({ Name, DisplayName, Role }) => {
      const isFixed = Role === 'manager';
      return option(DisplayName, { type: 'checkbox', value: Name, checked: isFixed, disabled: isFixed },
        isFixed ? 'Managers always keep it' : ROLES[Role][0]);
    });
  dialog.show(
    form([
      el('fieldset', {}, el('legend', {}, 'Who keeps it?'), choices),
      el('p', {}, 'The other members see only its name. Its versions, trash and activity go with it.'),
      el('p', {}, 'Links and shares in it go on if their owner keeps it. All others end, ',
        'and those of a folder above no longer include it.'),
      spaceOf(folder).Quota !== null && el('p', {}, 'It gets a quota of its own, with half of the group’s free room.'),
    ], [button('Cancel', dialog.close, 'quiet'), submit('Restrict')], async () => {
      const Members = choices.filter(({ control }) => control.checked).map(({ control }) => control.value);
      await send('POST', fileUrl(folder, { restrict: true }), { Members });
      dialog.close();
      announceChange(folder);
    }),
  );
}

export function unrestrict(item) {
  const dialog = openDialog(`Open “${item.Name}” to the whole group?`);
  dialog.show(
    form([
      el('p', {}, `All members of ${titleOf({ ...item, Path: '' })} get its files, versions, trash and activity. `,
        'Links and shares of a folder above include it again.'),
      el('p', {}, 'People who are not in that group lose it, and their links end.'),
    ], [button('Cancel', dialog.close, 'quiet'), submit('Open to the group')], async () => {
      await send('POST', fileUrl(topOf(item), { unrestrict: true }));
      dialog.close();
      announceChange(item);
    }),
  );
}
