// Brings back a file or folder, and shows how far that is.

import { sentence } from '../../../shared/format.js';
import { VERBATIM, cancelButton, doneButton, errorLine, field, form, openDialog,
  submit } from '../../../shared/forms.js';
import { encodePath } from '../../../shared/http.js';
import { poll } from '../../../shared/poll.js';
import * as api from '../../api.js';
import { card, el, meter, table } from '../../dom.js';
import { bytes, plural } from '../../format.js';
import { morphChildren } from '../../morph.js';

const INTERVAL = 500; // ms

/** `folder` begins with its space, and is empty for a space itself. The `name` of a folder ends in a slash. */
export function bringBack(point, folder, name) {
  const dialog = openDialog(`Bring back “${name.replace('/', '')}”`);
  dialog.show(
    form([
      el('p', {}, 'Nothing is replaced. If the name is taken, the date of the backup is added to it.'),
      field('Into another folder (optional)', { name: 'into', placeholder: folder || name, ...VERBATIM },
        'Begin with the name of a person or group. Everyone who can open that folder can then read it.'),
    ], [cancelButton(dialog), submit('Bring back')], async ({ into }) => {
      const { Id } = await api.post(`restore-points/${point}/restores`, {
        Path: folder + name,
        Into: into || undefined,
      });
      follow(Id, dialog);
    }),
  );
}

function follow(id, dialog) {
  const status = el('div', { class: 'stack', role: 'status' }, el('p', {}, 'Starting…'));
  dialog.show(status, doneButton(dialog));
  const stop = poll(async () => {
    const restore = (await api.get('restore-points/restores')).Restores.find(({ Id }) => Id === id);
    morphChildren(status, [
      state(restore),
      el('p', { class: 'soft' }, restore.Destination),
      restore.IsRunning ? el('p', {}, 'It goes on if you close this, but not if you sign out.') : null,
    ]);
    if (!restore.IsRunning) {
      stop();
    }
  }, INTERVAL, (error) => error && status.replaceChildren(errorLine(error)));
  dialog.closed.then(stop);
}

export const restoresCard = (restores) => (restores.length === 0 ? null : card('Brought back', table('Brought back', [
  {
    title: 'Name',
    kind: 'name',
    cell: ({ Destination }) =>
      el('a', { href: `#files/${encodePath(Destination.replace(/[^/]*$/, ''))}` }, Destination),
  },
  { title: 'Restore point', kind: 'spread', cell: ({ Point }) => String(Point) },
  { title: 'State', cell: state },
], restores, '', ({ Id }) => Id)));

function state({ IsRunning, Bytes, TotalBytes, Files, Failure }) {
  return IsRunning
    ? meter(Bytes, TotalBytes, `${bytes(Bytes)} of ${bytes(TotalBytes)}`)
    : el('span', {}, `${plural(Files, 'file is', 'files are')} back. `,
      Failure && el('span', { class: 'bad' }, sentence(Failure)));
}
