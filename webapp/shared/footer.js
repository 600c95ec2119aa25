// Fills the footer of a page without a sidebar: the legal links, and the choice of the language and the theme.

import { legalLinks } from './brand.js';
import { el } from './dom.js';
import { icon } from './icons.js';
import { language, nameOfLanguage, t } from './language.js';

const preferences = () => import('./preferences.js');
const choice = (picture, label, click) =>
  el('button', { type: 'button', class: 'button quiet', 'aria-haspopup': 'dialog', click }, icon(picture), label);

const footer = document.querySelector('body > footer');
footer.append(...legalLinks().map(([text, href]) => el('a', { href, target: '_blank' }, text)));
if (!document.body.hasAttribute('data-english')) {
  footer.append(choice('language', nameOfLanguage(language), async () => (await preferences()).askForLanguage()));
}
footer.append(choice('theme', t('Appearance'), async () => (await preferences()).askForTheme()));
