// Draws a PDF with PDF.js. The parts of the viewer are in pdf/.

import { el } from '../dom.js';
import { field, form, submit } from '../forms.js';
import { csrfHeader } from '../http.js';
import { t } from '../language.js';
import { Pages } from './pdf/pages.js';
import { tools } from './pdf/tools.js';
import { plainUrl } from './source.js';
import { zoomable } from './zoom.js';

const LIBRARY = new URL('../../lib/pdfjs/', import.meta.url).href;

const needsPassword = (failure) => failure.name === 'PasswordException';

export async function pdf(file, signal) {
  const url = await plainUrl(file, signal);
  const open = async (password) => {
    const pages = await pdfPages(url, password, signal);
    const [frame, zoomButtons] = zoomable(pages.element, t('Pages'));
    return [el('div', { class: 'pdf' }, tools(pages, !file.HidesDownload, signal), frame), zoomButtons];
  };
  return open().catch((failure) => (needsPassword(failure) ? passwordForm(open) : Promise.reject(failure)));
}

/** A form that replaces itself with the elements that `open` returns for the right password. */
function passwordForm(open) {
  const input = field(t('This PDF needs a password'), {
    name: 'pdf-password',
    type: 'password',
    required: true,
    autocomplete: 'off',
  }, t('The password stays in your browser.'));
  const card = el('div', { class: 'card pdf-password' }, form([input], [submit(t('Open'))], async () => {
    const [viewer, buttons] = await open(input.control.value).catch((failure) => {
      throw needsPassword(failure) ? new Error(t('That is not the password. Try again.')) : failure;
    });
    card.replaceWith(viewer, buttons);
    viewer.lastElementChild.focus();
  }));
  return card;
}

/** `signal` releases the document. */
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
  return new Pages(opened, width / height, signal);
}
