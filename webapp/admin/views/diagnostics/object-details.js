// The details of an object, and the locations of its chunks.

import * as api from '../../api.js';
import { button } from '../../../shared/forms.js';
import { confirmByTyping } from '../../confirm.js';
import { card, el, facts } from '../../dom.js';
import { at, bytes, count } from '../../format.js';
import { copies } from './object-copies.js';

const CONFIRM_CHARS = 8; // characters of a root that must be typed to delete or block its object

/** An element that shows the object with this root or hash; `close` is called when it has been deleted or blocked. */
export async function objectDetails(id, { attempt, notify, close, isShown }) {
  const object = await api.get(`objects/${id}`);
  const name = object.FileName ?? object.Root;
  const address = `../api/drive/object/${object.Root}`;
  const act = async (question, action, message) => {
    if (await confirmByTyping({ ...question, word: object.Root.slice(0, CONFIRM_CHARS) })) {
      await attempt(async () => {
        await action();
        close();
        notify(message);
      });
    }
  };
  const drop = () =>
    act({
      title: 'Delete all uploads of these bytes?',
      button: 'Delete',
      text: `All reachable servers will delete ${name}. Files with the same bytes stay: delete them under “Files”.`,
    }, () => api.remove(`objects/${object.Root}`), `${name} is deleted. Files with the same bytes stay.`);
  const block = () =>
    act({
      title: 'Block these bytes?',
      button: 'Block',
      text: `${name} and all files with the same bytes can no longer be opened or stored. `
        + 'If you unblock its root under Diagnostics › Chunks within a day, nothing is lost.',
    }, () => api.put(`blocks/${object.Root}`), `${name} is blocked.`);
  return el('div', {},
    card(object.FileName ?? 'Contents of a file',
      facts([
        ['Size', `${bytes(object.Size)}${object.Size < 1000 ? '' : ` (${count(object.Size)} bytes)`}`],
        ['Type', object.MediaType],
        ['Kept', retention(object)],
        ...[['Id (root)', object.Root], ['SHA-1', object.Sha1], ['SHA-256', object.Sha256], ['SHA-512', object.Sha512]]
          .filter(([, value]) => value).map(([term, value]) => [term, el('span', { class: 'mono' }, value)]),
      ]),
      el('p', { class: 'hint' }, '“Delete” removes the uploads; files in folders stay. '
        + '“Block” makes both unreadable.'),
      el('div', { class: 'row end' }, el('a', { class: 'button', href: `../view/#${object.Root}` }, 'Open'),
        el('a', { class: 'button', href: `${address}?download` }, 'Download'), button('Block', block, 'danger'),
        button('Delete', drop, 'danger'))), copies(object, attempt, isShown));
}

/** A server knows only the end dates of the uploads that it received. */
function retention({ Uploads, EndsAt }) {
  if (Uploads === 0) {
    return 'As long as a file, or an upload to another server, uses it';
  }
  return EndsAt ? `Until ${at(EndsAt)}, or longer if a file or another upload uses it` : 'Until deleted';
}
