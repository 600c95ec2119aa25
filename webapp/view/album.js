// Lists the files of a link that has several.

import { el } from '../shared/dom.js';
import { bytes } from '../shared/format.js';
import { t } from '../shared/language.js';
import { NotFound, address, describe } from '../shared/object.js';
import { Row } from '../shared/transfer/row.js';
import { pause } from '../shared/poll.js';
import { openViewer } from '../shared/viewer.js';

const DOWNLOAD_PAUSE_MS = 300; // browsers drop downloads that start too close together

/** Describes the objects that still exist. Throws NotFound if there is none. */
export async function describeAll(ids) {
  const objects = await Promise.all(ids.map((id) =>
    describe(id)
      .catch((failure) => (failure instanceof NotFound ? null : Promise.reject(failure)))
  ));
  if (!objects.some(Boolean)) {
    throw new NotFound();
  }
  return objects.filter(Boolean);
}

/** An object in the form that preview.js takes. */
export const fileOf = ({ name, size, type, encoding, url }) => ({
  Name: name ?? t('A file without a name'),
  Size: size,
  MediaType: type,
  ContentEncoding: encoding,
  url,
  isObject: true,
});

/** Starts the download of each file that is listed in `list`. */
export async function downloadAll(list) {
  for (const link of list.querySelectorAll('a[download]')) {
    link.click();
    await pause(DOWNLOAD_PAUSE_MS);
  }
}

export function album(objects) {
  const files = objects.map(fileOf);
  return el('ul', { class: 'rows' }, files.map(({ Name, Size }, index) => {
    const row = new Row(Name, Size);
    row.link(`#${objects[index].id}`);
    row.show('done', Size === null ? '' : bytes(Size));
    row.actions({ label: t('View'), act: () => openViewer(files, index) }, {
      label: t('Download'),
      icon: 'download',
      href: `${address(objects[index].id)}?download`,
      download: Name,
    });
    return row.root;
  }));
}
