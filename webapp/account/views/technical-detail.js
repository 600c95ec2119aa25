// What another system has answered. It cannot be translated, so it stands below a sentence that explains it.

import { el } from '../../shared/dom.js';

/** @param {string} text */
export const technicalDetail = (text) => el('small', { class: 'technical', lang: 'en', translate: 'no' }, text);
