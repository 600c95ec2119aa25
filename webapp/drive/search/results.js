// The view with the results of a search, in the server's order: the best match first.

import { withoutFinderFiles } from '../../shared/finder.js';
import { sentence } from '../../shared/format.js';
import { button } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { t } from '../../shared/language.js';
import { LOCATION, topFolders } from '../account.js';
import { rememberId } from '../api.js';
import { reloadView } from '../reload.js';
import { isEncrypted } from '../crypto/keyring.js';
import { parametersOf } from './choices.js';
import { currentQuery, hasFilters, queryHash } from './query.js';

const PAGE_SIZE = 50;
const REFUSALS = [400, 403, 404]; // of the words, the folder or the person in a query
let extended = null; // {hash, pageCount, loadedPages} of the last search in which the user asked for more

export async function search(accountLoaded) {
  const query = currentQuery() ?? { text: '' };
  if (query.folder) {
    await accountLoaded; // the name of an encrypted folder must not be sent
  }
  const view = {
    title: query.text ? t('Results for “{words}”', { words: query.text }) : t('noun|Search'),
    isOrdered: true,
    column: LOCATION,
  };
  try {
    return { ...view, ...results(query, await loadPages(query)) };
  } catch (failure) {
    if (!REFUSALS.includes(failure.status)) {
      throw failure;
    }
    return { ...view, items: [], empty: ['search', t('Nothing found'), sentence(failure.message)] };
  }
}

function results(query, pages) {
  const items = itemsOf(pages);
  const { Next, Contents } = pages.at(-1) ?? {};
  const isIndexing = Contents === 'indexing' && query.text !== '';
  const showMore = () => {
    extended = { hash: queryHash(query), pageCount: pages.length + 1, loadedPages: [...pages] };
    reloadView(items.at(-1)?.key);
  };
  return {
    items,
    showMore: Next ? showMore : null,
    about: [
      isIndexing && t('Some files are still being indexed, so words in them are not found yet.'),
      pages.some((page) => !page.IsComplete) && t('There may be more. Add words or filters to find them.'),
    ]
      .filter(Boolean).join(' ') || null,
    retry: isIndexing && button(t('Search again'), () => reloadView()),
    empty: pages.length > 0
      ? ['search', t('Nothing found'), advice(query, Contents)]
      : ['search', t('Search all files'), t('Type some words, or choose a filter.')],
  };
}

/** Reuses the loaded pages only once, to add the next. After any other change, it loads all of them again. */
async function loadPages(query) {
  const filters = parametersOf(query);
  if (!query.text && Object.keys(filters).length === 0) {
    return [];
  }
  const { pageCount = 1, loadedPages = [] } = extended?.hash === queryHash(query) ? extended : {};
  const pages = loadedPages.splice(0);
  do {
    const after = pages.at(-1)?.Next;
    const parameters = new URLSearchParams({ q: query.text, ...filters, limit: PAGE_SIZE, ...after && { after } });
    pages.push(await send('GET', drive(`search?${parameters}`)));
  } while (pages.length < pageCount && pages.at(-1).Next);
  return pages;
}

/** A file can be on two pages if others have changed between the requests. */
function itemsOf(pages) {
  const entries = withoutFinderFiles(pages.flatMap((page) => page.Entries));
  entries.forEach(rememberId);
  return Array.from(new Map(entries.map((entry) => [`${entry.Space}/${entry.Path}`, entry])),
    ([key, entry]) => ({ ...entry, key }));
}

function advice(query, contents) {
  return [
    hasFilters(query) ? t('Try fewer filters or other words.') : t('Try fewer or other words.'),
    contents === 'off' && t('This drive searches only names.'),
    topFolders().some(isEncrypted)
      ? t('The trash and encrypted files are not searched.')
      : t('The trash is not searched.'),
  ].filter(Boolean).join(' ');
}
