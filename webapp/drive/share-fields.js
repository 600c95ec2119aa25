// The fields with which a share is created or changed, and the members of the API that their values stand for. `rules`
// is what administrators demand of links, or NO_RULES. `share` is the share that is being changed, if any.

import { el } from '../shared/dom.js';
import { day } from '../shared/format.js';
import { VERBATIM, endField, endsAt, field, inputOf, option, valuesOf } from '../shared/forms.js';
import { t } from '../shared/language.js';
import { isFolder } from '../shared/shares.js';

export const NO_RULES = { LinksNeedPassword: false, MaxLinkDays: null, MayLink: true };

const READ = ['see read', t('See and download')];
const ADD = ['see read add', t('See, download and add files')];
const EDIT = ['see read add change delete', t('See, download, add, change and delete')];
const CHANGE = ['see read change', t('See, download and change')];
const COLLECT = ['add', t('Only add files'), t('They do not see what is in the folder')];
const CUSTOM = ['custom', t('Custom rights')];
const RIGHTS = { see: t('See'), read: t('Download'), add: t('Add'), change: t('Change'), delete: t('Delete') };
const ON_DATE = 'date';
const UNCHANGED = 'unchanged';

/** The field `rights`, and one checkbox per right. The checkboxes appear when the last option is chosen. */
export function rightsField(legend, target, granted = READ[0].split(' ')) {
  const choices = isFolder(target) ? [READ, ADD, EDIT, COLLECT, CUSTOM] : [READ, CHANGE, CUSTOM];
  const text = Object.keys(RIGHTS).filter((name) => granted.includes(name)).join(' ');
  const chosen = choices.find(([value]) => value === text) ?? CUSTOM;
  const ticked = chosen === CUSTOM ? granted : ['see'];
  const boxes = el('div', { class: 'single-rights' },
    Object.entries(RIGHTS).filter(([name]) => name !== 'add' || isFolder(target))
      .map(([name, label]) => option(label, { type: 'checkbox', name, checked: ticked.includes(name) })));
  const update = () => {
    const see = inputOf(fields, 'see');
    boxes.hidden = fields.querySelector('[name=rights]:checked').getAttribute('value') !== CUSTOM[0];
    see.disabled = ['read', 'change', 'delete'].some((name) => inputOf(fields, name).checked); // these imply see
    see.checked ||= see.disabled;
  };
  const fields = el('fieldset', { change: update }, el('legend', {}, legend),
    choices.map(([value, label, hint]) =>
      option(label, { type: 'radio', name: 'rights', value, checked: value === chosen[0] }, hint)
    ), boxes);
  update();
  return fields;
}

export const chosenRights = (values) => (values.rights === CUSTOM[0]
  ? Object.keys(RIGHTS).filter((name) => values[name])
  : values.rights.split(' '));

/** The field `days`, and the field `date`, which appears when the last option of `days` is chosen. */
export function endFields({ MaxLinkDays: most }, share) {
  const days = endField();
  const choices = days.control;
  const date = field(t('Last day'), {
    name: 'date',
    type: 'date',
    required: true,
    min: isoDay(Date.now()),
    max: most && isoDay(endsAt(most)),
  });
  if (most) {
    [...choices.options].filter(({ value }) => !value || Number(value) >= most).forEach((one) => one.remove());
    choices.append(
      el('option', { value: most }, t('{days, plural, one {In # day} other {In # days}}', { days: most })),
    );
    choices.value = most;
  }
  if (share?.EndsAt && share.State !== 'ended') {
    choices.prepend(el('option', { value: UNCHANGED }, t('Unchanged ({date})', { date: day(share.EndsAt) })));
    choices.value = UNCHANGED;
  } else if (share?.EndsAt && !most) {
    choices.value = '7';
  }
  choices.append(el('option', { value: ON_DATE }, t('On a date')));
  const update = () => {
    date.hidden = choices.value !== ON_DATE;
    date.control.disabled = date.hidden;
  };
  days.addEventListener('change', update);
  update();
  return [days, date];
}

/**
 * A time, null for no end, or undefined if the end stays as it is.
 * @param {Record<string, string>} values
 */
export function chosenEnd({ days, date }) {
  if (days === UNCHANGED) {
    return undefined;
  }
  return days === ON_DATE ? new Date(`${date}T23:59:59`).toISOString() : endsAt(days) ?? null;
}

/** The field `note`. `more` are further fields, which are folded away with it unless one has a value. */
export const noteFields = (title, share, ...more) =>
  el('details', { open: Boolean(share?.Note || share?.Label || share?.HidesDownload) }, el('summary', {}, title),
    el('div', { class: 'stack' },
      el('label', { class: 'labelled' }, t('Note for the recipients'),
        el('textarea', { name: 'note', rows: 2, maxlength: 1000 }, share?.Note ?? '')), more));

/** The password, end, download limit, note and label of a link. */
export function linkFields(rules, share) {
  const { HasPassword = false, MaxDownloads, Downloads = 0 } = share ?? {};
  const required = rules.LinksNeedPassword && !HasPassword;
  const placeholder = HasPassword ? t('Unchanged') : t('password|None');
  return [
    el('div', { class: 'columns' },
      field(HasPassword ? t('New password') : t('Password'), {
        name: 'password',
        required,
        placeholder: required ? t('Required') : placeholder,
        ...VERBATIM,
      }), endFields(rules, share),
      field(t('Download limit'), {
        name: 'limit',
        type: 'number',
        min: Math.max(1, Downloads),
        value: MaxDownloads,
        placeholder: t('No limit'),
      })),
    HasPassword && !rules.LinksNeedPassword && option(t('Remove the password'), { type: 'checkbox', name: 'open' }),
    (rules.LinksNeedPassword || rules.MaxLinkDays) && el('p', { class: 'soft' }, demandsOf(rules)),
    noteFields(t('Note and more options'), share,
      field(t('Label'), { name: 'label', maxlength: 255, value: share?.Label },
        t('Tells your links apart. Visitors do not see it.')),
      option(t('Hide the download button'), { type: 'checkbox', name: 'hide', checked: share?.HidesDownload },
        t('This does not prevent copying: whatever a browser shows, it can also save.'))),
  ].filter(Boolean);
}

function demandsOf({ LinksNeedPassword, MaxLinkDays: days }) {
  if (!days) {
    return t('On this drive, links must have a password.');
  }
  return LinksNeedPassword
    ? t('On this drive, links must have a password and end within {days, plural, one {# day} other {# days}}.', {
      days,
    })
    : t('On this drive, links must end within {days, plural, one {# day} other {# days}}.', { days });
}

/** The members for linkFields. */
export const chosenTerms = (values) => ({
  Password: values.password || (values.open ? null : undefined),
  MaxDownloads: values.limit && chosenRights(values).includes('read') ? Number(values.limit) : null,
  Label: values.label,
  HidesDownload: 'hide' in values,
});

/** Shows the download limit in a form with linkFields only while the rights allow downloads. Returns the form. */
export function withLimitForDownloads(form) {
  const update = () => {
    form.elements.limit.parentNode.hidden = !chosenRights(valuesOf(form)).includes('read');
  };
  form.addEventListener('change', update);
  update();
  return form;
}

const isoDay = (at) => new Date(at).toLocaleDateString('sv'); // Swedish dates are ISO 8601
