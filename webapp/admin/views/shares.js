// The shares of all people.

import { placeOf } from '../../shared/display-names.js';
import { button } from '../../shared/forms.js';
import { actionsOf, badgeOf, nameOf, subjectOf, termsOf, tileOf } from '../../shared/shares.js';
import { takeOverButton } from '../../shared/hand-over.js';
import { encodePath } from '../../shared/http.js';
import { undoLinkButton } from '../../shared/rewind/offers.js';
import * as api from '../api.js';
import { card, el, head, table } from '../dom.js';
import { count, date } from '../format.js';

const isStopped = ({ State }) => State === 'stopped';

export const shares = {
  title: 'Shares',
  help: 'docs/administer/take-down.html#delete-a-link',
  icon: 'link',
  async show(view, { attempt, notify, reload }) {
    let all = [];
    let next = null;
    const label = 'Search by file, folder, person or state';
    const search = el('input', {
      class: 'input',
      type: 'search',
      placeholder: label,
      'aria-label': label,
      input: () => draw(),
    });
    const box = el('div');
    const load = async () => {
      const page = await api.get(next ? `shares?after=${next}` : 'shares');
      all = [...new Map([...all, ...page.Entries].map((share) => [share.Id, share])).values()]
        .sort((one, other) => new Date(other.CreatedAt).getTime() - new Date(one.CreatedAt).getTime());
      next = page.Next;
      draw();
    };
    const onDeleted = (share) => () => {
      all = all.filter(({ Id }) => Id !== share.Id);
      draw();
      notify(`The share of “${nameOf(share)}” is deleted.`);
    };
    const draw = () => {
      const text = search.value.trim().toLowerCase();
      const matches = (share) =>
        [placeOf(share), subjectOf(share), share.CreatedBy, badgeOf(share).textContent].join(' ')
          .toLowerCase().includes(text);
      search.hidden = all.length === 0;
      const stopped = all.filter(isStopped).filter(matches);
      box.replaceChildren(
        stopped.length < 2
          ? ''
          : el('div', { class: 'aside stopped' }, el('p', {}, `${count(stopped.length)} links have stopped.`),
            takeOverButton(stopped, 'stopped links', reload)),
        table('Shares', [
          { title: 'Name', cell: nameCell },
          {
            title: 'Shared with',
            cell: (share) => [subjectOf(share), ' ', badgeOf(share), el('p', { class: 'hint' }, termsOf(share))],
          },
          { title: 'By', cell: (share) => share.CreatedBy },
          { title: 'Created', kind: 'nowrap', cell: (share) => date(share.CreatedAt) },
          {
            title: 'Actions',
            spoken: true,
            kind: 'actions',
            cell: (share) => [
              isStopped(share) && takeOverButton([share], nameOf(share), reload),
              undoLinkButton(share, nameOf(share)),
              ...actionsOf(share, onDeleted(share)),
            ],
          },
        ], all.filter(matches), all.length > 0
          ? 'No share matches.'
          : 'Nothing is shared. When people share a file or folder, it appears here.'),
        next === null
          ? ''
          : el('div', { class: 'aside' },
            el('p', {}, `The list and the search cover ${count(all.length)} shares so far.`),
            button('Load more', () => attempt(load))),
      );
    };
    await load();
    view.replaceChildren(head('Shares', 'Links and other shares of all people. Ended ones are deleted after 30 days'),
      card('', search, box));
  },
};

function nameCell(share) {
  const place = `${share.Space}/${share.Path}`;
  const href = share.IsInTrash ? null : `#files/${encodePath(place.replace(/[^/]*$/, ''))}`;
  return el('div', { class: 'named' }, tileOf(share),
    el('div', {}, el('a', { href }, nameOf(share)),
      share.Path !== '' && el('p', { class: 'hint' }, `in ${placeOf(share).replace(/\/[^/]+\/?$/, '')}`)));
}
