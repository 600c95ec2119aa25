// Files and folders that are chosen, or dropped anywhere on the page.

import { el } from '../dom.js';
import { t } from '../language.js';

export const UNREADABLE = t('The browser cannot read this. Choose it again.');

/** Windows and macOS put such files into folders by themselves. */
const SYSTEM_FILE = /\/(thumbs\.db|desktop\.ini|\.ds_store)$/i;

/**
 * A hidden input whose click opens the browser's dialog. Calls `receive` with {path, file} for each chosen file.
 * Such an input hides empty folders. showDirectoryPicker shows them, but silently hides files with names such as
 * "10:30.txt" or "site.url", which is worse.
 */
export function fileInput(attributes, receive) {
  return el('input', {
    type: 'file',
    hidden: true,
    ...attributes,
    change: ({ target }) => {
      receive(Array.from(target.files, (file) => ({ path: file.webkitRelativePath || file.name, file })));
      target.value = ''; // so that the same file can be chosen again
    },
  });
}

/**
 * Calls `receive` with the DataTransfer and the target of each drop of files from outside the page. The body has the
 * class is-dragged-over during such a drag.
 */
export function onDrop(receive) {
  let depth = 0;
  let isFromPage = false; // a dragged thumbnail is a file, too
  const dragged = (by) => {
    depth = Math.max(0, depth + by);
    document.body.classList.toggle('is-dragged-over', depth > 0);
  };
  const listen = (type, handle) => addEventListener(type, (event) => {
    if (!isFromPage && event.dataTransfer.types.includes('Files')) {
      event.preventDefault();
      handle?.(event);
    }
  });
  addEventListener('dragstart', ({ target, defaultPrevented }) => {
    isFromPage = !defaultPrevented;
    target.addEventListener('dragend', () => {
      isFromPage = false;
    }, { once: true });
  });
  listen('dragenter', () => dragged(1));
  listen('dragleave', () => dragged(-1));
  listen('dragover');
  listen('drop', (event) => {
    dragged(-depth);
    receive(event.dataTransfer, event.target);
  });
}

/**
 * Returns {path, file} for each file of a drop, including those in folders. An empty folder has a path that ends in a
 * slash, and an empty file. `file` is null if it cannot be read. Works only while the drop event is being handled.
 */
export async function droppedTree(transfer) {
  const trees = [...transfer.items].filter(({ kind }) => kind === 'file').map((item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    return entry?.isDirectory ? walk(entry, entry.name) : { path: file.name, file };
  });
  return (await Promise.all(trees)).flat();
}

/**
 * Leaves out the system files inside folders. A folder that has nothing else stays, as an empty one. Returns {files,
 * systemFiles}: the others, and the number of those left out.
 */
export function withoutSystemFiles(tree) {
  const files = tree.filter(({ path }) => !SYSTEM_FILE.test(path));
  const folders = new Set(
    tree.filter(({ path }) => SYSTEM_FILE.test(path)).map(({ path }) => path.replace(SYSTEM_FILE, '/')),
  );
  const above = (path) => Array.from(path.matchAll(/\//g), ({ index }) => path.slice(0, index + 1));
  const implied = new Set([
    ...files.flatMap(({ path }) => above(path)),
    ...[...folders].flatMap((path) => above(path).slice(0, -1)),
  ]);
  return {
    files: [...files, ...[...folders].filter((path) => !implied.has(path)).map(emptyFolder)],
    systemFiles: tree.length - files.length,
  };
}

export const systemFilesText = (count) =>
  t('{count, plural, one {# system file} other {# system files}} skipped', { count });

const emptyFolder = (path) => ({ path, file: new Blob() });

async function walk(entry, path) {
  try {
    if (entry.isFile) {
      return [{ path, file: await new Promise(entry.file.bind(entry)) }];
    }
    const reader = entry.createReader();
    const nextEntries = () => new Promise(reader.readEntries.bind(reader)); // at most 100 in Chromium
    const trees = [];
    for (let entries = await nextEntries(); entries.length > 0; entries = await nextEntries()) {
      trees.push(...await Promise.all(entries.map((child) => walk(child, `${path}/${child.name}`))));
    }
    return trees.length > 0 ? trees.flat() : [emptyFolder(`${path}/`)];
  } catch {
    return [{ path, file: null }];
  }
}
