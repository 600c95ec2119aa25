// Shows the file or folder of a link. A source describes it:
//
//   url        the address of the file, or of the folder with a slash at its end
//   name       its name
//   rights     what the visitor may do
//   from       the name of the person who shares it, if any
//   about      a text or an element with details, if any
//   isCounted  true if downloads are limited; previews would use them up
//   hidesDownload  true if the page has no download buttons

import { el } from '../shared/dom.js';
import { withoutFinderFiles } from '../shared/finder.js';
import { button, confirmAction } from '../shared/forms.js';
import { HttpError, encodePath, send } from '../shared/http.js';
import { fileTile, folderTile, icon } from '../shared/icons.js';
import { isFragile } from '../shared/names.js';
import { empty, head, pageCard, paged, row } from '../shared/parts.js';
import { bytes, date, list } from '../shared/format.js';
import { t } from '../shared/language.js';
import { preview } from '../shared/preview.js';
import { kindOf } from '../shared/preview/kinds.js';
import { senderField, uploader } from './uploader.js';

const PICTURE = /^image\/(jpeg|png|gif|webp|avif)$/; // all browsers show these
const MAX_PICTURE_BYTES = 8_000_000; // of a picture that the grid loads whole because it has no thumbnail
const REFRESH_DELAY = 300; // ms: uploads that finish together trigger only one refresh
let album = []; // the links to the pictures of the last folder

/** The elements that show the source, or the file or folder at `place` in it: a percent-encoded path. */
export async function browse(source, place) {
  try {
    const path = decodeURIComponent(place);
    if (path.split('/').some((name) => name === '.' || name === '..')) {
      throw new HttpError(404, 'The path leaves the folder.');
    }
    if (!source.url.endsWith('/')) {
      return await file(source, '');
    }
    if (!source.rights.includes('see')) {
      return dropZone(source);
    }
    return await (path === '' || path.endsWith('/') ? folder(source, path) : file(source, path));
  } catch (failure) {
    if (failure.status !== 404 && !(failure instanceof URIError)) {
      throw failure;
    }
    return pageCard(t('This is no longer here'), t('It was moved, renamed or deleted.'),
      place !== '' && el('a', { class: 'button primary', href: '#' }, t('Go to the top folder')));
  }
}

function dropZone(source) {
  const { chooser, uploads } = uploader(source.url, source.rights, t('Choose files'));
  return [
    el('section', { class: 'drop' }, icon('upload'),
      el('h1', {}, source.from ? t('Add files for {name}', { name: source.from }) : t('Add files')),
      el('p', {}, el('span', { class: 'wide' }, t('Drop them here.'), ' '),
        t('They go to the folder “{name}”.', { name: source.name })), senderField(),
      el('div', { class: 'actions' }, chooser)),
    el('p', { class: 'note' }, dotted(t('You can add files, but not see what is in the folder'), source.about)),
    uploads,
  ];
}

async function folder(source, path) {
  const url = source.url + encodePath(path);
  const sum = el('span', {});
  const content = el('div', {});
  const load = async () => content.replaceChildren(await listing(source, path, sum));
  let timer;
  const refresh = () => {
    clearTimeout(timer);
    // if it fails, the upload's row still shows the file
    timer = setTimeout(() => load().catch(() => {}), REFRESH_DELAY);
  };
  await load();
  const { chooser = [], uploads } = source.rights.includes('add')
    ? uploader(url, source.rights, t('Add files'), refresh)
    : {};
  const download = offersDownload(source)
    && el('a', { class: 'button primary', href: `${url}?zip`, download: true }, icon('download'), t('Download all'));
  return [
    head(crumbs(source, path), about(source, sum), deleteButton(source, path), ...chooser, download),
    uploads,
    content,
  ];
}

/** Lists a folder, and writes its totals into `sum`. */
async function listing(source, path, sum) {
  const pictures = el('ul', { class: 'pictures' });
  const rows = el('ul', { class: 'rows' });
  const all = [];
  const more = await paged(source.url + encodePath(path), (page, hasMore) => {
    const entries = withoutFinderFiles(page);
    all.push(...entries);
    for (const entry of entries.toSorted((one, other) => Number(isFile(one)) - Number(isFile(other)))) {
      const place = encodePath(path + entry.Name);
      if (hasPreviews(source) && isPicture(entry)) {
        pictures.append(
          el('li', {}, el('a', { href: `#${place}` }, thumbnail(source.url + place, entry), entry.Name)),
        );
      } else {
        rows.append(entryRow(source, place, entry));
      }
    }
    album = Array.from(pictures.querySelectorAll('a'), (link) => link.getAttribute('href'));
    sum.textContent = hasMore ? t('More than {count} files and folders', { count: all.length }) : summary(all);
  });
  return all.length > 0 || !more.hidden
    ? el('div', {}, pictures, rows, more)
    : empty('folder', t('This folder is empty'), source.rights.includes('add')
      ? t('Choose “Add files”, or drop files here.')
      : t('Check again later.'));
}

