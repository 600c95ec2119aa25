// Says where files are stored, and which losses they survive.

import { t } from '../../../shared/language.js';

/** For each location but the object store: a number of its stores, and what the loss of some of them means. */
export const PLACES = {
  servers: {
    counted: (count) => t('{count, plural, one {# server} other {# servers}}', { count }),
    survives: (count) =>
      t('They survive the loss of any {count, plural, one {one server} other {# servers}}.', { count }),
    loses: t('Losing one server loses files.'),
    stored: (form) => t('Files are stored as {form} on the servers.', { form }),
  },
  members: {
    counted: (count) => t('{count, plural, one {# computer} other {# computers}}', { count }),
    survives: (count) =>
      t('They survive the loss of any {count, plural, one {one computer} other {# computers}}.', { count }),
    loses: t('Losing one computer loses files.'),
    stored: (form) => t('Files are stored as {form} on your computers.', { form }),
  },
  clouds: {
    counted: (count) => t('{count, plural, one {# cloud} other {# clouds}}', { count }),
    survives: (count) =>
      t('They survive the loss of any {count, plural, one {one cloud} other {# clouds}}.', { count }),
    loses: t('Losing one cloud loses files.'),
    stored: (form) => t('Files are stored as {form} in your cloud storage.', { form }),
  },
  external: {
    counted: (count) => t('{count, plural, one {# place} other {# places}}', { count }),
    survives: (count) =>
      t('They survive the loss of any {count, plural, one {one place} other {# places}}.', { count }),
    loses: t('Losing one place loses files.'),
    stored: (form) => t('Files are stored as {form} on your computers and in your cloud storage.', { form }),
  },
};

/** Says what it means that `spare` stores of a location may fail. */
export const survival = (location, spare) => (spare > 0 ? PLACES[location].survives(spare) : PLACES[location].loses);

/** Describes the status of a space's storage in two sentences. */
export const summaryOf = (status) => `${placement(status)} ${safety(status)}`;

function placement({ Policy: { Location, DataPieces: data, ParityPieces: parity }, Servers, WaitingBytes }) {
  if (Location === 'object_store') {
    return WaitingBytes > 0
      ? t('Files of 1 MiB or more are moving to the storage for large files. Smaller ones stay on the servers.')
      : t('Files of 1 MiB or more are in the storage for large files. Smaller ones stay on the servers.');
  }
  const count = Location === 'servers' ? Math.min(1 + parity, Servers) : 1 + parity;
  const form = data > 1
    ? t('{data} + {parity} pieces', { data, parity })
    : t('{count, plural, one {# copy} other {# copies}}', { count });
  if (WaitingBytes > 0) {
    return t('Files are moving to the storage that was chosen, as {form}.', { form });
  }
  return Location === 'servers' && Servers === 1
    ? t('Files are stored as {form} on this server.', { form })
    : PLACES[Location].stored(form);
}

function safety({ State, Policy, Servers, SurvivedLosses, HasLostFiles }) {
  const isInObjectStore = Policy.Location === 'object_store';
  switch (State) {
    case 'unreadable':
      return HasLostFiles
        ? t('Some came back from a backup, but their contents are gone.')
        : t('Some cannot be read until the storage that failed works again.');
    case 'degraded':
      return t('Some copies or pieces are missing, or are being checked.');
    case 'unknown':
      return t('The servers have yet to check that all copies are there.');
    case 'unprotected':
      return Servers === 1 && (isInObjectStore || Policy.Location === 'servers')
        ? t('If this server fails, only a backup restores your files.')
        : t('Some files have no spare copy.');
    default:
      return survival(isInObjectStore ? 'servers' : Policy.Location, SurvivedLosses);
  }
}
