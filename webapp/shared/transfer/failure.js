// The errors that end a transfer.

/** A permanent error, with a message for the user. */
export class Failure extends Error {
}

/** A quota, or the share of clients that have not signed in, has no room for a resumable upload. */
export class OverQuota extends Failure {
}

/** The server answers this request only for a browser that is signed in. */
export class SignedOut extends Failure {
  constructor() {
    super('Sign in first: this server needs an account for that.');
  }
}
