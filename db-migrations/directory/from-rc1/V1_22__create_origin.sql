-- What outlasts the credential that set it up. The columns from `share` on repeat `target`, so that a foreign key
-- deletes the row with the thing that it describes. `credential` has no foreign key: it must survive a revocation.
CREATE TABLE directory.origin (
    number          bigint      NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    kind            text        NOT NULL CHECK (kind IN ('share', 'store', 'storage-policy', 'settings', 'application',
        'email', 'token', 'encryption-key', 'account', 'administrator', 'member', 'join-token', 'webhook',
        'lifecycle', 'object-lock', 'provider', 'role')),
    target          uuid        NOT NULL,
    space           integer     REFERENCES directory.space ON DELETE CASCADE,
    first_space     integer,
    account         uuid        REFERENCES directory.account ON DELETE SET NULL,
    actor           text        NOT NULL,
    credential      uuid,
    credential_kind text        NOT NULL,
    credential_name text        NOT NULL,
    client          cidr        NOT NULL,
    created_at      timestamptz NOT NULL DEFAULT now(),
    needs_review    boolean     NOT NULL,
    saved           jsonb       NOT NULL DEFAULT '{}',
    share           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'share' THEN target END) STORED,
    lifecycle       uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'lifecycle' THEN target END) STORED
        REFERENCES directory.lifecycle (id) ON DELETE CASCADE,
    store           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'store' THEN target END) STORED
        REFERENCES directory.store ON DELETE CASCADE,
    application     uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'application' THEN target END) STORED
        REFERENCES directory.application ON DELETE CASCADE,
    token           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'token' THEN target END) STORED
        REFERENCES directory.credential ON DELETE CASCADE,
    webhook         uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'webhook' THEN target END) STORED
        REFERENCES directory.webhook ON DELETE CASCADE,
    person          uuid        GENERATED ALWAYS AS (
        CASE WHEN kind IN ('email', 'encryption-key', 'account', 'administrator', 'member', 'role') THEN target END)
        STORED REFERENCES directory.account ON DELETE CASCADE,
    provider        uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'provider' THEN target END) STORED
        REFERENCES directory.provider (id) ON DELETE CASCADE,
    FOREIGN KEY (space, share) REFERENCES directory.share (space, id) ON DELETE CASCADE
);

-- Find the rows of a thing, those of an account, and those that wait for a review.
CREATE INDEX origin_by_target ON directory.origin (target, space);
CREATE INDEX origin_by_account ON directory.origin (account);
CREATE INDEX origin_to_review ON directory.origin (account, number) WHERE needs_review;
-- Find the rows to delete with their thing.
CREATE INDEX origin_by_share ON directory.origin (space, share);
CREATE INDEX origin_by_lifecycle ON directory.origin (lifecycle) WHERE lifecycle IS NOT NULL;
CREATE INDEX origin_by_store ON directory.origin (store) WHERE store IS NOT NULL;
CREATE INDEX origin_by_application ON directory.origin (application) WHERE application IS NOT NULL;
CREATE INDEX origin_by_token ON directory.origin (token) WHERE token IS NOT NULL;
CREATE INDEX origin_by_webhook ON directory.origin (webhook) WHERE webhook IS NOT NULL;
CREATE INDEX origin_by_person ON directory.origin (person) WHERE person IS NOT NULL;

COMMENT ON TABLE directory.origin IS
    'One row per share, store or other thing that a client has set up: who did it, and with which credential';
COMMENT ON COLUMN directory.origin.number IS 'Position in the order in which things were set up';
COMMENT ON COLUMN directory.origin.kind IS 'What was set up';
COMMENT ON COLUMN directory.origin.target IS
    'Id of the thing; all zeros for the storage policy or settings of a space';
COMMENT ON COLUMN directory.origin.space IS 'Space that the thing belongs to; null: none';
COMMENT ON COLUMN directory.origin.first_space IS
    'Space in which the account set up a share that has moved since; null: it has not moved';
COMMENT ON COLUMN directory.origin.account IS
    'Account whose reset suspends the thing; for a token of the drive, its creator; null: none, or it has left';
COMMENT ON COLUMN directory.origin.actor IS 'Name of the account, token or link that set the thing up';
COMMENT ON COLUMN directory.origin.credential IS
    'Credential that was sent or opened the session, maybe deleted by now; null: none, or the owner has decided';
COMMENT ON COLUMN directory.origin.credential_kind IS 'Kind of that credential, or provider, or new-account';
COMMENT ON COLUMN directory.origin.credential_name IS 'Name of that credential';
COMMENT ON COLUMN directory.origin.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN directory.origin.created_at IS 'When the thing was set up or last changed';
COMMENT ON COLUMN directory.origin.needs_review IS 'Whether a person must decide to keep or remove the thing';
COMMENT ON COLUMN directory.origin.saved IS
    'Values that the last suspension took away; keeping the thing restores them';
COMMENT ON COLUMN directory.origin.share IS 'The target, if it is a share';
COMMENT ON COLUMN directory.origin.lifecycle IS 'The target, if it is the lifecycle rules of a bucket';
COMMENT ON COLUMN directory.origin.store IS 'The target, if it is a store';
COMMENT ON COLUMN directory.origin.application IS 'The target, if it is an application';
COMMENT ON COLUMN directory.origin.token IS 'The target, if it is a token or link that an administrator created';
COMMENT ON COLUMN directory.origin.webhook IS 'The target, if it is a webhook';
COMMENT ON COLUMN directory.origin.person IS 'The target, if it is an account';
COMMENT ON COLUMN directory.origin.provider IS 'The target, if it is an identity provider';
