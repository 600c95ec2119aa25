// Draws a PDF with PDF.js. Only visible pages have a canvas, so a long document needs little memory.

import { el } from '../dom.js';
import { field, form, submit } from '../forms.js';
import { csrfHeader } from '../http.js';
import { plainUrl } from './source.js';
import { zoomable } from './zoom.js';

const LIBRARY = new URL('../../lib/pdfjs/', import.meta.url).href;
const MAX_CANVAS_PIXELS = 16_000_000; // the limit of Safari on phones
const MAX_PAGES = 5_000;

const needsPassword = (failure) => failure.name === 'PasswordException';

export async function pdf(file, signal) {
  const url = await plainUrl(file, signal);
  const open = async (password) => zoomable(await pdfPages(url, password, signal), 'Pages');
  return open().catch((failure) => (needsPassword(failure) ? passwordForm(open) : Promise.reject(failure)));
}

/** A form that replaces itself with the elements that `open` returns for the right password. */
function passwordForm(open) {
  const input = field('This PDF needs a password', {
    name: 'pdf-password',
    type: 'password',
    required: true,
    autocomplete: 'off',
  }, 'The password stays in your browser.');
  const card = el('div', { class: 'card pdf-password' }, form([input], [submit('Open')], async () => {
    const [frame, buttons] = await open(input.control.value).catch((failure) => {
      throw needsPassword(failure) ? new Error('That is not the password. Try again.') : failure;
    });
    card.replaceWith(frame, buttons);
    frame.focus();
  }));
  return card;
}

/** Returns an element with the pages; it fires "error" if one cannot be drawn. `signal` releases the document. */
async function pdfPages(url, password, signal) {
  const pdfjs = await import(`${LIBRARY}pdf.mjs`);
  signal.throwIfAborted();
  pdfjs.GlobalWorkerOptions.workerSrc = `${LIBRARY}pdf.worker.mjs`;
  const loading = pdfjs.getDocument({
    url,
    password,
    httpHeaders: csrfHeader(),
    disableAutoFetch: true,
    disableStream: true,
    standardFontDataUrl: `${LIBRARY}standard_fonts/`,
    cMapUrl: `${LIBRARY}cmaps/`,
    wasmUrl: `${LIBRARY}wasm/`,
    isEvalSupported: false,
    useWasm: false,
  }); // the Content-Security-Policy forbids both
  signal.addEventListener('abort', () => loading.destroy());
  const opened = await loading.promise;
  const { width, height } = (await opened.getPage(1)).getViewport({ scale: 1 });
  /** @type {Element[]} */
  const sheets = Array.from({ length: Math.min(opened.numPages, MAX_PAGES) },
    (_, index) => el('div', { role: 'group', 'aria-label': `Page ${index + 1} of ${opened.numPages}` }));
  const observer = new IntersectionObserver((changes) => changes.forEach(({ target, isIntersecting }) => {
    if (isIntersecting) {
      draw(opened, sheets.indexOf(target) + 1, target)
        .catch(() => signal.aborted || target.dispatchEvent(new Event('error')));
    } else {
      target.replaceChildren();
    }
  }), { scrollMargin: '100%' });
  const pages = el('div', { class: 'pdf-pages' }, sheets,
    opened.numPages > MAX_PAGES && el('p', {}, 'Download the file to read the other pages.'));
  let drawnWidth;
  const resizes = new ResizeObserver(([{ contentRect }]) => {
    if (contentRect.width !== drawnWidth) {
      drawnWidth = contentRect.width;
      observer.disconnect(); // observing anew draws the visible pages again
      sheets.forEach((sheet) => observer.observe(sheet));
    }
  });
  pages.style.setProperty('--shape', String(width / height));
  resizes.observe(pages);
  signal.addEventListener('abort', () => [observer, resizes].forEach((one) => one.disconnect()));
  return pages;
}

async function draw(opened, number, sheet) {
  const canvas = el('canvas');
  sheet.replaceChildren(canvas);
  const page = await opened.getPage(number);
  if (!canvas.isConnected) {
    return; // scrolled past
  }
  const { width, height } = page.getViewport({ scale: 1 });
  const maxScale = Math.sqrt(MAX_CANVAS_PIXELS / (width * height));
  const viewport = page.getViewport({ scale: Math.min(maxScale, sheet.clientWidth * devicePixelRatio / width) });
  sheet.style.aspectRatio = width / height;
  canvas.width = Math.round(viewport.width);
  canvas.height = Math.round(viewport.height);
  await page.render({ canvas, viewport }).promise;
  const { items } = await page.getTextContent();
  canvas.textContent = items.map(({ str, hasEOL }) => (hasEOL ? `${str}\n` : str)).join(''); // for screen readers
  page.cleanup();
}
