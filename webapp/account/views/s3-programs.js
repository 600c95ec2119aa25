// The endpoint of S3, and the lines that connect common programs to it.

import { el } from '../../shared/dom.js';
import { copyButton } from '../../shared/forms.js';
import { helpLink } from '../../shared/help.js';
import { t } from '../../shared/language.js';

/** Returns the endpoint, or null if the server has none. `address` is the member S3Address of the account. */
export function s3Endpoint(address) {
  if (!address) {
    return null;
  }
  const url = new URL('../../', import.meta.url);
  url.hostname = address.Host ?? url.hostname;
  url.port = address.Port ?? url.port;
  return url.pathname === '/' ? url.origin : `${url.href}s3`;
}

/** Shows the lines for a new key. `folder` is the one to which the key is limited, if any. */
export function s3Programs(endpoint, { User: id, Secret: secret }, folder) {
  const url = quoted(endpoint);
  const key = `export AWS_ACCESS_KEY_ID=${id} AWS_SECRET_ACCESS_KEY=${secret}`;
  const repository = `s3:${endpoint}/${folder?.replace(/\/$/, '') || 'backup'}`;
  const hasPath = new URL(endpoint).pathname !== '/'; // which restic and mc do not accept
  const programs = {
    'AWS CLI': [`${key} AWS_DEFAULT_REGION=us-east-1`, `aws --endpoint-url ${url} s3 ls`],
    rclone: [
      `rclone config create drive s3 provider=Other endpoint=${url} access_key_id=${id} secret_access_key=${secret}`,
      'rclone lsd drive:',
    ],
    ...!hasPath && {
      restic: [key, `export RESTIC_REPOSITORY=${quoted(repository)}`, 'restic init'],
      mc: [`mc alias set drive ${url} ${id} ${secret}`, 'mc ls drive'],
    },
  };
  return el('div', { class: 'stack' },
    el('p', {}, t('Choose path-style addresses, and any region.'), ' ', t('Or paste these lines into a terminal:')),
    Object.entries(programs).map(([name, lines]) => program(name, lines)),
    el('p', {}, helpLink('docs/use/s3.html', t('How to set up S3 programs'))));
}

function program(name, lines) {
  const toggle = ({ target }) => target.open && target.scrollIntoView({ block: 'nearest' });
  return el('details', { name: 'program', toggle }, el('summary', { translate: 'no' }, name),
    el('div', { class: 'stack' }, el('pre', { class: 'commands' }, lines.map((line) => el('span', {}, line))),
      el('div', { class: 'buttons' }, copyButton(t('Copy commands'), lines.join('\n'), '', name))));
}

const quoted = (word) => (/^[\w.:/@+=-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`);
