-- Accounts and groups, with their OAuth applications and credentials.

CREATE TABLE directory.account (
    account                 uuid             NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    name                    text COLLATE "C" NOT NULL UNIQUE CHECK (name ~ '^[a-z0-9][a-z0-9._-]{0,63}$'),
    display_name            text             NOT NULL CHECK (length(display_name) BETWEEN 1 AND 64),
    email                   text             CHECK (length(email) <= 254),
    is_group                boolean          NOT NULL,
    is_administrator        boolean          NOT NULL,
    is_disabled             boolean          NOT NULL DEFAULT false,
    is_paused               boolean          NOT NULL DEFAULT false,
    created_at              timestamptz      NOT NULL DEFAULT now(),
    reset_at                timestamptz,
    sponsors                text[]           NOT NULL DEFAULT '{}',
    is_disabled_by_provider boolean          NOT NULL DEFAULT false,
    provider_email          text,
    CHECK (NOT is_group OR NOT (is_administrator OR is_disabled))
);

-- Partial, so that the address is no key: a reset that removes it would wait for each check of a foreign key.
CREATE UNIQUE INDEX account_by_email ON directory.account (email) WHERE email IS NOT NULL;
-- Finds the recent resets, after which running downloads check their rights again.
CREATE INDEX account_by_reset ON directory.account (reset_at) WHERE reset_at IS NOT NULL;

COMMENT ON TABLE directory.account IS 'One row per account of a person, and per group';
COMMENT ON COLUMN directory.account.account IS 'Random id; a new account with a deleted one''s name has another id';
COMMENT ON COLUMN directory.account.name IS 'Name for signing in, and name of the space';
COMMENT ON COLUMN directory.account.display_name IS 'Name that other people see';
COMMENT ON COLUMN directory.account.email IS 'Address for signing in and for reset links, in lower case; not verified';
COMMENT ON COLUMN directory.account.is_group IS 'Whether this is a group, which has members and cannot sign in';
COMMENT ON COLUMN directory.account.is_administrator IS 'Whether the account may do everything';
COMMENT ON COLUMN directory.account.is_disabled IS
    'Whether its credentials and the links in its own space are refused';
COMMENT ON COLUMN directory.account.is_paused IS
    'Whether its credentials are refused until it signs in through its identity provider again';
COMMENT ON COLUMN directory.account.created_at IS 'When the account was created';
COMMENT ON COLUMN directory.account.reset_at IS 'Last reset, or suspension of one credential; null: never';
COMMENT ON COLUMN directory.account.sponsors IS
    'Names of the accounts that have appointed this one or could set its password, and of their sponsors';
COMMENT ON COLUMN directory.account.is_disabled_by_provider IS
    'Whether a job has disabled it because the person has left, and may enable it again';
COMMENT ON COLUMN directory.account.provider_email IS
    'The address, if an identity provider has set it; no reset link is mailed there';

CREATE TABLE directory.membership (
    member   uuid NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    group_id uuid NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    role     text NOT NULL DEFAULT 'editor' CHECK (role IN ('viewer', 'editor', 'manager')),
    PRIMARY KEY (member, group_id)
);

-- Lists the members of a group.
CREATE INDEX membership_by_group ON directory.membership (group_id);

COMMENT ON TABLE directory.membership IS 'One row per member of a group';
COMMENT ON COLUMN directory.membership.member IS 'Account of a person';
COMMENT ON COLUMN directory.membership.group_id IS 'The group';
COMMENT ON COLUMN directory.membership.role IS
    'In the space of the group, a viewer reads, an editor also changes and shares, and a manager also decides';

CREATE TABLE directory.application (
    id            uuid   NOT NULL PRIMARY KEY,
    owner         uuid   NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    name          text   NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    hash          text,
    redirect_uris text[] NOT NULL,
    is_suspended  boolean NOT NULL DEFAULT false
);

-- Lists the applications of an account.
CREATE INDEX application_by_owner ON directory.application (owner);

COMMENT ON TABLE directory.application IS 'One row per OAuth 2.0 client that can ask people for access to their files';
COMMENT ON COLUMN directory.application.id IS 'Random id; the client_id';
COMMENT ON COLUMN directory.application.owner IS 'Account that registered the application';
COMMENT ON COLUMN directory.application.name IS 'Name on the consent page';
COMMENT ON COLUMN directory.application.hash IS 'SHA-256 of the client_secret; null: a public client';
COMMENT ON COLUMN directory.application.redirect_uris IS 'The only URIs that get authorization codes';
COMMENT ON COLUMN directory.application.is_suspended IS 'Whether it is refused until its owner has reviewed it';

