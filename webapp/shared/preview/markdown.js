// Shows Markdown. A worker parses it, because crafted text can keep a parser busy for minutes. The page builds
// elements from the worker's tree, and never parses the file as HTML.

import { el } from '../dom.js';
import { cutNote, plainText, readStart, sheet } from './text.js';

const MAX_BYTES = 500_000;
const TIME_LIMIT = 3_000; // ms
const ENTITY = /&#?\w{1,32};/g;
const SAFE_ADDRESS = /^(https?:\/\/|mailto:)/i;
const entityParser = document.createElement('textarea');

/** Markdown that exceeds a limit is shown as plain text. */
export async function markdown(file, signal) {
  const { text, isCut } = await readStart(file, MAX_BYTES, signal);
  const nodes = await parse(text);
  return nodes ? [sheet('div', 'markdown', nodes.map(build)), isCut && cutNote()] : plainText(file, signal);
}

/** Resolves with the nodes of markdown-worker.js, or with null. */
function parse(text) {
  const worker = new Worker(new URL('markdown-worker.js', import.meta.url), { type: 'module' });
  return new Promise((resolve) => {
    worker.onerror = () => resolve(null);
    worker.onmessage = ({ data }) => (data === 'started' ? setTimeout(resolve, TIME_LIMIT, null) : resolve(data));
    worker.postMessage(text);
  }).finally(() => worker.terminate());
}

function build(node) {
  if (typeof node === 'string') {
    return decodeEntities(node);
  }
  const children = node.children.map(build);
  return node.tag === 'a'
    ? link(decodeEntities(node.attributes.href), children)
    : el(node.tag, node.attributes, children);
}

/** A relative address would lead to a page of this site, and not to the file that the author meant. */
const link = (href, children) => (SAFE_ADDRESS.test(href)
  ? el('a', { href, target: '_blank', rel: 'noopener noreferrer nofollow' }, children)
  : el('span', {}, children));

/** The browser has the table of entities. It gets only what matches ENTITY, which cannot be a tag. */
const decodeEntities = (text) => text.replace(ENTITY, (entity) => {
  entityParser.innerHTML = entity;
  return entityParser.textContent;
});
