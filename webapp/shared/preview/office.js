// Shows an office file as the PDF that the server makes of it, or else the text that the server finds in it.

import { el } from '../dom.js';
import { t } from '../language.js';
import { pdf } from './pdf.js';
import { NoPreview, converted, temporaryUrl } from './source.js';
import { limitedTable } from './table.js';
import { cutNote, sheet } from './text.js';

const MAX_CHARACTERS = 200_000; // about 80 pages; the layout of more takes seconds on a phone
const SPREADSHEET = /\.(xls[xm]|ods)$/i; // its text has tabs between the cells
const RICH_TEXT = /[./]rtf$/i; // a name or a type; its text would be its markup

export async function office(file, signal) {
  try {
    const answer = await converted(file, 'pdf', signal);
    return await pdf({ ...file, url: temporaryUrl(await answer.blob(), signal) }, signal);
  } catch (failure) {
    if (RICH_TEXT.test(file.Name) || RICH_TEXT.test(file.MediaType)) {
      throw failure;
    }
    return onlyText(file, signal);
  }
}

async function onlyText(file, signal) {
  const { Text, IsComplete } = await (await converted(file, 'text', signal)).json();
  const text = Text.slice(0, MAX_CHARACTERS).trimEnd();
  const isCut = !IsComplete || Text.length > MAX_CHARACTERS;
  if (text === '') {
    throw new NoPreview(t('This file has no text to show. Download it to open it.'));
  }
  if (SPREADSHEET.test(file.Name)) {
    return limitedTable(text.split('\n').map((line) => line.split('\t')), { isCut, hasTitles: false });
  }
  return [
    sheet('div', 'office', text),
    isCut ? cutNote() : el('p', {}, t('This is only the text, without layout and pictures.')),
  ];
}
