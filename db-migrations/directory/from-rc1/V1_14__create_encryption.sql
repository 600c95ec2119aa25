-- Spaces whose names and contents clients encrypt. A node only stores the envelopes of the keys; it can open none.

CREATE TABLE directory.account_key (
    account         uuid  NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    public_key      bytea NOT NULL CHECK (octet_length(public_key) = 65),
    by_password     bytea NOT NULL CHECK (octet_length(by_password) <= 512),
    by_recovery_key bytea NOT NULL CHECK (octet_length(by_recovery_key) <= 512)
);

COMMENT ON TABLE directory.account_key IS 'One row per account that has a key pair for encrypted spaces';
COMMENT ON COLUMN directory.account_key.account IS 'Account that owns the key pair';
COMMENT ON COLUMN directory.account_key.public_key IS 'Public key: a point of P-256, uncompressed';
COMMENT ON COLUMN directory.account_key.by_password IS
    'Private key, encrypted by a client with the encryption password';
COMMENT ON COLUMN directory.account_key.by_recovery_key IS 'Private key, encrypted by a client with the recovery key';

CREATE TABLE directory.space_key (
    space    integer NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    account  uuid    NOT NULL REFERENCES directory.account_key ON DELETE CASCADE,
    sender   text    NOT NULL,
    envelope bytea   NOT NULL CHECK (octet_length(envelope) <= 512),
    PRIMARY KEY (space, account)
);

COMMENT ON TABLE directory.space_key IS 'One row per encrypted space and account that has its key';
COMMENT ON COLUMN directory.space_key.space IS 'Space that the key encrypts';
COMMENT ON COLUMN directory.space_key.account IS 'Account that can open the envelope';
COMMENT ON COLUMN directory.space_key.sender IS 'Name of the account that stored the envelope';
COMMENT ON COLUMN directory.space_key.envelope IS
    'Key of the space, encrypted by a client for the account''s key pair';