CREATE TABLE directory.credential (
    id          uuid        NOT NULL PRIMARY KEY,
    account     uuid        REFERENCES directory.account ON DELETE CASCADE,
    kind        text        NOT NULL
        CHECK (kind IN ('password', 'token', 'app-password', 'access-key', 'link', 'grant')),
    name        text        NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    hash        text        NOT NULL,
    old_hash    text,
    administers boolean     NOT NULL,
    is_suspended boolean    NOT NULL DEFAULT false,
    created_at  timestamptz NOT NULL DEFAULT now(),
    used_at     timestamptz,
    ends_at     timestamptz,
    application uuid        REFERENCES directory.application ON DELETE CASCADE,
    scope       text,
    encrypted_secret text   CHECK (encrypted_secret IS NULL OR kind = 'access-key'),
    access      text        NOT NULL DEFAULT 'all' CHECK (access IN ('read', 'add', 'all')),
    folder_space text,
    folder_path  text,
    folder_entry bigint,
    is_device   boolean     NOT NULL DEFAULT false CHECK (NOT is_device OR kind = 'app-password'),
    CHECK (num_nulls(folder_space, folder_path, folder_entry) IN (0, 3)),
    CHECK (NOT administers OR access = 'all' AND folder_entry IS NULL),
    CHECK ((kind = 'grant') = (application IS NOT NULL AND scope IS NOT NULL AND NOT administers)),
    CHECK (account IS NOT NULL OR kind IN ('token', 'link')),
    CHECK (kind <> 'link' OR ends_at IS NOT NULL)
);

-- Lists the credentials of an account.
CREATE INDEX credential_by_account ON directory.credential (account);
-- Finds the grants to delete when their application is deleted.
CREATE INDEX credential_by_application ON directory.credential (application);
-- Finds out whether a credential is limited to a folder, which S3 then keeps although it is empty.
CREATE INDEX credential_by_folder ON directory.credential (folder_entry) WHERE folder_entry IS NOT NULL;

COMMENT ON TABLE directory.credential IS
    'One row per password, token, app password, access key, single-use link, or grant to an application';
COMMENT ON COLUMN directory.credential.id IS 'Random id; the first part of a token''s text';
COMMENT ON COLUMN directory.credential.account IS
    'Account that the credential authenticates; null: a token or link of this node';
COMMENT ON COLUMN directory.credential.kind IS
    'A link sets the account''s password; without an account it opens the admin page';
COMMENT ON COLUMN directory.credential.name IS 'What the credential is used for';
COMMENT ON COLUMN directory.credential.hash IS
    'Argon2id (RFC 9106) in PHC string format for a password; SHA-256 for a random 256-bit secret';
COMMENT ON COLUMN directory.credential.old_hash IS
    'Hash of the previous secret of a grant, whose reuse ends the grant';
COMMENT ON COLUMN directory.credential.encrypted_secret IS
    'Secret of an access key, encrypted with the master key (JWE); needed to check S3 signatures';
COMMENT ON COLUMN directory.credential.administers IS
    'Whether it allows administration; its account, if any, must also be an administrator';
COMMENT ON COLUMN directory.credential.is_suspended IS
    'Whether it is refused until the administrator who created it has reviewed it';
COMMENT ON COLUMN directory.credential.created_at IS 'When the credential was created';
COMMENT ON COLUMN directory.credential.used_at IS 'Last use, to the minute; null: not used yet';
COMMENT ON COLUMN directory.credential.ends_at IS 'When the credential stops working; null: never';
COMMENT ON COLUMN directory.credential.application IS 'Application that was granted access; null: not a grant';
COMMENT ON COLUMN directory.credential.scope IS 'What a grant allows, separated by spaces: read, write, groups';
COMMENT ON COLUMN directory.credential.access IS 'What it may do with files: read; read and add; or all';
COMMENT ON COLUMN directory.credential.folder_space IS
    'Name of the space of the only folder in which the credential works; null: it is not limited to a folder';
COMMENT ON COLUMN directory.credential.folder_path IS 'Path of that folder when the credential was created';
COMMENT ON COLUMN directory.credential.folder_entry IS
    'Entry of that folder; the credential works only while this entry has this path';
COMMENT ON COLUMN directory.credential.is_device IS
    'Whether a sync app has this app password; until the app fetches it, the hash is that of a single-use code';
