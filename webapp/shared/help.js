// Links into the documentation. Write each page as one literal, like 'docs/use/trash.html', so that a test finds it.

import { el } from './dom.js';
import { ObjectLocked } from './http.js';
import { t } from './language.js';

const NO_ROOM = 507;

/**
 * The address of a page of the documentation.
 * @param {string} page
 */
export const helpUrl = (page) => new URL(`../${page}`, import.meta.url).href;

/**
 * A link that opens a page of the documentation in a new tab, so that uploads and typed text stay.
 * @param {string} page
 * @param {string} label
 */
export const helpLink = (page, label) => el('a', { href: helpUrl(page), target: '_blank' }, label);

/**
 * A link to the guide for a failed request, or null if no guide says more than the message.
 * @param {Error & {status?: number}} failure
 */
export function helpFor(failure) {
  if (failure instanceof ObjectLocked) {
    return helpLink('docs/use/s3-object-lock.html', t('Why is it locked?'));
  }
  return failure.status === NO_ROOM ? helpLink('docs/use/free-space.html', t('Free up storage')) : null;
}
