// Saves the URLs of unfinished uploads, so that they can resume after the page was closed.

const PREFIX = 'upload ';

/** The key of a file's upload. An upload is resumed only for the same `purpose`, such as the same lifetime. */
export const keyOf = (file, purpose) =>
  PREFIX + JSON.stringify([file.name, file.size, file.lastModified, file.type, purpose]);

/** Returns the URL of an unfinished upload, or null. */
export function recall(key) {
  return read(key)?.url ?? null;
}

/** Saves the URL of an upload. `until` is its expiry time in ms. */
export function remember(key, url, until) {
  try {
    localStorage.setItem(key, JSON.stringify({ url, until }));
  } catch {
    // storage is unavailable or full: the upload can resume only while the page is open
  }
}

export function forget(key) {
  try {
    localStorage.removeItem(key);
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
