// Prints a PDF as one picture for each page. The browser's own viewer is not used, because no upload runs as a page
// of this site.

import { el } from '../../dom.js';
import { t } from '../../language.js';
import { render, viewportOf } from './pages.js';

const PIXELS_PER_POINT = 200 / 72; // 200 dpi
const MAX_PAGES = 300; // all pictures are in memory at once

/**
 * Opens the browser's dialog for printing, unless the pages have been closed by then. Calls `onPage` with the number
 * of each page that it prepares. Throws an error with a message for the user.
 * @param {import('./pages.js').Pages} pages
 * @param {(number: number) => unknown} onPage
 */
export async function print(pages, onPage) {
  if (pages.count > MAX_PAGES) {
    throw new Error(t('Download the file to print more than {count} pages.', { count: MAX_PAGES }));
  }
  const { turns } = pages;
  const isWide = (page) => viewportOf(page, turns).width > viewportOf(page, turns).height;
  const isPaperWide = isWide(await pages.page(1));
  const pictures = [];
  const paper = el('div', { class: `pdf-print ${isPaperWide ? 'is-wide' : ''}` });
  const discard = () => {
    paper.remove();
    pictures.forEach(({ src }) => URL.revokeObjectURL(src));
  };
  try {
    for (let number = 1; number <= pages.count && pages.element.isConnected; number++) {
      onPage(number);
      const page = await pages.page(number);
      pictures.push(await pictureOf(page, isWide(page) === isPaperWide ? turns : turns + 3));
    }
  } catch (cause) {
    discard();
    throw new Error(t('This file cannot be printed here. Download it to print it.'), { cause });
  }
  if (!pages.element.isConnected) {
    discard();
    return;
  }
  document.querySelector('.pdf-print')?.remove();
  paper.append(...pictures);
  document.body.append(paper);
  addEventListener('afterprint', discard, { once: true });
  window.print();
}

async function pictureOf(page, turns) {
  const canvas = el('canvas');
  await render(page, canvas, { turns, pixelsWide: viewportOf(page, turns).width * PIXELS_PER_POINT, intent: 'print' });
  page.cleanup();
  const blob = await new Promise((resolve) => {
    canvas.toBlob(resolve);
  });
  return new Promise((resolve, reject) => {
    el('img', { src: URL.createObjectURL(blob), alt: '', load: ({ target }) => resolve(target), error: reject });
  });
}
