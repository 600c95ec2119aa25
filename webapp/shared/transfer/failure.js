// The errors that end a transfer.

/** A permanent error, with a message for the user. */
export class Failure extends Error {
}

/** The server answers this request only for a browser that is signed in. */
export class SignedOut extends Failure {
  constructor() {
    super('Sign in first: this server needs an account for that.');
  }
}
