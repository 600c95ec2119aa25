// Fields, buttons, forms and dialogs. Their styles are in forms.css.

import { copyWithFeedback } from './copy.js';
import { el, find } from './dom.js';
import { icon } from './icons.js';
import { sentence } from './format.js';
import { t } from './language.js';

/** @import { Attributes, Content, Listener } from './dom.js' */
/** @import { IconName } from './icons.js' */

/** @typedef {Attributes<HTMLInputElement>} InputAttributes */

/** @typedef {HTMLLabelElement & {control: HTMLInputElement}} InputLabel */

/** @typedef {HTMLLabelElement & {control: HTMLSelectElement}} SelectLabel */

/** @typedef {Listener<MouseEvent, HTMLButtonElement>} OnClick */

/**
 * @typedef {object} Dialog
 * @property {(...children: (Node | string | false | null | undefined)[]) => void} show replaces the content
 * @property {() => void} close
 * @property {Promise<void>} closed
 */

const DAY = 86_400_000; // ms
/** @type {[number | '', string][]} */
const ENDS = [['', t('Never')], [1, t('In a day')], [7, t('In a week')], [30, t('In 30 days')], [365, t('In a year')]];
const NAME_RULE = t('Use only the letters a to z, digits, dots, hyphens and underscores. '
  + 'Begin with a letter or a digit.');

/** Attributes of a field whose text the browser must not correct or complete. */
export const VERBATIM = { autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' };

/**
 * @param {Content} label
 * @param {InputAttributes} attributes
 * @param {Content} [hint]
 */
export function field(label, attributes, hint) {
  const element = el('label', { class: 'labelled' }, label, el('input', attributes), hint && el('small', {}, hint));
  return /** @type {InputLabel} */ (element);
}

/**
 * The field `name` for the name of a new account or group. Capital letters become small ones as they are typed.
 * @param {string} label
 * @param {InputAttributes} [attributes]
 * @param {string} [hint]
 */
export function nameField(
  label,
  attributes = {},
  hint = t('Letters, digits, dots and hyphens, such as maria.lopez.'),
) {
  const input = ({ target }) => {
    const { value, selectionStart, selectionEnd } = target;
    if (/[A-Z]/.test(value)) {
      target.value = value.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
      target.setSelectionRange(selectionStart, selectionEnd);
    }
    target.setCustomValidity(target.validity.patternMismatch ? NAME_RULE : '');
  };
  return field(label, {
    name: 'name',
    required: true,
    maxlength: 64,
    pattern: '[a-z0-9][a-z0-9._@ \\-]*',
    ...VERBATIM,
    input,
    ...attributes,
  }, hint);
}

/**
 * The field `email`.
 * @param {string} label
 * @param {InputAttributes} [attributes]
 * @param {Content} [hint]
 */
export function emailField(label, attributes = {}, hint = null) {
  return field(label, { name: 'email', type: 'email', maxlength: 254, ...VERBATIM, ...attributes }, hint);
}

/** The field `code` for the second factor. */
export function codeField(hint = t('No phone at hand? Type one of your recovery codes.')) {
  return field(t('Code from your authenticator app'), {
    name: 'code',
    required: true,
    maxlength: 32,
    ...VERBATIM,
    autocomplete: 'one-time-code',
  }, hint);
}

/**
 * A field for the password that the account has now.
 * @param {string} label
 */
export const currentPasswordField = (label, name = 'password') =>
  field(label, { name, type: 'password', required: true, autocomplete: 'current-password' });

/**
 * The field `password` for a new password of an account.
 * @param {string} label
 */
export function newPasswordField(label) {
  return field(label, {
    name: 'password',
    type: 'password',
    required: true,
    minlength: 10,
    maxlength: 256,
    autocomplete: 'new-password',
  }, t('At least 10 characters, and not a common password. Several unrelated words work well.'));
}

/**
 * `options` are pairs of a value and its text.
 * @param {string} label
 * @param {string} name
 * @param {(string | number)[][]} options
 */
export function select(label, name, options) {
  const choices = el('select', { name }, options.map(([value, text]) => el('option', { value }, text)));
  return /** @type {SelectLabel} */ (el('label', { class: 'labelled' }, label, choices));
}

/** The field `days`; endsAt turns its value into a time. */
export const endField = () => select(t('Ends'), 'days', ENDS);

/** @param {string | number} days */
export const endsAt = (days) => (days ? new Date(Date.now() + Number(days) * DAY).toISOString() : undefined);

/**
 * A checkbox or a radio button.
 * @param {Content} label
 * @param {InputAttributes} attributes
 * @param {Content} [hint]
 */
export function option(label, attributes, hint) {
  const text = el('span', {}, label, hint && el('small', {}, hint));
  return /** @type {InputLabel} */ (el('label', { class: 'option' }, el('input', attributes), text));
}

/**
 * `subject` tells screen readers which row the button belongs to.
 * @param {string} label
 * @param {OnClick} click
 * @param {string} [kind]
 * @param {string | null} [subject]
 */
export function button(label, click, kind = '', subject = null) {
  return el('button', {
    type: 'button',
    class: `button ${kind}`,
    'aria-label': subject && t('{action}: {subject}', { action: label, subject }),
    click,
  }, label);
}

/**
 * @param {IconName} name
 * @param {string} label
 * @param {string} subject
 * @param {OnClick} click
 */
export function iconButton(name, label, subject, click) {
  return el('button', {
    type: 'button',
    class: 'button only',
    title: label,
    'aria-label': t('{action}: {subject}', { action: label, subject }),
    click,
  }, icon(name));
}

/** @param {string} label */
export const submit = (label, kind = 'primary') => el('button', { type: 'submit', class: `button ${kind}` }, label);

/** @param {Dialog} dialog */
export const cancelButton = (dialog) => button(t('Cancel'), dialog.close, 'quiet');

/**
 * A `button` that copies `text`.
 * @param {string} label
 * @param {string} text
 * @param {string} [kind]
 * @param {string} [subject]
 */
export const copyButton = (label, text, kind, subject) =>
  button(label, ({ currentTarget }) => copyWithFeedback(currentTarget, text), kind, subject);

/**
 * Shows why something has failed, and tells screen readers.
 * @param {{message: string}} failure
 */
export const errorLine = ({ message }) => el('p', { class: 'error', role: 'alert' }, sentence(message));

/**
 * A read-only text field with a copy button.
 * @param {string} label
 * @param {string} value
 */
export function copyField(label, value, kind = '') {
  return el('div', { class: 'line' }, field(label, { readonly: true, value, focus: ({ target }) => target.select() }),
    copyButton(t('Copy'), value, kind, label));
}

/** @param {string} url */
export const isLoopback = (url) => /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);

