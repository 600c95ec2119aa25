// The errors that end a transfer.

import { t } from '../language.js';

/** A permanent error, with a message for the user. */
export class Failure extends Error {
}

/** The message for any error that ends a transfer. */
export const reasonOf = (
  failure,
) => (failure instanceof Failure ? failure.message : t('Unexpected error: {error}', { error: String(failure) }));

/** A quota, or the share of clients that have not signed in, has no room for a resumable upload. */
export class OverQuota extends Failure {
}

/** The server answers this request only for a browser that is signed in. */
export class SignedOut extends Failure {
  constructor() {
    super(t('Sign in first: this server needs an account for that.'));
  }
}
