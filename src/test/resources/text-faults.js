// Returns what is wrong with the texts of a page in the made-up language: words in Latin letters, translations that
// are cut off, and dialogs that do not fit the screen. The argument lists the Latin words that are the test's own.

const allowed = new RegExp(`\\b(${arguments[0].join('|')})\\b`, 'gi');
const VERBATIM = 'code, pre, kbd, samp, script, style, noscript, textarea, [translate=no]';
const ADDRESS = /\w+:\/\/\S+|\S+@\S+/g;
const TRANSLATED = /\p{Script=Greek}/u;
const NAME = /\p{Script=Cyrillic}/u;
const SLACK = 1.5; // px
const faults = new Set();
const top = [...document.querySelectorAll('dialog[open]')].at(-1);

function checkWords(text) {
  const words = text.replace(ADDRESS, '').replace(allowed, '').match(/[A-Za-z]{2,}/g) ?? [];
  if (words.length > 0) {
    faults.add(`English: ${words.join(' ')} in “${text.trim()}”`);
  }
}

/** Whether an ancestor or the screen hides a part of the box. The part that can be scrolled to is not hidden. */
function isClipped(box, element) {
  for (let outer = element; outer && outer !== document.body; outer = outer.parentElement) {
    const { overflowX, overflowY, position } = getComputedStyle(outer);
    const edge = outer.getBoundingClientRect();
    const isWider = box.right > edge.right + SLACK || box.left < edge.left - SLACK;
    if (edge.width <= 1 || (overflowX === 'auto' && !outer.matches('dialog, dialog > *'))) {
      return false; // a text for screen readers, or a row that scrolls
    }
    if (isWider && (overflowX !== 'visible' || outer.matches('button, .button'))) {
      return true;
    }
    if (['hidden', 'clip'].includes(overflowY) && box.top + box.height / 2 > edge.bottom) {
      return true;
    }
    if (overflowY === 'auto' || position === 'fixed') {
      break;
    }
  }
  return box.right > document.documentElement.clientWidth + SLACK;
}

/** Whether the text of a field or a closed list is wider than the room for it. */
function overflowsField(text, field) {
  const style = getComputedStyle(field);
  const pen = document.createElement('canvas').getContext('2d');
  pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  return pen.measureText(text).width > field.clientWidth - parseFloat(style.paddingLeft) + SLACK;
}

checkWords(document.title);
for (const element of document.body.querySelectorAll('*')) {
  const isShown = (element.closest('select') ?? element).checkVisibility();
  if (!isShown || element.closest(VERBATIM)) {
    continue;
  }
  ['aria-label', 'title', 'placeholder', 'alt'].forEach((name) => checkWords(element.getAttribute(name) ?? ''));
  for (const part of ['::before', '::after']) {
    checkWords(/^"(.*)"/.exec(getComputedStyle(element, part).content)?.[1] ?? '');
  }
  const inField = element.matches('select') ? element.selectedOptions[0]?.text : element.placeholder;
  if (TRANSLATED.test(inField) && overflowsField(inField, element)) {
    faults.add(`cut off: “${inField}”`);
  }
  for (const node of [...element.childNodes].filter((child) => child instanceof Text)) {
    checkWords(node.data);
    const range = document.createRange();
    range.selectNode(node);
    const mayBeShortened = NAME.test(node.data) && element.closest('#file-rows'); // a row has one line for each cell
    const isCutOff = [...range.getClientRects()].some((box) => isClipped(box, element));
    if (TRANSLATED.test(node.data) && isCutOff && !mayBeShortened) {
      faults.add(`cut off: “${node.data.trim()}”`);
    }
  }
}
if (top && (top.getBoundingClientRect().top < -SLACK || top.getBoundingClientRect().bottom > innerHeight + SLACK)) {
  faults.add('the dialog is higher than the screen');
}
if (document.documentElement.scrollWidth > document.documentElement.clientWidth) {
  faults.add('the page is wider than the screen');
}
return [...faults];
