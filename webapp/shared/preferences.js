// The dialogs that choose the language and the theme of this browser.

import { el } from './dom.js';
import { cancelButton, doneButton, form, openDialog, option, submit } from './forms.js';
import { chosenLanguage, languages, nameOfLanguage, t } from './language.js';
import { useLanguage } from './session.js';

const root = document.documentElement;

export function askForLanguage() {
  const dialog = openDialog(t('Language'));
  const choices = [
    ['', t('Same as the browser')],
    ...languages.map((code) => [code, el('span', { lang: code }, nameOfLanguage(code))]),
  ];
  dialog.show(
    form([
      radios(t('Language'), choices, chosenLanguage() ?? ''),
      el('small', { class: 'soft' }, t('No native speaker has reviewed the German and French texts yet.')),
    ], [cancelButton(dialog), submit(t('Save'))], ({ choice }) => useLanguage(choice || null)),
  );
}

export function askForTheme() {
  const dialog = openDialog(t('Appearance'));
  const choices = [['system', t('Same as the device')], ['light', t('Light')], ['dark', t('Dark')]];
  const themes = radios(t('Appearance'), choices, root.dataset.theme ?? 'system',
    ({ target }) => setTheme(target.value));
  dialog.show(themes, doneButton(dialog, 'primary'));
}

const radios = (label, choices, chosen, change) =>
  el('div', { role: 'radiogroup', 'aria-label': label, change },
    choices.map(([value, text]) => option(text, { type: 'radio', name: 'choice', value, checked: value === chosen })));

/** theme.js applies it to later pages. */
function setTheme(theme) {
  root.dataset.theme = theme;
  try {
    localStorage.setItem('theme', theme);
  } catch {
    // the choice then lasts only for this page
  }
}
