// Lets any part of the Files page ask main.js to load the view again.

/**
 * Loads the view again, and then gives the focus to the row with this key.
 * @param {string} [key]
 */
export const reloadView = (key) => dispatchEvent(new CustomEvent('fileschange', { detail: key }));
