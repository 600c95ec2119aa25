// Saves the URLs of unfinished uploads, so that they can resume after the page was closed.

const PREFIX = 'upload ';

const key = (file) => `${PREFIX}${file.name} ${file.size} ${file.lastModified} ${file.type}`;

/** Returns the URL of this file's unfinished upload, or null. */
export function recall(file) {
  return read(key(file))?.url ?? null;
}

/** Saves the upload URL of this file. `until` is its expiry time in ms. */
export function remember(file, url, until) {
  try {
    localStorage.setItem(key(file), JSON.stringify({ url, until }));
  } catch {
    // storage is unavailable or full: the upload can resume only while the page is open
  }
}

export function forget(file) {
  try {
    localStorage.removeItem(key(file));
  } catch {
    // without storage there is nothing to remove
  }
}

/** Removes expired uploads. */
export function cleanUp() {
  try {
    Object.keys(localStorage).filter((one) => one.startsWith(PREFIX) && !read(one))
      .forEach((one) => localStorage.removeItem(one));
  } catch {
    // without storage there is nothing to remove
  }
}

function read(one) {
  try {
    const entry = JSON.parse(localStorage.getItem(one));
    return typeof entry?.url === 'string' && entry.until > Date.now() ? entry : null;
  } catch {
    return null;
  }
}
