// Searches the documentation. It reads all pages, which have under a megabyte of text.

import { el } from './dom.js';

const DOCS = new URL('../docs/', import.meta.url).href;
const INDEX = `${DOCS}index.html`;
const PAGES_AT_ONCE = 4; // a node lets only a few requests of one address wait
const MAX_RESULTS = 30;
const PASSAGE_CHARACTERS = 240; // two or three lines
const CHARACTERS_BEFORE_MATCH = 80;
const FILLER = /^(an?|and|are|can|do|does|for|how|i|in|is|it|my|of|on|the|to|what|where|why|with)$/;
const ENDING = /(?<=\p{L}{4})(ing|ies|ed|es|e|s|y)$/u;
// What a word adds to a section's score. Its passages add less than 1.
const IN_HEADING = 4;
const IN_TITLE = 2;
// People who search want a task more often than a table, so other pages count less than the guides.
const GUIDE = /\/docs\/(start|use|administer|operate)\//;
const OTHER_PAGE = 0.5;

/** Returns the beginnings of the words to find. "Sharing" gives "shar", which also finds "share". */
function stemsOf(query) {
  const words = query.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const telling = words.filter((word) => !FILLER.test(word));
  return (telling.length ? telling : words).map((word) => word.replace(ENDING, ''));
}

/** Matches a whole word that begins with one of the stems. */
const pattern = (stems) => new RegExp(`(?<![\\p{L}\\p{N}])((?:${stems.join('|')})[\\p{L}\\p{N}]*)`, 'iu');

/** Splits a page at its headings. A passage is a paragraph, an item, a row of a table or a block of code. */
function sectionsOf(url, page) {
  const sections = [];
  for (const block of page.querySelectorAll('main :is(h1, h2, h3, h4, p, li, pre, tbody tr)')) {
    const text = block.cells ? [...block.cells].map((cell) => cell.textContent).join(' · ') : block.textContent;
    if (block instanceof HTMLHeadingElement) {
      sections.push({ url: `${url}#${block.id}`, title: sections[0]?.title ?? text, heading: text, passages: [] });
    } else {
      sections.at(-1).passages.push(text.trim().replace(/\s+/g, ' '));
    }
  }
  return sections;
}

async function readPage(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
  return { url, page: new DOMParser().parseFromString(await response.text(), 'text/html') };
}

/** Reads all pages that links lead to from the index, in its order. The index itself only repeats their titles. */
async function readSections() {
  const urls = new Set([INDEX]);
  const pages = [];
  while (pages.length < urls.size) {
    const next = [...urls].slice(pages.length, pages.length + PAGES_AT_ONCE);
    for (const { url, page } of await Promise.all(next.map(readPage))) {
      pages.push(sectionsOf(url, page));
      [...page.querySelectorAll('main a[href^="."]')].map((link) => new URL(link.getAttribute('href'), url).href)
        .filter((link) => link.startsWith(DOCS)).forEach((link) => urls.add(link.split('#')[0]));
    }
  }
  return pages.slice(1).flat();
}

/** Returns the sections that have all stems, the best first, each with the passage that has most of them. */
function find(sections, stems) {
  const words = stems.map((stem) => pattern([stem]));
  const share = (passage) => words.filter((word) => word.test(passage)).length / words.length;
  return sections.flatMap((section) => {
    const scores = words.map((word) =>
      IN_HEADING * word.test(section.heading) + IN_TITLE * word.test(section.title)
      + 1 - 1 / (1 + section.passages.filter((passage) => word.test(passage)).length)
    );
    const passage = section.passages.reduce((best, one) => (share(one) > share(best) ? one : best),
      section.passages[0] ?? '');
    const score = scores.reduce((sum, one) => sum + one, words.length * share(passage))
      * (GUIDE.test(section.url) ? 1 : OTHER_PAGE);
    return words.length && !scores.includes(0) ? [{ ...section, passage, score }] : [];
  }).sort((one, other) => other.score - one.score);
}

/** Shows a result. A long passage is cut between words, around the first match. */
function result({ url, title, heading, passage }, words) {
  const wanted = Math.min(passage.search(words) - CHARACTERS_BEFORE_MATCH, passage.length - PASSAGE_CHARACTERS);
  const start = passage.lastIndexOf(' ', wanted) + 1;
  const end = passage.indexOf(' ', start + PASSAGE_CHARACTERS);
  const excerpt = (start ? '… ' : '') + (end < 0 ? passage.slice(start) : `${passage.slice(start, end)} …`);
  return el('li', {}, el('a', { href: url }, heading === title ? title : `${title} › ${heading}`),
    el('p', {}, excerpt.split(words).map((part, index) => (index % 2 ? el('mark', {}, part) : part))));
}

function summary(count, query) {
  if (!count) return `Nothing was found for “${query}”. Try fewer or other words.`;
  const best = count > MAX_RESULTS ? `The best ${MAX_RESULTS} of ` : '';
  return `${best}${count} ${count === 1 ? 'result' : 'results'} for “${query}”`;
}

/** Replaces the content of `main` with the results for what a person has typed. */
export async function showResults(main, query) {
  const status = el('p', { role: 'status' }, 'Searching…');
  document.title = `${query} · Search · API Drive`;
  main.replaceChildren(el('h1', {}, 'Search'), status);
  try {
    const stems = stemsOf(query);
    const hits = find(await readSections(), stems);
    status.textContent = summary(hits.length, query);
    main.append(el('ol', { class: 'results' }, hits.slice(0, MAX_RESULTS).map((hit) => result(hit, pattern(stems)))));
  } catch {
    status.textContent = 'The pages could not be loaded. Try again.';
  }
}
