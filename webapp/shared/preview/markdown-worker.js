// Parses Markdown with Marked, and answers with a list of nodes, or with null if it exceeds a limit. A node is a text,
// which may have entities, or {tag, attributes, children}. All tags and names of attributes come from this file.

import { t } from '../language.js';
import { lexer } from '../../lib/marked.js';

const MAX_NODES = 50_000;
const MAX_DEPTH = 40; // a much deeper tree crashes a browser
const MAX_ADDRESS_LENGTH = 2_000; // each short reference repeats its address
const LOWEST_HEADING = 6;
let nodeCount = 0;
let depth = 0;

const literal = (text) => text.replaceAll('&', '&amp;');
const container = (tag) => ({ tokens }) => element(tag, convert(tokens));
const row = (tag, cells) =>
  element('tr', cells.map(({ tokens, align }) => element(tag, convert(tokens), { 'data-align': align })));

/** Tokens of other types, such as blank lines, show nothing. */
const CONVERTERS = {
  paragraph: container('p'),
  blockquote: container('blockquote'),
  list_item: ({ tokens, task }) => element('li', convert(tokens), { class: task && 'task' }),
  strong: container('strong'),
  em: container('em'),
  del: container('del'),
  hr: () => element('hr'),
  br: () => element('br'),
  text: ({ tokens, text }) => (tokens ? convert(tokens) : text),
  escape: ({ text }) => text,
  checkbox: ({ checked }) => (checked ? '☑ ' : '☐ '),
  codespan: ({ text }) => element('code', [literal(text)]),
  code: ({ text }) => element('pre', [literal(text)]),
  heading: (token) => container(`h${Math.min(token.depth + 1, LOWEST_HEADING)}`)(token), // the page has the h1
  list: ({ ordered, start, items }) => element(ordered ? 'ol' : 'ul', convert(items), { start: ordered && start }),
  table: ({ header, rows }) =>
    element('table', [element('thead', [row('th', header)]), element('tbody', rows.map((cells) => row('td', cells)))]),
  link: ({ href, tokens }) => element('a', convert(tokens), { href: href.length > MAX_ADDRESS_LENGTH ? '' : href }),
  // Loading a picture would tell its server who reads the file.
  image: ({ text }) => element('span', [text ? t('Picture: {text}', { text }) : t('Picture')], { class: 'left-out' }),
  html,
};

/** Shows HTML as its source, except for line breaks and comments. */
function html({ text, block }) {
  const source = text.replace(/<!--.*?-->/gs, '').trim();
  if (/^<br\s*\/?>$/i.test(source)) {
    return element('br');
  }
  return source && element(block ? 'pre' : 'code', [literal(source)]);
}

function element(tag, children = [], attributes = {}) {
  nodeCount += Math.max(1, children.length);
  if (nodeCount > MAX_NODES || depth > MAX_DEPTH) {
    throw new RangeError('too complex');
  }
  return { tag, attributes, children };
}

function convert(tokens) {
  depth++;
  const nodes = tokens.flatMap((token) => CONVERTERS[token.type]?.(token) ?? []);
  depth--;
  return nodes;
}

addEventListener('message', ({ data: text }) => {
  postMessage('started');
  try {
    postMessage(convert(lexer(text)));
  } catch {
    postMessage(null);
  }
});
