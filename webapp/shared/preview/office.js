// Shows the text that the server finds in an office file.

import { el } from '../dom.js';
import { NoPreview, converted } from './source.js';
import { limitedTable } from './table.js';
import { cutNote, sheet } from './text.js';

const MAX_CHARACTERS = 200_000; // about 80 pages; the layout of more takes seconds on a phone
const SPREADSHEET = /\.(xls[xm]|ods)$/i; // its text has tabs between the cells

export async function office(file, signal) {
  const { Text, IsComplete } = await (await converted(file, 'text', signal)).json();
  const text = Text.slice(0, MAX_CHARACTERS).trimEnd();
  const isCut = !IsComplete || Text.length > MAX_CHARACTERS;
  if (text === '') {
    throw new NoPreview('This file has no text to show. Download it to open it.');
  }
  if (SPREADSHEET.test(file.Name)) {
    return limitedTable(text.split('\n').map((line) => line.split('\t')), { isCut, hasTitles: false });
  }
  return [
    sheet('div', 'office', text),
    isCut ? cutNote() : el('p', {}, 'This is only the text, without layout and pictures.'),
  ];
}
