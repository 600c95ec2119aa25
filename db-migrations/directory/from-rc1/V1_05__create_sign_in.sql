-- Sessions, failed sign-ins and second factors.

CREATE TABLE directory.session (
    id         uuid        NOT NULL PRIMARY KEY,
    hash       text        NOT NULL,
    old_hash   text,
    kind       text        NOT NULL CHECK (kind IN ('browser', 'program', 'key')),
    account    uuid        REFERENCES directory.account ON DELETE CASCADE,
    credential uuid        REFERENCES directory.credential ON DELETE CASCADE,
    creator    uuid        REFERENCES directory.account ON DELETE SET NULL,
    name       text        NOT NULL,
    client     cidr        NOT NULL,
    user_agent text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    used_at    timestamptz NOT NULL DEFAULT now(),
    max_idle   interval    NOT NULL,
    ends_at    timestamptz NOT NULL,
    provider   text        REFERENCES directory.provider ON DELETE CASCADE,
    request    uuid        UNIQUE
);

-- Find the sessions of an account, and those to delete when their credential is deleted.
CREATE INDEX session_by_account ON directory.session (account);
CREATE INDEX session_by_credential ON directory.session (credential);
CREATE INDEX session_by_creator ON directory.session (creator) WHERE creator IS NOT NULL;

COMMENT ON TABLE directory.session IS 'One row per browser or program that is signed in';
COMMENT ON COLUMN directory.session.id IS 'Random id; the first part of the cookie or refresh token';
COMMENT ON COLUMN directory.session.hash IS 'SHA-256 of the secret in the cookie, or in the newest refresh token';
COMMENT ON COLUMN directory.session.old_hash IS 'SHA-256 of the previous refresh token, whose reuse ends the session';
COMMENT ON COLUMN directory.session.kind IS
    'A browser has a cookie, a program has a refresh token; a key is sent as a cookie or as a token';
COMMENT ON COLUMN directory.session.account IS
    'Account that signed in; null: an administrator with a token or link of this node';
COMMENT ON COLUMN directory.session.credential IS 'Password or token that was used to sign in; null: a link';
COMMENT ON COLUMN directory.session.creator IS
    'Account that created the token or link which opened this session without an account; its reset ends the session';
COMMENT ON COLUMN directory.session.name IS 'Name of the account, token or link';
COMMENT ON COLUMN directory.session.client IS 'Address from which the client signed in; for IPv6 its /64 network';
COMMENT ON COLUMN directory.session.user_agent IS 'The client''s User-Agent header';
COMMENT ON COLUMN directory.session.created_at IS 'When the client signed in';
COMMENT ON COLUMN directory.session.used_at IS 'Last request, to the minute';
COMMENT ON COLUMN directory.session.max_idle IS 'The session ends after this time without a request';
COMMENT ON COLUMN directory.session.ends_at IS 'When the session ends at the latest';
COMMENT ON COLUMN directory.session.provider IS 'Identity provider through which the account signed in; null: none';
COMMENT ON COLUMN directory.session.request IS
    'Id in the first refresh token of a program that a person has allowed in a browser; null: another sign-in';

CREATE TABLE directory.sign_in_failure (
    counter   bytea       NOT NULL PRIMARY KEY,
    failures  integer     NOT NULL,
    failed_at timestamptz NOT NULL
);

COMMENT ON TABLE directory.sign_in_failure IS
    'Counters of wrong passwords and tokens; too many cause a lock-out. Delete the rows to end it';
COMMENT ON COLUMN directory.sign_in_failure.counter IS
    'SHA-256 of what is counted: an address, a target (account or link), or both together';
COMMENT ON COLUMN directory.sign_in_failure.failures IS 'Failed attempts within 15 minutes';
COMMENT ON COLUMN directory.sign_in_failure.failed_at IS 'When the first of them failed, or the lock-out began';

CREATE TABLE directory.second_factor (
    account         uuid   NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    secret          text   NOT NULL,
    confirmed_at    timestamptz,
    last_step       bigint NOT NULL DEFAULT 0,
    recovery_hashes text[] NOT NULL DEFAULT '{}',
    failures        integer NOT NULL DEFAULT 0,
    locked_until    timestamptz
);

COMMENT ON TABLE directory.second_factor IS 'One row per account with an authenticator app (TOTP, RFC 6238)';
COMMENT ON COLUMN directory.second_factor.account IS 'The account';
COMMENT ON COLUMN directory.second_factor.secret IS 'The key that the app has, encrypted with the master key (JWE)';
COMMENT ON COLUMN directory.second_factor.confirmed_at IS
    'When the first code was typed; null: the set-up is not finished, and the row has no effect';
COMMENT ON COLUMN directory.second_factor.last_step IS
    'Time step of the last accepted code; only later ones are accepted, so each code works once';
COMMENT ON COLUMN directory.second_factor.recovery_hashes IS 'SHA-256 of the unused recovery codes, with the account';
COMMENT ON COLUMN directory.second_factor.failures IS 'Wrong codes of the app since the last right code';
COMMENT ON COLUMN directory.second_factor.locked_until IS 'Until when only recovery codes are accepted; null: no lock';
