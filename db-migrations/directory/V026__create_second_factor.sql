-- Second factors, which accounts must have one, and whether e-mail works.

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

ALTER TABLE directory.policy ADD COLUMN second_factor text NOT NULL DEFAULT 'nobody'
    CHECK (second_factor IN ('nobody', 'administrators', 'everybody'));

COMMENT ON COLUMN directory.policy.second_factor IS 'Which accounts must have a second factor';

CREATE TABLE directory.mail_status (
    only_one  boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    sent_at   timestamptz,
    failed_at timestamptz,
    recipient text,
    failure   text
);

COMMENT ON TABLE directory.mail_status IS 'At most one row: the last e-mail that any node sent, and the last failure';
COMMENT ON COLUMN directory.mail_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.mail_status.sent_at IS 'When a mail server last accepted an e-mail; null: never';
COMMENT ON COLUMN directory.mail_status.failed_at IS 'When an e-mail last failed; null: never';
COMMENT ON COLUMN directory.mail_status.recipient IS 'Address of the e-mail that failed';
COMMENT ON COLUMN directory.mail_status.failure IS 'Why it failed';
