// Groups, shares and restricted folders among the files. The item of a mount has the Space and Path of its place, at
// which the server has nothing, and the `mount` that says where it leads.

import { drive, encodePath, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { folderHash, parsePlace } from './address.js';

const NOTES = {
  declined: t('Removed from your files'),
  ended: t('No longer shared with you'),
  restricted: t('Restricted'),
};

/** Resolves with an item for each mount of the account and of its groups. */
export async function loadMounts() {
  const mounts = [];
  for (let after = '0'; after !== null;) {
    const page = await send('GET', drive(`mounts?after=${after}`));
    mounts.push(...page.Mounts);
    after = page.Next;
  }
  return mounts.map((mount) => {
    const { Space, Path } = parsePlace(mount.Folder);
    const key = mount.Target?.endsWith('/') === false ? mount.Name : `${mount.Name}/`;
    return {
      key,
      Space,
      Path: Path + key,
      Name: mount.Name,
      Size: mount.Size ?? undefined,
      ModifiedAt: mount.ModifiedAt,
      MediaType: '',
      mount,
    };
  });
}

export const isDeclined = ({ mount }) => mount.State === 'declined';

/** The address that opens a mount; false if there is none. A shared file opens among the shares. */
export function mountHash({ mount: { Target, State } }) {
  if (Target?.endsWith('/')) {
    return folderHash(parsePlace(Target));
  }
  return State === 'shown' && `#received?open=${encodePath(Target)}`;
}

/** Says why the account has the item, or why it cannot be opened. */
export const mountNote = ({ mount: { State, Kind, Owner } }) =>
  NOTES[State] ?? { group: t('Group'), restricted: t('Restricted'), share: t('From {name}', { name: Owner }) }[Kind];

export const mountPeople = ({ mount }) => (mount.Kind === 'share' && mount.State === 'shown' ? [mount.Owner] : []);

export const mountIcon = ({ mount }) => (mount.Kind === 'restricted' || mount.Target === null ? 'lock' : 'people');

/** Shows a mount at `place`, which is {Folder, Name}. Without it, takes back one that was declined. */
export const placeMount = (item, place = {}) => send('PUT', drive(`mounts/${item.mount.Id}`), place);

export const declineMount = ({ mount }) => send('DELETE', drive(`mounts/${mount.Id}`));
