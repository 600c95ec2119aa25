// The language of the page. The server has chosen it, and sends its catalogue. CONTRIBUTING.md says how to write a
// message.

import site from '../lib/site.js';

/** @import { Child } from './dom.js' */

const COOKIE = 'apidrive-language';
const COOKIE_LIFETIME = 400 * 86_400; // s; the longest that browsers allow
const CONTEXT = /^[a-z ]+\|/;
const PLURAL = /\{(\w+), plural,((?: \w+ \{(?:[^{}]|\{\w+\})*\})+)\}/g;
const PLURAL_FORM = /(\w+) \{((?:[^{}]|\{\w+\})*)\}/g;
const PLACEHOLDER_OR_TAG = /(\{\w+\}|<\w+>.*?<\/\w+>)/;

/** The admin page and the documentation are English in every browser. A worker has no document. */
const isEnglish = globalThis.document?.documentElement.lang === 'en';
const translations = new Map(isEnglish ? [] : Object.entries(site.Translations));

/** The ISO 639-1 code of the page's language. */
export const language = isEnglish ? 'en' : site.Language;

/** The locale for `Intl`: the language, with the browser's region for it if there is one. */
export const locale = navigator.languages.find((tag) => new RegExp(`^${language}-[A-Z]{2}$`).test(tag))
  ?? (language === 'en' ? 'en-GB' : language);

const numbers = new Intl.NumberFormat(locale);
const plurals = new Intl.PluralRules(locale);

/**
 * Translates a message, and inserts the values. Numbers are formatted for the locale.
 * @param {string} message a literal in ICU MessageFormat, with `{name}` and
 *   `{name, plural, one {# file} other {# files}}`. A prefix as in `noun|Share` tells two meanings apart.
 * @param {Record<string, string | number>} [values]
 */
export const t = (message, values = {}) => rich(message, values).join('');

/**
 * Translates a message with markup, and returns children for `el`. A value may be an element. For `<b>text</b>`, the
 * value `b` is a function that makes the element from the children.
 * @param {string} message as for `t`
 * @param {Record<string, Child | ((...children: Child[]) => Node)>} values
 * @returns {Child[]}
 */
export function rich(message, values) {
  const text = translations.get(message) ?? message.replace(CONTEXT, '');
  return insert(text.replace(PLURAL, (_, name, forms) => chooseForm(forms, name, values[name])), values);
}

function chooseForm(forms, name, count) {
  const byCategory = new Map(Array.from(forms.matchAll(PLURAL_FORM), ([, category, form]) => [category, form]));
  return (byCategory.get(plurals.select(count)) ?? byCategory.get('other')).replaceAll('#', `{${name}}`);
}

function insert(text, values) {
  return text.split(PLACEHOLDER_OR_TAG).map((part, index) => {
    if (index % 2 === 0) {
      return part;
    }
    const [, name, inner] = /^\{(\w+)\}$/.exec(part) ?? /^<(\w+)>(.*)<\/\w+>$/.exec(part);
    const value = values[name];
    if (typeof value === 'function') {
      return value(...insert(inner, values));
    }
    return typeof value === 'number' ? numbers.format(value) : value;
  });
}

/** The codes of the languages to choose from. */
export const languages = site.Languages;

/**
 * What a language calls itself, such as "Français".
 * @param {string} code
 */
export function nameOfLanguage(code) {
  const name = new Intl.DisplayNames(code, { type: 'language' }).of(code);
  return name.charAt(0).toLocaleUpperCase(code) + name.slice(1);
}

/** The code of the language that was chosen in this browser; null if the pages follow the browser's settings. */
export const chosenLanguage = () => new RegExp(`(?:^|; )${COOKIE}=(\\w+)`).exec(document.cookie)?.[1] ?? null;

/**
 * Shows the pages that this browser opens from now on in this language.
 * @param {string | null} code null to follow the browser's settings
 */
export function chooseLanguage(code) {
  const path = new URL('..', import.meta.url).pathname;
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API needs https
  document.cookie = `${COOKIE}=${code ?? ''}; Path=${path}; Max-Age=${code ? COOKIE_LIFETIME : 0}; SameSite=Lax`;
}
