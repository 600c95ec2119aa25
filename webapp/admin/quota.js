// The field for a quota, which people enter in GB.

import { field } from '../shared/forms.js';
import { GB } from './format.js';

/** A field with the name "quota". `bytes` is null for no limit. */
export const quotaField = (label, bytes, hint) =>
  field(label, {
    name: 'quota',
    type: 'number',
    min: 0,
    max: 1e6,
    step: 'any',
    placeholder: 'No limit',
    value: bytes === null ? null : bytes / GB,
  }, hint);

/**
 * Returns the quota in the values of a form: bytes, or null for no limit.
 * @param {Record<string, string>} values
 */
export const quotaOf = ({ quota }) => (quota === '' ? null : Math.round(Number(quota) * GB));
