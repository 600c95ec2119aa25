// The words of an alert, for the news of a person and for the overview of administrators.

import { t } from './language.js';

const MANY_FILES = 50; // the server raises an alert above this number

/** Says which device, key or link has raised the alert. */
export function alertTitle({ Kind, Name, Owner }) {
  const title = Name ? namedTitle(Kind, Name) : unnamedTitle(Kind);
  return Owner ? `${Owner} · ${title}` : title;
}

function namedTitle(kind, name) {
  const count = MANY_FILES;
  return {
    device: t('The device “{name}” has overwritten or deleted more than {count} files', { name, count }),
    link: t('The link “{name}” has overwritten or deleted more than {count} files', { name, count }),
    key: t('The key “{name}” has overwritten or deleted more than {count} files', { name, count }),
  }[kind] ?? unnamedTitle(kind);
}

const unnamedTitle = (kind) => (kind === 'link'
  ? t('A link has overwritten or deleted more than {count} files', { count: MANY_FILES })
  : t('A browser or program has overwritten or deleted more than {count} files', { count: MANY_FILES }));

/** The fragment at which the Files page offers to disconnect the actor and to undo its changes. */
export const alertHash = ({ Actor, Since }) => `#undo=${Actor}&since=${Since}&disconnect=1`;
