// An actor is a person, device, key, browser or link whose changes can be undone: {Id, Kind, Name, Account}.

import { browserName } from '../devices.js';
import { displayName } from '../display-names.js';
import { drive, send } from '../http.js';
import { t } from '../language.js';

/** @type {Record<string, import('../icons.js').IconName>} */
const ICONS = { person: 'people', device: 'screen', key: 'key', browser: 'screen', link: 'link' };
const GONE = 404;

/** Resolves with the actor, its chart and its Spaces. With `day`, the chart has the minutes of that day. */
export const loadActor = (id, day = null) =>
  send('GET', drive(`actors/${encodeURIComponent(id)}${day ? `?day=${day}` : ''}`));

export const actorIcon = ({ Kind }) => ICONS[Kind] ?? 'clock';

/** Returns a label for an actor, such as “Office laptop” or Firefox on Linux. */
export function actorName({ Kind, Name }) {
  return {
    person: displayName(Name),
    browser: Name !== null && browserName(Name),
    link: Name ? t('Link to “{name}”', { name: Name.replace(/\/$/, '') }) : t('A link'),
    ended: t('A device, key or link that has ended'),
  }[Kind] ?? t('“{name}”', { name: Name });
}

/** Whether the actor has access that its owner or an administrator can end. */
export const isConnected = ({ Kind }) => ['device', 'key', 'browser'].includes(Kind);

/** Resolves with a function that ends the actor's access; null if this session may not, or is itself the actor. */
export async function disconnecter({ Id, Kind, Account }, session) {
  const remove = (url) => () =>
    send('DELETE', url).catch((failure) => failure.status === GONE || Promise.reject(failure));
  if (Account !== null && Account === session.Account) {
    const route = drive(Kind === 'browser' ? 'account/sessions' : 'account/credentials');
    const isCurrent = Kind === 'browser' && (await send('GET', route)).some((one) => one.Id === Id && one.IsCurrent);
    return isCurrent ? null : remove(`${route}/${Id}`);
  }
  return session.IsAdministrator
    ? remove(drive(Account === null ? `../admin/tokens/${Id}` : `../admin/accounts/${Account}/clients/${Id}`))
    : null;
}
