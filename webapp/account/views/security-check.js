// What the account has made, for its owner to check after a break-in.

import { el } from '../../shared/dom.js';
import { t } from '../../shared/language.js';
import { head } from '../../shared/parts.js';
import { securityCheckPanel } from '../../shared/security-check.js';

/** @type {import('../main.js').View} */
export const securityCheck = {
  title: t('Security check'),
  icon: 'info',
  async build() {
    return [
      head(t('Security check'), [
        t('If a password, device or key was stolen, remove what the thief has made with it.'),
        ' ',
        el('a', { href: '../docs/administer/break-in.html' }, t('Read the guide')),
      ]),
      el('section', { class: 'card' }, await securityCheckPanel({})),
    ];
  },
};