function thumbnail(url, entry) {
  const sources = [
    entry.HasThumbnail && `${url}?thumbnail=640&tag=${encodeURIComponent(entry.ETag)}`,
    PICTURE.test(entry.MediaType) && entry.Size <= MAX_PICTURE_BYTES && url,
  ].filter(Boolean);
  if (sources.length === 0) {
    return fileTile(entry.Name);
  }
  return el('img', {
    loading: 'lazy',
    alt: '',
    src: sources.shift(),
    error: ({ target }) => {
      if (sources.length > 0) {
        target.src = sources.shift();
      } else {
        target.replaceWith(fileTile(entry.Name));
      }
    },
  });
}

/** Deletes the file or folder that the page shows, and opens the folder above it. */
function deleteButton(source, path) {
  const remove = async () => {
    await send('DELETE', source.url + encodePath(path));
    if (path === '') {
      location.reload(); // deleting the shared file makes its link invalid
    } else {
      location.hash = hashOf(path.replace(/[^/]*\/?$/, ''));
    }
  };
  const isSharedFolder = path === '' && source.url.endsWith('/');
  const name = path.split('/').findLast(Boolean) ?? source.name;
  return !isSharedFolder && source.rights.includes('delete') && button(t('Delete'), () =>
    confirmAction(
      t('Delete “{name}”?', { name }),
      t('Only its owner can restore it.'),
      t('Delete'),
      remove,
    ));
}

function entryRow(source, place, entry) {
  if (!isFile(entry)) {
    return row({ tile: folderTile(), name: entry.Name, href: `#${place}/` });
  }
  const download = isFragile(decodeURIComponent(place)) ? `?download&id=${entry.Id}` : `${place}?download`;
  return row({
    tile: fileTile(entry.Name),
    name: entry.Name,
    href: `#${place}`,
    about: `${bytes(entry.Size)} · ${date(entry.ModifiedAt)}`,
  },
    offersDownload(source)
      && el('a', {
        class: 'button only',
        href: source.url + download,
        download: entry.Name,
        title: t('Download'),
        'aria-label': t('Download: {name}', { name: entry.Name }),
      }, icon('download')));
}

function summary(entries) {
  const files = entries.filter(isFile);
  const folders = entries.length - files.length;
  const size = bytes(files.reduce((total, entry) => total + entry.Size, 0));
  const counts = [
    folders > 0 && t('{count, plural, one {# folder} other {# folders}}', { count: folders }),
    files.length > 0 && t('{count, plural, one {# file} other {# files}}', { count: files.length }),
  ].filter(Boolean);
  return [list(counts), files.length > 0 && size].filter(Boolean).join(', ') || t('No files');
}

async function file(source, path) {
  const url = source.url + encodePath(path);
  const mayRead = source.rights.includes('read');
  const size = el('span', {});
  const stage = el('div', { id: 'stage' });
  const load = async () => {
    const info = await send('GET', `${url}?info`);
    size.textContent = bytes(info.Size);
    stage.replaceChildren(hasPreviews(source)
      ? await preview({ ...info, url: `${url}?raw&tag=${encodeURIComponent(info.ETag)}` })
      : empty('file', info.Name, mayRead
        ? t('There is no preview, because it would count as a download.')
        : t('You can see this file, but not download it.')));
    if (source.hidesDownload) {
      stage.querySelector('video, audio')?.setAttribute('controlslist', 'nodownload');
    }
    return info.Name;
  };
  const name = await load();
  const { chooser = [], uploads } = source.rights.includes('change')
    ? uploader(url, source.rights, t('Upload new version'), load)
    : {};
  return [
    head(crumbs(source, path), about(source, size), deleteButton(source, path), ...chooser,
      offersDownload(source)
        && el('a', { class: 'button primary', href: `${url}?download`, download: name }, icon('download'),
          t('Download'))),
    uploads,
    stage,
    neighbours(album.indexOf(hashOf(path))),
  ];
}

/** Links to the pictures before and after the one at this index of the album. */
function neighbours(index) {
  const link = (step, label, name) =>
    el('a', { class: 'button only', href: album.at((index + step) % album.length), 'aria-label': label }, icon(name));
  return index >= 0 && album.length > 1
    && el('nav', { class: 'turn', 'aria-label': t('Pictures') }, link(-1, t('Previous picture'), 'left'),
      t('{number} of {count}', { number: index + 1, count: album.length }), link(1, t('Next picture'), 'right'));
}

/** The title, preceded by breadcrumbs. */
function crumbs(source, path) {
  const below = path === '' ? [] : path.replace(/\/$/, '').split('/');
  const names = [source.name, ...below];
  const href = (depth) => hashOf([...below.slice(0, depth), ''].join('/'));
  return el('div', { class: 'crumbs' },
    names.slice(0, -1).flatMap((name, depth) => [el('a', { href: href(depth) }, name), icon('right')]),
    el('h1', {}, names.at(-1)));
}

const about = (source, first) => dotted(first, source.from && t('from {name}', { name: source.from }), source.about);

const dotted = (...parts) => parts.filter(Boolean).flatMap((part) => [' · ', part]).slice(1);

const offersDownload = (source) => source.rights.includes('read') && !source.hidesDownload;

const hasPreviews = (source) => source.rights.includes('read') && !source.isCounted;

const hashOf = (path) => `#${encodePath(path)}`;

const isPicture = (entry) => PICTURE.test(entry.MediaType) || (entry.HasThumbnail && kindOf(entry) === 'picture');

const isFile = (entry) => entry.Kind === 'file';
