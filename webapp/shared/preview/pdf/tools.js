// The bar above a PDF: the number of the page, the search, and the buttons that rotate and print.

import { el } from '../../dom.js';
import { count } from '../../format.js';
import { VERBATIM, iconButton } from '../../forms.js';
import { rich, t } from '../../language.js';
import { matchesOf } from './matches.js';
import { print } from './print.js';

/** @import { Pages } from './pages.js' */

const MAX_MATCHES = 1_000;

/**
 * Returns the bar. Until `signal` aborts, Ctrl+F and Ctrl+P go to it, because the browser sees only a few pages.
 * @param {Pages} pages
 * @param {boolean} mayPrint
 * @param {AbortSignal} signal
 */
export function tools(pages, mayPrint, signal) {
  const number = pageField(pages);
  const search = searchField(pages, signal);
  const status = el('small', { role: 'status' });
  const rotate = () => {
    pages.turn();
    number.go();
  };
  const printButton = iconButton('print', t('Print'), t('document'), async () => {
    if (!printButton.ariaBusy) {
      printButton.ariaBusy = 'true';
      status.textContent = await print(pages, (page) => {
        status.textContent = t('Preparing page {number} of {count} for printing…', {
          number: page,
          count: pages.count,
        });
      }).then(() => '', ({ message }) => message);
      printButton.ariaBusy = null;
    }
  });
  const bar = el('div', { class: 'pdf-tools' }, number.element, search.element,
    el('span', {}, iconButton('rotate', t('Rotate'), t('pages'), rotate), mayPrint && printButton), status);
  addEventListener('keydown', (event) => {
    const act = { f: search.focus, p: mayPrint && (() => printButton.click()) }[event.key?.toLowerCase()];
    const isOnTop = ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document).contains(bar);
    if ((event.ctrlKey || event.metaKey) && act && isOnTop) {
      event.preventDefault();
      act();
    }
  }, { signal });
  return bar;
}

/** @param {Pages} pages */
function pageField(pages) {
  const frame = pages.element.parentElement;
  let jumpedTo; // the last pages cannot be scrolled to the top, so the position does not tell which one was chosen
  const go = async () => {
    const number = Math.max(1, Math.min(pages.count, Number.parseInt(input.value, 10) || pages.current));
    await pages.goTo(number);
    input.value = String(number);
    jumpedTo = frame.scrollTop;
  };
  const input = el('input', {
    name: 'pdf-page',
    value: 1,
    inputmode: 'numeric',
    enterkeyhint: 'go',
    autocomplete: 'off',
    'aria-label': t('Page'),
    focus: ({ target }) => target.select(),
    change: go,
  });
  let width = 0;
  frame.addEventListener('scroll', () => {
    if (frame.scrollTop !== jumpedTo && frame.offsetWidth === width) { // a new width scrolls too
      jumpedTo = null;
      input.value = String(pages.current);
    }
  });
  new ResizeObserver(() => {
    if (width > 0 && frame.offsetWidth > 0 && frame.offsetWidth !== width) {
      go(); // a phone was turned, and the pages have other heights
    }
    width = frame.offsetWidth;
  }).observe(frame);
  return {
    element: el('span', { class: 'pdf-page' }, rich('{number} of {count}', { number: input, count: pages.count })),
    go,
  };
}

/** @param {Pages} pages */
function searchField(pages, signal) {
  const texts = [];
  let running = new AbortController();
  let matches = [];
  let index = -1;
  let isSearching = false;
  const showCount = () => {
    const total = `${count(matches.length)}${matches.length === MAX_MATCHES ? '+' : ''}`;
    const found = index >= 0 && t('{number} of {count}', { number: index + 1, count: total });
    result.textContent = input.value.trim()
      && (isSearching ? `${found || t('Searching')} …` : found || t('Not found'));
    steps.forEach((step) => Object.assign(step, { disabled: index < 0 }));
  };
  const show = (wanted) => {
    if (matches.length > 0) {
      index = (wanted + matches.length) % matches.length;
      pages.reveal(matches[index]);
    }
    showCount();
  };
  const search = async () => {
    running.abort();
    running = new AbortController();
    const own = AbortSignal.any([running.signal, signal]);
    const start = pages.current;
    [matches, index, isSearching] = [[], -1, true];
    pages.clearHighlights();
    showCount();
    for await (const match of matchesOf(pages, input.value, texts, own)) {
      if (own.aborted || matches.length === MAX_MATCHES) {
        break;
      }
      matches.push(match);
      pages.highlight(match);
      if (index < 0 && match.number >= start) {
        show(matches.length - 1);
      }
      showCount();
    }
    if (!own.aborted) {
      isSearching = false;
      (index < 0 ? show : showCount)(0);
    }
  };
  const keydown = (event) => {
    if (event.key === 'Enter' && !event.isComposing) {
      show(index + (event.shiftKey ? -1 : 1));
    } else if (event.key === 'Escape' && input.value) {
      event.preventDefault(); // the viewer stays open
      input.value = '';
      search();
    }
  };
  const input = el('input', {
    type: 'search',
    name: 'pdf-search',
    placeholder: t('Find in document'),
    'aria-label': t('Find in document'),
    ...VERBATIM,
    input: () => search().catch(() => Object.assign(result, { textContent: t('Search failed') })),
    keydown,
  });
  const result = el('output');
  const steps = [
    iconButton('left', t('Previous'), t('match'), () => show(index - 1)),
    iconButton('right', t('Next'), t('match'), () => show(index + 1)),
  ];
  const focus = () => {
    input.focus();
    input.select();
  };
  showCount();
  return { element: el('span', { class: 'pdf-search' }, input, result, steps), focus };
}
