// The switch for search in contents, and the state of its index.

import { bytes, count } from '../../../shared/format.js';
import { form, option, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, facts, intro } from '../../dom.js';

const REFRESH_MS = 5_000;

export const search = {
  title: 'Search',
  help: 'docs/use/search.html',
  async show(view, { attempt, notify, reload }) {
    const policy = await api.get('policy');
    const index = el('div');
    const refresh = async () => index.replaceChildren(figures(await api.get('search'), policy.SearchInContents));
    await refresh();
    const choice = form([
      option('Search in the contents of files', {
        type: 'checkbox',
        name: 'contents',
        checked: policy.SearchInContents,
      }, 'Text, PDF, Word, Excel, PowerPoint and OpenDocument files. People find only what they may read.'),
      el('p', {}, el('b', {}, 'The index holds the words of private files in plain text.'),
        ' Anyone who can read the database or its disk can read them.'),
      el('p', { class: 'hint' }, 'Each person and group can opt out on the account page, under Storage. Encrypted '
        + 'files are never indexed. Turning this off deletes the index.'),
    ], [submit('Save')], async (values) => {
      await api.put('policy', { SearchInContents: 'contents' in values });
      await reload();
      notify(`Search in contents is ${'contents' in values ? 'on' : 'off'}.`);
    });
    view.replaceChildren(intro('People can always search for names. You decide whether they also find words in files'),
      el('section', { class: 'card rules' }, choice), card('Index', index));
    const timer = setInterval(() => attempt(refresh), REFRESH_MS);
    return () => clearInterval(timer);
  },
};

function figures({ HasTrigramIndex, Indexed, Waiting, Failed, Bytes, FullSpaces }, isOn) {
  const unlessZero = (number) => (number > 0 ? count(number) : null);
  return facts([
    ['Names', HasTrigramIndex ? 'Indexed' : 'Searched more slowly, because PostgreSQL lacks the extension pg_trgm'],
    ['Files indexed', isOn ? count(Indexed) : unlessZero(Indexed)],
    ['Files waiting', unlessZero(Waiting)],
    ['Files without readable text', unlessZero(Failed)],
    ['Size', Indexed > 0 ? bytes(Bytes) : null],
    ['Index full; a higher storage limit helps', FullSpaces.join(', ') || null],
  ]);
}
