// Gives links a new owner, so that they work at the same address when the old one may no longer share.

import { displayName, placeOf } from './display-names.js';
import { el } from './dom.js';
import { button, cancelButton, form, openDialog, submit } from './forms.js';
import { drive, send } from './http.js';
import { t } from './language.js';
import { allEntries, batches } from './paging.js';
import { creatorOf, grantOf } from './shares.js';
import { tickList } from './ticks.js';

const MAX_IDS = 1_000; // that the server takes in one request

/** Returns the links of a person that have not ended; without `space`, in all spaces that the caller manages. */
export const linksOf = (owner, space) => allEntries('shares/links', { owner, space });

/** Returns {element, ids}: a list of links to tick, and a function that returns the ids of the ticked ones. */
export function linkList(legend, links, isTicked = ({ IsLowRisk }) => IsLowRisk) {
  const { element, ticked } = tickList(legend,
    links.map((link) => ({
      id: link.Id,
      isTicked: isTicked(link),
      label: link.Path === '' ? t('All files of {name}', { name: displayName(link.Space) }) : placeOf(link),
      hints: [[grantOf(link), t('by {name}', { name: creatorOf(link) })].join(' · ')],
    })));
  element.firstChild.after(
    el('p', { class: 'soft' },
      t('A ticked link works at the same address, which its former owner still knows. The others do not work.')),
  );
  return { element, ids: () => ticked().map(({ id }) => id) };
}

/**
 * Asks which of `links` go to the person or group `to`, by default the caller. Then hands them over, and calls `act`.
 * Resolves, once the dialog is closed, with whether all that was done.
 * @param {{title: string, text: string, label: string, kind?: string, links: object[], to?: string,
 *   isTicked?: (link: object) => boolean}} question
 * @param {() => unknown} act
 */
export async function confirmHandOver({ title, text, label, kind, links, to, isTicked }, act) {
  const dialog = openDialog(title);
  const list = linkList(
    to ? t('Links that {name} takes over', { name: displayName(to) }) : t('Links that you take over'),
    links,
    isTicked,
  );
  let isDone = false;
  dialog.show(
    form([el('p', {}, text), list.element], [cancelButton(dialog), submit(label, kind)], async () => {
      for (const Ids of batches(list.ids(), MAX_IDS)) {
        await send('POST', drive('shares/hand-over'), { Ids, To: to });
      }
      await act();
      isDone = true;
      dialog.close();
    }),
  );
  await dialog.closed;
  return isDone;
}

/** A button that offers to take stopped links over. `subject` tells screen readers which. */
export const takeOverButton = (links, subject, onTaken) =>
  button(t('Take over'), () =>
    confirmHandOver({
      title: t('Take over stopped links'),
      text: t('A link stops when its owner may no longer share its files.'),
      label: t('Take over'),
      links,
      isTicked: () => links.length === 1,
    }, onTaken), '', subject);
