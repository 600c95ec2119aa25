-- Accounts and groups, their credentials and sessions, failed sign-ins, and the audit log.

CREATE TABLE directory.account (
    account          uuid             NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    name             text COLLATE "C" NOT NULL UNIQUE CHECK (name ~ '^[a-z0-9][a-z0-9._-]{0,63}$'),
    display_name     text             NOT NULL CHECK (length(display_name) BETWEEN 1 AND 64),
    email            text             CHECK (length(email) <= 254),
    is_group         boolean          NOT NULL,
    is_administrator boolean          NOT NULL,
    is_disabled      boolean          NOT NULL DEFAULT false,
    is_paused        boolean          NOT NULL DEFAULT false,
    created_at       timestamptz      NOT NULL DEFAULT now(),
    reset_at         timestamptz,
    sponsors         text[]           NOT NULL DEFAULT '{}',
    formerly_managed uuid[]           NOT NULL DEFAULT '{}',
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
COMMENT ON COLUMN directory.account.is_disabled IS 'Whether its credentials and the links in its own space are refused';
COMMENT ON COLUMN directory.account.is_paused IS
    'Whether its credentials are refused until it signs in through its identity provider again';
COMMENT ON COLUMN directory.account.created_at IS 'When the account was created';
COMMENT ON COLUMN directory.account.reset_at IS 'Last reset, or suspension of one credential; null: never';
COMMENT ON COLUMN directory.account.sponsors IS
    'Names of the accounts that have appointed this one or could set its password, and of their sponsors';
COMMENT ON COLUMN directory.account.formerly_managed IS
    'Groups in which the account has lost the role of manager since its last reset';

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
    ends_at    timestamptz NOT NULL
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

CREATE TABLE directory.audit (
    number  bigint      NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at      timestamptz NOT NULL DEFAULT now(),
    actor   text        NOT NULL,
    client  cidr,
    action  text        NOT NULL,
    subject text        NOT NULL,
    outcome text        NOT NULL,
    server  text
);

-- Counts the recent rows of an actor.
CREATE INDEX audit_by_actor ON directory.audit (actor, at);

COMMENT ON TABLE directory.audit IS
    'One row per sign-in, change of an account, or action of an administrator; append-only, and kept for a year';
COMMENT ON COLUMN directory.audit.number IS 'Position in the order of the actions';
COMMENT ON COLUMN directory.audit.at IS 'When the action was done';
COMMENT ON COLUMN directory.audit.actor IS 'Name of the account or token';
COMMENT ON COLUMN directory.audit.client IS 'Address of the client; for IPv6 its /64 network; null: the command line';
COMMENT ON COLUMN directory.audit.action IS 'What was done';
COMMENT ON COLUMN directory.audit.subject IS 'What it was done to';
COMMENT ON COLUMN directory.audit.outcome IS 'Result of the action';
COMMENT ON COLUMN directory.audit.server IS 'URL of the server that did it; null for a change of the directory alone';

-- The role of the node has no privilege to change audit rows; the triggers stop the owner of the table as well.
CREATE FUNCTION directory.refuse_change() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE EXCEPTION 'the audit table is append-only' USING ERRCODE = 'insufficient_privilege';
END
$$;

CREATE TRIGGER audit_is_append_only BEFORE UPDATE OR TRUNCATE ON directory.audit
    FOR EACH STATEMENT EXECUTE FUNCTION directory.refuse_change();

CREATE TRIGGER audit_is_kept_for_a_year BEFORE DELETE ON directory.audit
    FOR EACH ROW WHEN (OLD.at >= now() - interval '1 year') EXECUTE FUNCTION directory.refuse_change();

-- The function takes no argument, so a node cannot choose which rows go. The row of the first link stays: without
-- it, a node would write another link into its log.
CREATE FUNCTION directory.delete_old_audit_rows() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    DELETE FROM directory.audit
     WHERE at < now() - interval '1 year' AND (actor, action) <> ('first start', 'create-link')
       AND number IN (SELECT number FROM directory.audit ORDER BY number LIMIT 100000)
$$;

REVOKE ALL ON FUNCTION directory.delete_old_audit_rows() FROM PUBLIC;

COMMENT ON FUNCTION directory.delete_old_audit_rows() IS 'Deletes up to 100,000 audit rows that are older than a year';
