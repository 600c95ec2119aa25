// The chunks of this node, paged by id.

import * as api from '../../api.js';
import { button, iconButton } from '../../../shared/forms.js';
import { openMenu } from '../../../shared/menu.js';
import { confirmByTyping } from '../../confirm.js';
import { card, el, intro, pager, pill, table } from '../../dom.js';
import { ago, at, bytes, date } from '../../format.js';

const ROWS = 50;
const CONFIRM_CHARS = 8; // characters of an id that must be typed to block it

export const chunks = {
  title: 'Chunks',
  async show(view, { attempt, notify }) {
    const search = el('input', {
      type: 'search',
      placeholder: 'the beginning of an id',
      spellcheck: 'false',
      autocomplete: 'off',
    });
    const box = card('');
    const blocked = card('Blocked chunks');
    let pages = [''];
    const turn = (to) => {
      pages = to;
      return attempt(load);
    };
    const load = async () => {
      const found = await api.get(`chunks?limit=${ROWS}&id=${encodeURIComponent(search.value)}&after=${pages.at(-1)}`);
      box.replaceChildren(
        table('Chunks', [
          {
            title: 'Id',
            kind: 'mono nowrap',
            cell: (row) =>
              el('a', { href: `../api/drive/chunk/${row.Id}`, download: row.Id, title: `SHA-256 ${row.Sha256}` },
                row.Id),
          },
          { title: 'Size', kind: 'number', cell: (row) => bytes(row.Size) },
          { title: 'Kept', kind: 'nowrap', cell: retention },
          {
            title: 'Stored',
            kind: 'nowrap',
            cell: (row) => el('span', { title: at(row.StoredAt) }, ago(row.StoredAt)),
          },
          { title: 'Last checked', kind: 'nowrap', cell: lastCheck },
          {
            title: 'Actions',
            spoken: true,
            kind: 'actions',
            cell: (row) =>
              iconButton('more', 'Actions', row.Id, ({ currentTarget }) => openMenu(currentTarget, row.Id, [
                row.Pinned ? [] : [{ label: 'Renew', icon: 'clock', run: () => renew(row) }],
                [
                  row.Blocked
                    ? { label: 'Unblock', icon: 'unlock', run: () => unblock(row.Id) }
                    : { label: 'Block', icon: 'lock', run: () => block(row.Id) },
                ],
              ])),
          },
        ], found.Chunks, search.value ? 'No chunk id starts with this text.' : 'This server has no chunks yet.'),
        pager(pages, found.Next, turn),
      );
    };
    const renew = (row) => attempt(async () => {
      const renewed = await api.post(`chunks/${row.Id}/renew`);
      await load();
      notify(`${row.Id} is kept until ${at(renewed.ExpiresAt)}.`);
    });
    const block = async (id) => {
      if (
        await confirmByTyping({
          title: 'Block this chunk?',
          button: 'Block',
          word: id.slice(0, CONFIRM_CHARS),
          text: `No server will store or serve ${id} any more, and files that contain it cannot be read. `
            + 'Its bytes are deleted tomorrow; until then you can unblock it without loss.',
        })
      ) {
        await change(() => api.put(`blocks/${id}`), `${id} is blocked.`);
      }
    };
    const unblock = (id) => change(() => api.remove(`blocks/${id}`), `${id} is unblocked.`);
    const unblockButton = (id) =>
      el('button', { class: 'button small', type: 'button', 'aria-label': `Unblock ${id}`, click: () => unblock(id) },
        'Unblock');
    const change = (action, message) => attempt(async () => {
      await action();
      await Promise.all([load(), loadBlocked()]);
      notify(message);
    });
    const loadBlocked = async (after = '') => {
      const found = await api.get(`blocks?limit=${ROWS}&after=${after}`);
      const id = el('input', {
        type: 'text',
        required: true,
        placeholder: 'the whole id',
        spellcheck: 'false',
        autocomplete: 'off',
      });
      blocked.replaceChildren(el('h2', {}, 'Blocked chunks'),
        el('form', {
          class: 'row',
          submit: (event) => {
            event.preventDefault();
            block(id.value.trim());
          },
        }, el('label', { class: 'labelled' }, 'Block a chunk, or an object by its root', id),
          el('button', { class: 'button danger', type: 'submit' }, 'Block')),
        table('Blocked chunks', [
          { title: 'Id', kind: 'mono nowrap', cell: (row) => row.Id },
          { title: 'Blocked', kind: 'nowrap', cell: (row) => el('span', { title: at(row.Since) }, ago(row.Since)) },
          { title: 'Bytes', kind: 'nowrap', cell: (row) => (row.HasBytes ? 'deleted after a day' : 'deleted') },
          { title: 'Actions', spoken: true, kind: 'nowrap', cell: (row) => unblockButton(row.Id) },
        ], found.Blocks, 'No chunk is blocked.'),
        found.Next === null
          ? ''
          : el('div', { class: 'row end' }, button('Next', () => attempt(() => loadBlocked(found.Next)))));
    };
    view.replaceChildren(intro('The chunks on this server, sorted by id.'),
      card('', el('form', {
        class: 'row',
        role: 'search',
        submit: (event) => {
          event.preventDefault();
          turn(['']);
        },
      }, el('label', { class: 'labelled' }, 'Search by id', search),
        el('button', { class: 'button primary', type: 'submit' }, 'Search'))), box, blocked);
    await Promise.all([load(), loadBlocked()]);
  },
};

/** An object keeps its chunks until it is deleted; other chunks are kept for some time after each retrieval. */
function retention(row) {
  if (row.Pinned) {
    return el('span', { title: 'An object contains this chunk.' }, 'until deleted');
  }
  if (!row.LeasedUntil) {
    return el('span', { title: 'Its lease has ended, and the server deletes it within a day.' }, 'expired');
  }
  return el('span', { title: `Until ${at(row.LeasedUntil)}; each retrieval extends this time.` },
    `until ${date(row.LeasedUntil)}`);
}

function lastCheck(row) {
  if (row.Blocked) {
    return pill('blocked', 'bad');
  }
  if (row.DamagedAt) {
    return el('span', { class: 'pill bad', title: at(row.DamagedAt) }, 'damaged');
  }
  return el('span', { title: at(row.CheckedAt ?? row.StoredAt) }, row.CheckedAt ? ago(row.CheckedAt) : 'when stored');
}
