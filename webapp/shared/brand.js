// What an administrator has chosen to call this drive. Its logo is always at `lib/logo`, and may be wide.

import site from '../lib/site.js';
import { t } from './language.js';

/** The name of the drive, as people see it. */
export const driveName = site.Brand.Name;

/** The links to the legal notice and the privacy policy that are set, as pairs of a label and an http(s) URL. */
export const legalLinks = () =>
  [
    [t('Legal notice'), site.Brand.LegalNotice],
    [t('Privacy policy'), site.Brand.PrivacyPolicy],
  ].filter(([, url]) => url);
