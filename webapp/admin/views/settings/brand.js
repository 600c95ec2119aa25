// The name, logo, colour and legal links of the drive.

import { VERBATIM, button, confirmAction, field, form, inputOf, submit, valuesOf } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, intro } from '../../dom.js';
import { convertLogo, pngUrl } from './logo.js';

const DEFAULT_NAME = 'API Drive';
const DEFAULT_COLOUR = '#0d5f5a';
const DEFAULT_LOGO = '../shared/logo.svg';
const NO_PICTURES = { Logo: null, Icon: null };

export const brand = {
  title: 'Your drive',
  help: 'docs/administer/your-drive.html',
  async show(view) {
    const saved = await api.get('brand');
    const preview = el('div', { class: 'stack', 'aria-label': 'Preview', role: 'img' });
    view.replaceChildren(
      intro('Your name, logo and colour appear on all pages, on links, in e-mails and in the sync apps.'),
      el('div', { class: 'pair' }, card('Your drive', brandForm(saved, preview)), card('Preview', preview)),
    );
  },
};

/** The page is loaded again, so that it shows the change itself. */
const save = (chosen) => api.put('brand', chosen).then(() => location.reload());

const confirmReset = () =>
  confirmAction('Go back to the defaults?', 'This removes your name, logo, colour and links.', 'Use the defaults',
    () => save({}));

const urlField = (label, name, value) =>
  field(label, { name, value, type: 'url', pattern: 'https?://.*', placeholder: 'https://', ...VERBATIM });

function brandForm(saved, preview) {
  /** @type {Promise<{Logo: string | null, Icon: string | null}>} */
  let pictures = Promise.resolve({ Logo: saved.Logo, Icon: saved.Icon });
  let updates = 0;
  const file = el('input', {
    type: 'file',
    hidden: true,
    accept: '.png,.jpg,.jpeg,.svg',
    change: () => useFile(file.files[0]),
  });
  const removal = button('Remove the logo', () => useFile(null));
  const fields = form([
    field('Name', { name: 'Name', value: saved.Name, maxlength: 64, placeholder: DEFAULT_NAME, autocomplete: 'off' }),
    el('div', { class: 'labelled' }, 'Logo',
      el('div', { class: 'buttons' }, button('Choose a logo', () => file.click()), removal, file),
      el('small', {}, 'A PNG, JPEG or SVG file. It may be wide.')),
    field('Colour', { name: 'Colour', type: 'color', value: saved.Colour ?? DEFAULT_COLOUR },
      'Links and buttons get a darker or lighter shade of it if they would be hard to read.'),
    urlField('Link to your legal notice', 'LegalNotice', saved.LegalNotice),
    urlField('Link to your privacy policy', 'PrivacyPolicy', saved.PrivacyPolicy),
  ], [button('Use the defaults', confirmReset), submit('Save')], async () => save(await chosen()));

  async function chosen() {
    const { Name, Colour, LegalNotice, PrivacyPolicy } = valuesOf(fields);
    return {
      Name: Name.trim() || null,
      Colour: Colour === DEFAULT_COLOUR ? null : Colour,
      LegalNotice: LegalNotice || null,
      PrivacyPolicy: PrivacyPolicy || null,
      ...await pictures,
    };
  }

  /** A file that is no picture leaves the logo as it was. */
  async function useFile(picked) {
    const before = pictures;
    const error = fields.querySelector('.error');
    error.textContent = '';
    pictures = !picked ? Promise.resolve(NO_PICTURES) : convertLogo(picked).catch((failure) => {
      error.textContent = failure.message;
      return before;
    });
    file.value = '';
    await update();
  }

  async function update() {
    const own = ++updates;
    const [values, shades] = await Promise.all([
      chosen(),
      api.get(`brand/shades/${inputOf(fields, 'Colour').value.slice(1)}`).catch(() => null),
    ]);
    if (own === updates) {
      removal.hidden = !values.Logo;
      preview.replaceChildren(sample('light', values, shades?.Light), sample('dark', values, shades?.Dark));
    }
  }

  // A colour picker sends an input event for each move of the pointer.
  fields.addEventListener('input', ({ target }) => target === inputOf(fields, 'Colour') || update());
  inputOf(fields, 'Colour').addEventListener('change', update);
  update();
  return fields;
}

/** The page of a link in small, in the colour scheme light or dark. */
function sample(scheme, { Name, Logo, LegalNotice, PrivacyPolicy }, accent) {
  const src = Logo ? pngUrl(Logo) : DEFAULT_LOGO;
  const page = el('div', { class: 'stack sample' },
    el('div', { class: 'brand' }, el('img', { src, alt: '', height: 28, load: () => URL.revokeObjectURL(src) }),
      Name ?? DEFAULT_NAME), el('p', {}, 'Mara has shared ', el('u', {}, 'Offer.pdf'), ' with you.'),
    el('div', {}, el('span', { class: 'button primary' }, 'Download')),
    el('small', {}, [LegalNotice && 'Legal notice', PrivacyPolicy && 'Privacy policy'].filter(Boolean).join(' · ')));
  page.style.colorScheme = scheme;
  page.style.setProperty('--accent', accent ?? '');
  page.style.setProperty('--logo-ground', Logo ? 'white' : 'none');
  return page;
}