/**
 * A `copyField` for a link that is meant for other people. It says so if they cannot open it.
 * @param {string} label
 * @param {string} url
 * @param {string} [kind]
 */
export function linkField(label, url, kind) {
  return el('div', { class: 'stack' }, copyField(label, url, kind),
    isLoopback(url)
      && el('small', { class: 'soft' }, t('This link works only on the computer that runs the drive. '
        + 'For other people, its operator must set --host and --url.')));
}

/**
 * A form that calls `act` with the values of its fields by name and the pressed button, one call at a time. An error
 * appears above the buttons.
 * @param {Content} fields
 * @param {Content} buttons
 * @param {(values: Record<string, string>, pressed: HTMLButtonElement) => unknown} act
 */
export function form(fields, buttons, act) {
  const error = el('p', { class: 'error', role: 'alert' });
  const element = el('form', {
    class: 'stack',
    submit: async (event) => {
      event.preventDefault();
      if (element.hasAttribute('aria-busy')) {
        return;
      }
      element.setAttribute('aria-busy', 'true');
      error.textContent = '';
      try {
        await act(valuesOf(element), /** @type {HTMLButtonElement} */ (event.submitter));
      } catch (failure) {
        error.textContent = sentence(failure.message);
        error.scrollIntoView({ block: 'nearest' });
      }
      element.removeAttribute('aria-busy');
    },
  }, fields, error, el('div', { class: 'buttons' }, buttons));
  return element;
}

/**
 * The values of a form's fields by name. The form must have no field for files.
 * @param {HTMLFormElement} element
 */
export const valuesOf = (element) => /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(element)));

/**
 * The only input with this name in a form or fieldset.
 * @param {HTMLFormElement | HTMLFieldSetElement} parent
 * @param {string} name
 */
export const inputOf = (parent, name) => /** @type {HTMLInputElement} */ (parent.elements.namedItem(name));

/**
 * Opens a modal dialog.
 * @param {string} title
 * @returns {Dialog}
 */
export function openDialog(title) {
  const body = el('div', { class: 'stack' });
  const close = () => dialog.close();
  const dialog = el('dialog', { class: 'sheet', 'aria-label': title },
    el('div', { class: 'heading' }, el('h2', {}, title), iconButton('remove', t('Close'), title, close)), body);
  const closed = new Promise((resolve) => {
    dialog.addEventListener('close', resolve);
  }).then(() => dialog.remove());
  const show = (...children) => {
    body.replaceChildren(...children.filter((child) => child));
    const control = find(body, 'input:not([readonly]), button');
    body.tabIndex = control ? -1 : 0; // the keyboard must be able to scroll it
    control?.focus();
  };
  document.body.append(dialog);
  dialog.showModal();
  return { show, close, closed };
}

/**
 * The last row of a dialog that only shows a result. `kind` is as for `button`.
 * @param {Dialog} dialog
 * @param {string} [kind]
 */
export const doneButton = (dialog, kind) => el('div', { class: 'buttons' }, button(t('Done'), dialog.close, kind));

/**
 * Asks before an action that cannot be undone. The dialog stays open with the error if `act` fails.
 * @param {string} title
 * @param {Content} text
 * @param {string} label
 * @param {() => unknown} act
 */
export function confirmAction(title, text, label, act) {
  const dialog = openDialog(title);
  dialog.show(form([el('p', {}, text)], [cancelButton(dialog), submit(label, 'danger')], async () => {
    await act();
    dialog.close();
  }));
}
