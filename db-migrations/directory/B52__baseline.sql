-- The schema "directory" of version 1.0.0: everything that has a name. No statement on it touches the tables of a
-- node, so it can be in a database of its own.
--
-- Flyway runs this file only in a database that has no such schema yet. A database of 1.0.0-rc.1 gets the same schema
-- from the migrations in from-rc1. Later migrations apply to both, and R__grant_runner.sql has the privileges.
--
--   1. The directory and its nodes
--   2. The guarded clock
--   3. What administrators have chosen
--   4. The audit log
--   5. Accounts, groups and credentials
--   6. Single sign-on
--   7. Sessions and second factors
--   8. Spaces, folders and files
--   9. Rights, shares and links
--  10. The logs of changes and of reads
--  11. Totals of folders
--  12. Looking back, rewind and undo
--  13. Locks and WebDAV properties
--  14. End-to-end encryption
--  15. Objects and resumable uploads
--  16. Multipart uploads
--  17. S3 buckets
--  18. S3 object lock
--  19. Looking up a path
--  20. Mounts
--  21. The older protocols
--  22. Stores and pieces
--  23. Releasing pins, and blocking chunks
--  24. The ledger
--  25. Search
--  26. News, alerts and webhooks
--  27. Who made each grant
--  28. The import from Nextcloud
--  29. Dumps, backups and restores
--  30. Upkeep and statistics
--  31. Views for people and programs
--  32. The history of migrations

-- ====================================================================================================================
-- 1. The directory and its nodes
-- ====================================================================================================================
-- The directory itself, the nodes that use it, and the lock of its jobs.

CREATE TABLE directory.identity (
    only_one      boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    id            uuid        NOT NULL,
    encrypted_key text        NOT NULL,
    epoch         bigint      NOT NULL DEFAULT 1 CHECK (epoch > 0),
    is_behind     boolean     NOT NULL DEFAULT false,
    created_at    timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.identity IS
    'One row, written by the node that creates the drive: the identity of the directory';
COMMENT ON COLUMN directory.identity.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.identity.id IS 'Id of the directory: a hash of its public key';
COMMENT ON COLUMN directory.identity.encrypted_key IS
    'Ed25519 key that signs releases, encrypted with the master key; a node that cannot decrypt it has another one';
COMMENT ON COLUMN directory.identity.epoch IS
    'Raised when the directory is restored or adopted; nodes refuse older epochs';
COMMENT ON COLUMN directory.identity.is_behind IS
    'Whether a node remembers a later state; then no node uses the directory until an operator adopts it';
COMMENT ON COLUMN directory.identity.created_at IS 'When the drive was created';

-- The name of a WAL file begins with the timeline, which pg_control_checkpoint() shows only after a checkpoint.
-- The embedded servers begin timelines too, but only with all confirmed commits, or else in an adoption.
CREATE FUNCTION directory.database_history() RETURNS text LANGUAGE plpgsql AS $$
BEGIN
    RETURN concat_ws(' ', (pg_control_system()).system_identifier,
        (SELECT oid FROM pg_database WHERE datname = current_database()),
        CASE WHEN current_setting('apidrive.is_embedded', true) = 'on' THEN 'embedded'
             WHEN pg_is_in_recovery() THEN 'standby'
             ELSE left(pg_walfile_name(pg_current_wal_lsn()), 8) END);
EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state THEN
    -- A managed service may refuse these functions. Then each start of the server counts as a recovery.
    RETURN concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
        (SELECT oid FROM pg_database WHERE datname = current_database()));
END
$$;

COMMENT ON FUNCTION directory.database_history() IS
    'Names the cluster, the database and the timeline; changes with a point-in-time recovery and a DBA''s failover';

CREATE TABLE directory.data_fingerprint (
    only_one   boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    value      uuid    NOT NULL DEFAULT gen_random_uuid(),
    written_in text    NOT NULL DEFAULT directory.database_history(),
    written_by xid     NOT NULL DEFAULT pg_current_xact_id()::xid
);

COMMENT ON TABLE directory.data_fingerprint IS 'One row: the value by which sync apps notice a restored directory';
COMMENT ON COLUMN directory.data_fingerprint.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.data_fingerprint.value IS 'Random; replaced when the directory may have lost commits';
COMMENT ON COLUMN directory.data_fingerprint.written_in IS 'Result of database_history() when the row was written';
COMMENT ON COLUMN directory.data_fingerprint.written_by IS
    'Transaction that wrote the row; differs from xmin if the row was loaded from a dump';

CREATE TABLE directory.join_token (
    hash           text        NOT NULL PRIMARY KEY,
    id             uuid        NOT NULL DEFAULT gen_random_uuid(),
    is_for_storage boolean     NOT NULL,
    ends_at        timestamptz NOT NULL,
    used_by        uuid
);

COMMENT ON TABLE directory.join_token IS 'One row per token with which a node fetches the keys of the drive';
COMMENT ON COLUMN directory.join_token.hash IS 'SHA-256 of the token''s id and of the keys that the drive had then';
COMMENT ON COLUMN directory.join_token.id IS 'Random id, by which the table origin names the token';
COMMENT ON COLUMN directory.join_token.is_for_storage IS 'Whether the token yields only the network key';
COMMENT ON COLUMN directory.join_token.ends_at IS 'When the token expires unless it has been used';
COMMENT ON COLUMN directory.join_token.used_by IS 'Id of the node that has used the token; null: none yet';

CREATE TABLE directory.saved_master_key (
    fingerprint text NOT NULL PRIMARY KEY
);

COMMENT ON TABLE directory.saved_master_key IS 'One row per master key that an administrator has saved elsewhere';
COMMENT ON COLUMN directory.saved_master_key.fingerprint IS 'A short hash of the key';

-- Each node counts in a row of its own. With one counter for all, a new node could raise the counter of a restored
-- backup above the value that the other nodes remember.
CREATE TABLE directory.heartbeat (
    node   uuid   NOT NULL PRIMARY KEY,
    number bigint NOT NULL
);

COMMENT ON TABLE directory.heartbeat IS 'One row per full node that has used the directory in this epoch';
COMMENT ON COLUMN directory.heartbeat.node IS 'Id of the node';
COMMENT ON COLUMN directory.heartbeat.number IS
    'Raised every second while nodes share the directory; the node remembers it, and so notices a restored backup';

-- Any node can announce that it is a full node, but only one that uses this database can write a row here.
CREATE TABLE directory.full_node (
    node        uuid   NOT NULL PRIMARY KEY,
    member_urls text   NOT NULL,
    disk_room   bigint
);

COMMENT ON TABLE directory.full_node IS 'One row per node that has used this directory, written by that node';
COMMENT ON COLUMN directory.full_node.node IS 'Id of the node';
COMMENT ON COLUMN directory.full_node.member_urls IS 'Its addresses for desktop members, separated by spaces';
COMMENT ON COLUMN directory.full_node.disk_room IS
    'Bytes by which the directory may still grow, or -1 without a reserve; null unless this node runs its primary';

CREATE FUNCTION directory.disk_room() RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT COALESCE(min(disk_room), 9223372036854775807) FROM directory.full_node
$$;

COMMENT ON FUNCTION directory.disk_room() IS
    'Bytes by which the directory may still grow, as of about a second ago; the largest bigint if that is unknown';

-- The number is a key, so that a job's row lock (FOR KEY SHARE) delays a takeover, but not a renewal.
CREATE TABLE directory.job_lock (
    only_one boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    number   bigint      NOT NULL UNIQUE DEFAULT 0,
    node     uuid,
    ends_at  timestamptz NOT NULL DEFAULT 'epoch'
);

COMMENT ON TABLE directory.job_lock IS 'One row: the node that runs the jobs of the directory';
COMMENT ON COLUMN directory.job_lock.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.job_lock.number IS 'Raised at each takeover; a job commits only with the current number';
COMMENT ON COLUMN directory.job_lock.node IS 'Id of the node that took the lock last; null: none yet';
COMMENT ON COLUMN directory.job_lock.ends_at IS 'When another node may take the lock, unless its holder renews it';

INSERT INTO directory.job_lock DEFAULT VALUES;

-- ====================================================================================================================
-- 2. The guarded clock
-- ====================================================================================================================
-- Rows and bytes are deleted for good only by this clock. See the class GuardedClock.

-- The guarded clock, by which rows and bytes are deleted for good. See the class GuardedClock.
CREATE TABLE directory.guarded_clock (
    only_one    boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    stops_at    timestamptz NOT NULL,
    compared_at timestamptz NOT NULL,
    set_back_at timestamptz,
    set_back_by interval
);

COMMENT ON TABLE directory.guarded_clock IS 'One row: how far deletions by time may follow the calendar';
COMMENT ON COLUMN directory.guarded_clock.only_one IS 'Always true, so that there is one row at most';
COMMENT ON COLUMN directory.guarded_clock.stops_at IS
    'The guarded clock shows no later time. Usually an hour ahead; it advances by at most a day each hour';
COMMENT ON COLUMN directory.guarded_clock.compared_at IS 'What the database''s clock showed at the last update';
COMMENT ON COLUMN directory.guarded_clock.set_back_at IS
    'When the database''s clock last went back by more than an hour; null: never, '
    'or an administrator has confirmed it';
COMMENT ON COLUMN directory.guarded_clock.set_back_by IS 'How far it went back then';

-- LEAST ignores null: a new drive has no row yet, and nothing to lose.
CREATE FUNCTION directory.guarded(calendar timestamptz) RETURNS timestamptz
LANGUAGE plpgsql STABLE STRICT PARALLEL SAFE AS $$
BEGIN
    RETURN LEAST(calendar, (SELECT stops_at FROM directory.guarded_clock));
END
$$;

COMMENT ON FUNCTION directory.guarded(timestamptz) IS
    'Returns the time of the guarded clock, given the present time of the calendar';

-- ====================================================================================================================
-- 3. What administrators have chosen
-- ====================================================================================================================
-- A new drive is open to all; the administrator who creates the first account chooses who may use it.

CREATE TABLE directory.policy (
    only_one              boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    public_access         text    NOT NULL DEFAULT 'write' CHECK (public_access IN ('none', 'read', 'write')),
    older_protocols       text[]  NOT NULL DEFAULT '{sos,dtfc,hifadhi,cloudstrype}',
    is_registration_open  boolean NOT NULL DEFAULT false,
    default_quota         bigint  CHECK (default_quota >= 0),
    may_people_add_stores boolean NOT NULL DEFAULT false,
    allows_public_buckets boolean NOT NULL DEFAULT true,
    search_in_contents    boolean NOT NULL DEFAULT false,
    links_need_password   boolean NOT NULL DEFAULT false,
    max_link_days         integer CHECK (max_link_days > 0),
    max_retention_days    integer NOT NULL DEFAULT 365 CHECK (max_retention_days > 0),
    second_factor         text    NOT NULL DEFAULT 'nobody'
                                  CHECK (second_factor IN ('nobody', 'administrators', 'everybody')),
    max_files             bigint  NOT NULL DEFAULT 100000000 CHECK (max_files > 0),
    read_log_days         integer NOT NULL DEFAULT 90 CHECK (read_log_days >= 0),
    link_groups           uuid[]
);

COMMENT ON TABLE directory.policy IS 'One row: what administrators have chosen for all nodes of the drive';
COMMENT ON COLUMN directory.policy.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.policy.public_access IS 'What clients may do without signing in';
COMMENT ON COLUMN directory.policy.older_protocols IS 'The older systems whose protocols are on';
COMMENT ON COLUMN directory.policy.is_registration_open IS 'Whether people can create their own accounts';
COMMENT ON COLUMN directory.policy.default_quota IS 'Quota of new accounts, in bytes; null: none';
COMMENT ON COLUMN directory.policy.may_people_add_stores IS
    'Whether accounts that are not administrators can add clouds and desktop members';
COMMENT ON COLUMN directory.policy.allows_public_buckets IS
    'Whether policies and ACLs of S3 can allow anything to everybody, or to all accounts';
COMMENT ON COLUMN directory.policy.search_in_contents IS 'Whether the words in files are indexed, in plain text';
COMMENT ON COLUMN directory.policy.links_need_password IS 'Whether a new link must have a password';
COMMENT ON COLUMN directory.policy.max_link_days IS 'Days within which a new link must end; null: it needs no end';
COMMENT ON COLUMN directory.policy.max_retention_days IS 'Longest retention of object lock that a client can set';
COMMENT ON COLUMN directory.policy.second_factor IS 'Which accounts must have a second factor';
COMMENT ON COLUMN directory.policy.max_files IS 'Limit for ledger.files of each space';
COMMENT ON COLUMN directory.policy.read_log_days IS 'How long the rows of file_read are kept; 0: reads are not logged';
COMMENT ON COLUMN directory.policy.link_groups IS
    'The groups that may own links, with their members; some may be deleted by now. Null: all may; empty: none';

INSERT INTO directory.policy DEFAULT VALUES;

CREATE TABLE directory.policy_setting (
    node     uuid  NOT NULL,
    member   text  NOT NULL,
    override jsonb NOT NULL,
    PRIMARY KEY (node, member)
);

COMMENT ON TABLE directory.policy_setting IS
    'One row per setting of a full node that overrides the policy; all nodes follow it, and of several the strictest';
COMMENT ON COLUMN directory.policy_setting.node IS 'Id of the node that has the setting';
COMMENT ON COLUMN directory.policy_setting.member IS 'What it overrides, as /api/admin/policy names it';
COMMENT ON COLUMN directory.policy_setting.override IS 'An object with that member and its value';

CREATE TABLE directory.brand (
    only_one       boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    version        uuid    NOT NULL DEFAULT gen_random_uuid(),
    name           text,
    colour         text    CHECK (colour ~ '^#[0-9a-f]{6}$'),
    legal_notice   text    CHECK (legal_notice ~ '^https?://'),
    privacy_policy text    CHECK (privacy_policy ~ '^https?://'),
    logo           bytea,
    icon           bytea
);

COMMENT ON TABLE directory.brand IS 'One row: how pages, e-mails and apps present the drive';
COMMENT ON COLUMN directory.brand.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.brand.version IS 'New with each change; a node reads the row only if it knows another';
COMMENT ON COLUMN directory.brand.name IS 'Name of the drive; null: API Drive';
COMMENT ON COLUMN directory.brand.colour IS 'Colour of links and buttons, as #rrggbb; null: the default';
COMMENT ON COLUMN directory.brand.legal_notice IS 'URL of the legal notice; null: none';
COMMENT ON COLUMN directory.brand.privacy_policy IS 'URL of the privacy policy; null: none';
COMMENT ON COLUMN directory.brand.logo IS 'PNG of any shape; null: the default';
COMMENT ON COLUMN directory.brand.icon IS 'Square PNG for the home screen of a phone; null: the default';

INSERT INTO directory.brand DEFAULT VALUES;

CREATE TABLE directory.mail_server (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    url      text    NOT NULL,
    password text,
    sender   text    NOT NULL
);

COMMENT ON TABLE directory.mail_server IS 'At most one row: the mail server of the nodes whose settings name none';
COMMENT ON COLUMN directory.mail_server.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.mail_server.url IS 'smtps://USER@HOST:PORT or smtp://USER@HOST:PORT; the user is optional';
COMMENT ON COLUMN directory.mail_server.password IS
    'Password of the user, encrypted with the master key (JWE, RFC 7516); null: there is no user';
COMMENT ON COLUMN directory.mail_server.sender IS 'Address from which e-mails are sent';

-- ====================================================================================================================
-- 4. The audit log
-- ====================================================================================================================
-- Triggers keep its rows from being changed, or deleted within a year.

CREATE TABLE directory.audit (
    number     bigint      NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at         timestamptz NOT NULL DEFAULT now(),
    actor      text        NOT NULL,
    client     cidr,
    action     text        NOT NULL,
    subject    text        NOT NULL,
    outcome    text        NOT NULL,
    server     text,
    account    uuid,
    credential uuid
);

-- Counts the recent rows of an actor.
CREATE INDEX audit_by_actor ON directory.audit (actor, at);

-- An identity provider creates no account with a name that was deleted lately.
CREATE INDEX audit_by_deleted_account ON directory.audit (subject) WHERE action = 'delete-account';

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
COMMENT ON COLUMN directory.audit.account IS 'Account of the actor, maybe deleted by now; null: none';
COMMENT ON COLUMN directory.audit.credential IS 'Credential or session of the actor, maybe ended by now; null: none';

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
     WHERE at < (SELECT directory.guarded(now())) - interval '1 year'
       AND (actor, action) <> ('first start', 'create-link')
       AND number IN (SELECT number FROM directory.audit ORDER BY number LIMIT 100000)
$$;

REVOKE ALL ON FUNCTION directory.delete_old_audit_rows() FROM PUBLIC;

COMMENT ON FUNCTION directory.delete_old_audit_rows() IS 'Deletes up to 100,000 audit rows that are older than a year';

-- ====================================================================================================================
-- 5. Accounts, groups and credentials
-- ====================================================================================================================

CREATE TABLE directory.account (
    account                 uuid             NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    name                    text COLLATE "C" NOT NULL UNIQUE
                                             CHECK (name ~ '^[a-z0-9][a-z0-9._@ -]{0,63}$' AND name !~ ' $'),
    display_name            text             NOT NULL CHECK (length(display_name) BETWEEN 1 AND 64),
    email                   text             CHECK (length(email) <= 254),
    is_group                boolean          NOT NULL,
    is_administrator        boolean          NOT NULL,
    is_disabled             boolean          NOT NULL DEFAULT false,
    is_paused               boolean          NOT NULL DEFAULT false,
    created_at              timestamptz      NOT NULL DEFAULT now(),
    is_disabled_by_provider boolean          NOT NULL DEFAULT false,
    provider_email          text,
    locked_at               timestamptz,
    language                text,
    browser_language        text,
    CHECK (NOT is_group OR NOT (is_administrator OR is_disabled))
);

-- Partial, so that the address is no key: a change of it would wait for each check of a foreign key.
CREATE UNIQUE INDEX account_by_email ON directory.account (email) WHERE email IS NOT NULL;

COMMENT ON TABLE directory.account IS 'One row per account of a person, and per group';
COMMENT ON COLUMN directory.account.account IS 'Random id; a new account with a deleted one''s name has another id';
COMMENT ON COLUMN directory.account.name IS 'Name for signing in, and name of the space';
COMMENT ON COLUMN directory.account.display_name IS 'Name that other people see';
COMMENT ON COLUMN directory.account.email IS 'Address for signing in and for reset links, in lower case; not verified';
COMMENT ON COLUMN directory.account.is_group IS 'Whether this is a group, which has members and cannot sign in';
COMMENT ON COLUMN directory.account.is_administrator IS 'Whether the account may do everything';
COMMENT ON COLUMN directory.account.is_disabled IS 'Whether its credentials and its links are refused';
COMMENT ON COLUMN directory.account.is_paused IS
    'Whether its credentials are refused until it signs in through its identity provider again';
COMMENT ON COLUMN directory.account.created_at IS 'When the account was created';
COMMENT ON COLUMN directory.account.is_disabled_by_provider IS
    'Whether a job has disabled it because the person has left, and may enable it again';
COMMENT ON COLUMN directory.account.provider_email IS
    'The address, if an identity provider has set it; no reset link is mailed there';
COMMENT ON COLUMN directory.account.locked_at IS 'When it was locked; null: never, or it has been enabled since';
COMMENT ON COLUMN directory.account.language IS 'ISO 639-1 code of the language that the person chose; null: none';
COMMENT ON COLUMN directory.account.browser_language IS
    'ISO 639-1 code of the language of the pages at the last sign-in in a browser; null: there was none';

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

CREATE TABLE directory.former_name (
    account    uuid             NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    renamed_at timestamptz      NOT NULL DEFAULT clock_timestamp(),
    name       text COLLATE "C" NOT NULL,
    PRIMARY KEY (account, renamed_at)
);

-- Finds the account that had a name at some time.
CREATE INDEX former_name_by_name ON directory.former_name (name, renamed_at);

COMMENT ON TABLE directory.former_name IS
    'One row per renaming of an account or group; older credentials can still use the name in paths';
COMMENT ON COLUMN directory.former_name.account IS 'Account or group that had the name';
COMMENT ON COLUMN directory.former_name.renamed_at IS 'When it got another name';
COMMENT ON COLUMN directory.former_name.name IS 'The name until then, which another account may have by now';

CREATE FUNCTION directory.present_name(id uuid, logged text, logged_at timestamptz) RETURNS text
    LANGUAGE plpgsql STABLE AS $$
DECLARE
    known uuid := COALESCE(id, (SELECT account FROM directory.former_name
                                 WHERE name = logged COLLATE "C" AND renamed_at > logged_at
                                 ORDER BY renamed_at LIMIT 1));
BEGIN
    RETURN COALESCE((SELECT name FROM directory.account WHERE account = known), (
        SELECT name || ' (deleted)' FROM directory.account
         WHERE name = logged COLLATE "C" AND (id IS NOT NULL OR EXISTS (
               SELECT FROM directory.audit
                WHERE action = 'delete-account' AND subject = logged COLLATE "default" AND at > logged_at))), logged);
END
$$;

COMMENT ON FUNCTION directory.present_name IS
    'The present name of the account that a log names, if possible by its id. That of a deleted account is marked if '
    'another account has it now. Other actors keep their names';

CREATE TABLE directory.application (
    id            uuid   NOT NULL PRIMARY KEY,
    owner         uuid   NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    name          text   NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    hash          text,
    redirect_uris text[] NOT NULL
);

-- Lists the applications of an account.
CREATE INDEX application_by_owner ON directory.application (owner);

COMMENT ON TABLE directory.application IS 'One row per OAuth 2.0 client that can ask people for access to their files';
COMMENT ON COLUMN directory.application.id IS 'Random id; the client_id';
COMMENT ON COLUMN directory.application.owner IS 'Account that registered the application';
COMMENT ON COLUMN directory.application.name IS 'Name on the consent page';
COMMENT ON COLUMN directory.application.hash IS 'SHA-256 of the client_secret; null: a public client';
COMMENT ON COLUMN directory.application.redirect_uris IS 'The only URIs that get authorization codes';

CREATE TABLE directory.credential (
    id               uuid        NOT NULL PRIMARY KEY,
    account          uuid        REFERENCES directory.account ON DELETE CASCADE,
    kind             text        NOT NULL,
    name             text        NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    hash             text        NOT NULL,
    old_hash         text,
    administers      boolean     NOT NULL,
    created_at       timestamptz NOT NULL DEFAULT now(),
    used_at          timestamptz,
    ends_at          timestamptz,
    application      uuid        REFERENCES directory.application ON DELETE CASCADE,
    scope            text,
    encrypted_secret text        CHECK (encrypted_secret IS NULL OR kind = 'access-key'),
    access           text        NOT NULL DEFAULT 'all' CHECK (access IN ('read', 'add', 'all')),
    folder_space     text,
    folder_path      text,
    folder_entry     bigint,
    is_device        boolean     NOT NULL DEFAULT false CHECK (NOT is_device OR kind = 'app-password'),
    is_muted         boolean     NOT NULL DEFAULT false,
    given_id         text,
    CHECK (num_nulls(folder_space, folder_path, folder_entry) IN (0, 3)),
    CHECK (NOT administers OR access = 'all' AND folder_entry IS NULL),
    CHECK ((kind = 'grant') = (application IS NOT NULL AND scope IS NOT NULL AND NOT administers)),
    CHECK (given_id IS NULL OR kind = 'access-key'),
    CHECK (kind <> 'link' OR ends_at IS NOT NULL),
    -- A backup token has "administers" set, so that it works only while its maker is an administrator.
    CONSTRAINT credential_kind_check CHECK (
        CASE WHEN account IS NULL THEN kind IN ('token', 'link', 'backup-token')
             ELSE kind IN ('password', 'token', 'app-password', 'access-key', 'link', 'grant') END)
);

-- Lists the credentials of an account.
CREATE INDEX credential_by_account ON directory.credential (account);

-- Finds the grants to delete when their application is deleted.
CREATE INDEX credential_by_application ON directory.credential (application);

-- Finds out whether a credential is limited to a folder, which S3 then keeps although it is empty.
CREATE INDEX credential_by_folder ON directory.credential (folder_entry) WHERE folder_entry IS NOT NULL;

-- Finds the credentials that are limited to a space when it is renamed or deleted.
CREATE INDEX credential_by_folder_space ON directory.credential (folder_space) WHERE folder_space IS NOT NULL;

-- Finds the access key that a signature names.
CREATE UNIQUE INDEX credential_by_given_id ON directory.credential (given_id) WHERE given_id IS NOT NULL;

COMMENT ON TABLE directory.credential IS
    'One row per password, token, app password, access key, single-use link, or grant to an application';
COMMENT ON COLUMN directory.credential.id IS 'Random id; the first part of a token''s text';
COMMENT ON COLUMN directory.credential.account IS
    'Account that the credential authenticates; null: a token or link of this node';
COMMENT ON COLUMN directory.credential.kind IS
    'A link sets the account''s password; without an account it opens the admin page. A backup-token only backs up';
COMMENT ON COLUMN directory.credential.name IS 'What the credential is used for';
COMMENT ON COLUMN directory.credential.hash IS
    'Argon2id (RFC 9106) in PHC string format for a password; SHA-256 for a random 256-bit secret';
COMMENT ON COLUMN directory.credential.old_hash IS
    'Hash of the previous secret of a grant, whose reuse ends the grant';
COMMENT ON COLUMN directory.credential.administers IS
    'Whether it allows administration; its account, if any, must also be an administrator';
COMMENT ON COLUMN directory.credential.created_at IS 'When the credential was created';
COMMENT ON COLUMN directory.credential.used_at IS 'Last use, to the minute; null: not used yet';
COMMENT ON COLUMN directory.credential.ends_at IS 'When the credential stops working; null: never';
COMMENT ON COLUMN directory.credential.application IS 'Application that was granted access; null: not a grant';
COMMENT ON COLUMN directory.credential.scope IS 'What a grant allows, separated by spaces: read, write, groups';
COMMENT ON COLUMN directory.credential.encrypted_secret IS
    'Secret of an access key, encrypted with the master key (JWE); needed to check S3 signatures';
COMMENT ON COLUMN directory.credential.access IS 'What it may do with files: read; read and add; or all';
COMMENT ON COLUMN directory.credential.folder_space IS
    'Name of the space of the only folder in which the credential works; null: it is not limited to a folder';
COMMENT ON COLUMN directory.credential.folder_path IS 'Path of that folder when the credential was created';
COMMENT ON COLUMN directory.credential.folder_entry IS
    'Entry of that folder; the credential works only while this entry has this path';
COMMENT ON COLUMN directory.credential.is_device IS
    'Whether a sync app has this app password; until the app fetches it, the hash is that of a single-use code';
COMMENT ON COLUMN directory.credential.is_muted IS 'Whether alerts are turned off for this credential';
COMMENT ON COLUMN directory.credential.given_id IS
    'Id of an access key in signatures, if an administrator chose it; null: signatures name the column id';

CREATE TABLE directory.device_wipe (
    id         uuid        NOT NULL PRIMARY KEY,
    account    uuid        REFERENCES directory.account ON DELETE SET NULL,
    name       text        NOT NULL,
    hash       text        NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    used_at    timestamptz
);

-- Answers an app that asks whether it must erase its files.
CREATE INDEX device_wipe_by_hash ON directory.device_wipe (hash);

-- Lists the devices of an account.
CREATE INDEX device_wipe_by_account ON directory.device_wipe (account);

COMMENT ON TABLE directory.device_wipe IS 'One row per disconnected device whose sync app has yet to erase its files';
COMMENT ON COLUMN directory.device_wipe.id IS 'Random id';
COMMENT ON COLUMN directory.device_wipe.account IS 'Account that the device used; null: it was deleted';
COMMENT ON COLUMN directory.device_wipe.name IS 'Name of the device';
COMMENT ON COLUMN directory.device_wipe.hash IS 'SHA-256 of its former app password, with which the app asks';
COMMENT ON COLUMN directory.device_wipe.created_at IS 'When the device was disconnected';
COMMENT ON COLUMN directory.device_wipe.used_at IS 'Last use of the app password, to the minute; null: never';

-- ====================================================================================================================
-- 6. Single sign-on
-- ====================================================================================================================
-- The identity providers, the people that they have named, and the groups that follow them.

CREATE TABLE directory.provider (
    kind                   text        NOT NULL PRIMARY KEY CHECK (kind IN ('oidc', 'ldap')),
    id                     uuid        NOT NULL UNIQUE DEFAULT gen_random_uuid(),
    name                   text        NOT NULL CHECK (length(name) BETWEEN 1 AND 64),
    issuer                 text        NOT NULL,
    settings               jsonb       NOT NULL,
    secret                 text,
    required_group         text,
    administrator_group    text,
    creates_groups         boolean     NOT NULL,
    group_prefix           text        NOT NULL,
    is_only_way_in         boolean     NOT NULL DEFAULT false,
    pause_days             integer     CHECK (pause_days > 0),
    uptime                 interval    NOT NULL DEFAULT '0',
    checked_at             timestamptz,
    is_off                 boolean     NOT NULL DEFAULT false,
    server                 text        NOT NULL,
    required_group_id      text,
    administrator_group_id text
);

COMMENT ON TABLE directory.provider IS 'One row per identity provider; at most one of each kind';
COMMENT ON COLUMN directory.provider.kind IS 'OpenID Connect, or LDAP';
COMMENT ON COLUMN directory.provider.id IS 'Random id; the target of its origin';
COMMENT ON COLUMN directory.provider.name IS 'Name that people see on the sign-in page';
COMMENT ON COLUMN directory.provider.issuer IS 'The authority within which a subject identifies a person';
COMMENT ON COLUMN directory.provider.settings IS 'Addresses and other settings of this kind of provider';
COMMENT ON COLUMN directory.provider.secret IS 'Client secret or bind password, encrypted with the master key (JWE)';
COMMENT ON COLUMN directory.provider.required_group IS 'Only members of this group sign in; null: everybody does';
COMMENT ON COLUMN directory.provider.administrator_group IS 'Members of this group are administrators; null: none';
COMMENT ON COLUMN directory.provider.creates_groups IS 'Whether a sign-in creates the groups that are new';
COMMENT ON COLUMN directory.provider.group_prefix IS 'Only groups whose names begin with this text are created';
COMMENT ON COLUMN directory.provider.is_only_way_in IS
    'Whether accounts sign in through providers only, as long as this one is not off';
COMMENT ON COLUMN directory.provider.pause_days IS
    'Days of uptime without a sign-in, after which the credentials of a person pause; null: they never do';
COMMENT ON COLUMN directory.provider.uptime IS 'For how long the provider has passed its checks, in all';
COMMENT ON COLUMN directory.provider.checked_at IS 'Last check, whether it passed or not; null: none yet';
COMMENT ON COLUMN directory.provider.is_off IS 'Whether it is refused until an administrator saves it again';
COMMENT ON COLUMN directory.provider.server IS 'SHA-256 of the settings that decide which server vouches for a person';
COMMENT ON COLUMN directory.provider.required_group_id IS 'Id of the required group; null: it is known by name';
COMMENT ON COLUMN directory.provider.administrator_group_id IS
    'Id of the group of the administrators; null: it is known by name';

CREATE TABLE directory.provider_link (
    kind               text        NOT NULL REFERENCES directory.provider ON DELETE CASCADE,
    issuer             text        NOT NULL,
    subject            text        NOT NULL CHECK (length(subject) BETWEEN 1 AND 255),
    account            uuid        REFERENCES directory.account ON DELETE CASCADE,
    linked_by          text,
    name               text        NOT NULL,
    display_name       text,
    email              text,
    groups             text[]      NOT NULL,
    memberships        uuid[]      NOT NULL DEFAULT '{}',
    made_administrator boolean     NOT NULL DEFAULT false,
    seen_at            timestamptz NOT NULL DEFAULT now(),
    signed_in_at       timestamptz,
    signed_in_uptime   interval    NOT NULL DEFAULT '0',
    group_ids          text[],
    hash_prefix        text,
    PRIMARY KEY (kind, issuer, subject),
    UNIQUE (account, kind)
);

-- Finds the imported people who have not signed in yet.
CREATE INDEX provider_link_by_hash_prefix ON directory.provider_link (hash_prefix) WHERE hash_prefix IS NOT NULL;

COMMENT ON TABLE directory.provider_link IS 'One row per person that a provider has named, with the linked account';
COMMENT ON COLUMN directory.provider_link.kind IS 'The provider';
COMMENT ON COLUMN directory.provider_link.issuer IS 'Issuer of the provider at that time; no other one uses the row';
COMMENT ON COLUMN directory.provider_link.subject IS 'Id of the person at the issuer, which never changes';
COMMENT ON COLUMN directory.provider_link.account IS 'Linked account; null: the person waits for an administrator';
COMMENT ON COLUMN directory.provider_link.linked_by IS
    'Administrator who linked, unlinked or deleted the account; the person then gets no new one by signing in';
COMMENT ON COLUMN directory.provider_link.name IS 'User name at the provider';
COMMENT ON COLUMN directory.provider_link.display_name IS 'Full name at the provider';
COMMENT ON COLUMN directory.provider_link.email IS 'E-mail address at the provider';
COMMENT ON COLUMN directory.provider_link.groups IS 'Names of the groups at the provider';
COMMENT ON COLUMN directory.provider_link.memberships IS 'Groups of the drive that these have given to the account';
COMMENT ON COLUMN directory.provider_link.made_administrator IS 'Whether these have made it an administrator';
COMMENT ON COLUMN directory.provider_link.seen_at IS 'When the provider last named the person';
COMMENT ON COLUMN directory.provider_link.signed_in_at IS 'Last sign-in of the account through this provider';
COMMENT ON COLUMN directory.provider_link.signed_in_uptime IS
    'Uptime of the provider when the account was linked, or last signed in through any provider';
COMMENT ON COLUMN directory.provider_link.group_ids IS 'Their ids, in the same order; null: they are known by name';
COMMENT ON COLUMN directory.provider_link.hash_prefix IS
    'Until the first sign-in of an imported person, subject is the SHA-256 of this text and the real subject';

-- A group whose id equals its name is known by name: all groups of OpenID Connect are, and those of LDAP until the job
-- has looked them up.
CREATE TABLE directory.provider_group (
    kind         text    NOT NULL REFERENCES directory.provider ON DELETE CASCADE,
    id           text    NOT NULL,
    group_id     uuid    REFERENCES directory.account ON DELETE SET NULL,
    name         text    NOT NULL,
    predates_ids boolean NOT NULL DEFAULT false,
    PRIMARY KEY (kind, id)
);

-- Finds the rows to update when a group is deleted.
CREATE INDEX provider_group_by_group ON directory.provider_group (group_id);

-- Finds the groups that are known by name.
CREATE INDEX provider_group_by_name ON directory.provider_group (kind, name);

COMMENT ON TABLE directory.provider_group IS 'One row per group of a provider that is mapped or ignored';
COMMENT ON COLUMN directory.provider_group.kind IS 'The provider';
COMMENT ON COLUMN directory.provider_group.id IS 'Id of the group at the provider; its name while no id is known';
COMMENT ON COLUMN directory.provider_group.group_id IS 'Group that its members join; null: none, and none is created';
COMMENT ON COLUMN directory.provider_group.name IS 'Last name of the group at the provider';
COMMENT ON COLUMN directory.provider_group.predates_ids IS
    'Whether the row is from a release without ids; it is deleted if the server no longer has a group of this name';

CREATE TABLE directory.ldap_run (
    kind         text        NOT NULL PRIMARY KEY REFERENCES directory.provider ON DELETE CASCADE
                             CHECK (kind = 'ldap'),
    at           timestamptz NOT NULL,
    people       integer     NOT NULL,
    groups       integer     NOT NULL,
    problem      text,
    removal      text,
    is_confirmed boolean     NOT NULL DEFAULT false
);

COMMENT ON TABLE directory.ldap_run IS 'One row for the last run of the job that follows the LDAP server';
COMMENT ON COLUMN directory.ldap_run.kind IS 'The provider';
COMMENT ON COLUMN directory.ldap_run.at IS 'When the run ended';
COMMENT ON COLUMN directory.ldap_run.people IS 'Enabled people that the server listed';
COMMENT ON COLUMN directory.ldap_run.groups IS 'Groups that the server listed';
COMMENT ON COLUMN directory.ldap_run.problem IS 'Why the run disabled no account; null: there was no problem';
COMMENT ON COLUMN directory.ldap_run.removal IS
    'SHA-256 of the people and memberships that the run would have removed; null: it did not stop to ask';
COMMENT ON COLUMN directory.ldap_run.is_confirmed IS 'Whether an administrator lets the next run remove exactly these';

-- ====================================================================================================================
-- 7. Sessions and second factors
-- ====================================================================================================================

-- The address of one file is a session too, so it ends whenever the sessions of its account do.
CREATE TABLE directory.session (
    id         uuid        NOT NULL PRIMARY KEY,
    hash       text        NOT NULL,
    old_hash   text,
    kind       text        NOT NULL CHECK (kind IN ('browser', 'program', 'key', 'file')),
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
    request    uuid        UNIQUE,
    parent     uuid        REFERENCES directory.session ON DELETE CASCADE,
    file       bigint,
    file_name  text,
    seen_tag   text,
    lock_token uuid,
    file_space integer
);

-- Find the sessions of an account, and those to delete when their credential is deleted.
CREATE INDEX session_by_account ON directory.session (account);
CREATE INDEX session_by_credential ON directory.session (credential);
CREATE INDEX session_by_creator ON directory.session (creator) WHERE creator IS NOT NULL;
CREATE INDEX session_by_parent ON directory.session (parent) WHERE parent IS NOT NULL;

COMMENT ON TABLE directory.session IS 'One row per browser or program that is signed in';
COMMENT ON COLUMN directory.session.id IS 'Random id; the first part of the cookie or refresh token';
COMMENT ON COLUMN directory.session.hash IS 'SHA-256 of the secret in the cookie, or in the newest refresh token';
COMMENT ON COLUMN directory.session.old_hash IS 'SHA-256 of the previous refresh token, whose reuse ends the session';
COMMENT ON COLUMN directory.session.kind IS
    'A browser has a cookie, a program a refresh token, a file an address; a key is sent as a cookie or as a token';
COMMENT ON COLUMN directory.session.account IS
    'Account that signed in; null: an administrator with a token or link of this node';
COMMENT ON COLUMN directory.session.credential IS 'Password or token that was used to sign in; null: a link';
COMMENT ON COLUMN directory.session.creator IS
    'Administrator who created the token or link which opened this session without an account';
COMMENT ON COLUMN directory.session.name IS 'Name of the account, token or link';
COMMENT ON COLUMN directory.session.client IS 'Address from which the client signed in; for IPv6 its /64 network';
COMMENT ON COLUMN directory.session.user_agent IS 'The client''s User-Agent header';
COMMENT ON COLUMN directory.session.created_at IS 'When the client signed in, or last confirmed its sign-in';
COMMENT ON COLUMN directory.session.used_at IS 'Last request, to the minute';
COMMENT ON COLUMN directory.session.max_idle IS 'The session ends after this time without a request';
COMMENT ON COLUMN directory.session.ends_at IS 'When the session ends at the latest';
COMMENT ON COLUMN directory.session.provider IS 'Identity provider through which the account signed in; null: none';
COMMENT ON COLUMN directory.session.request IS
    'Id in the first refresh token of a program that a person has allowed in a browser; null: another sign-in';
COMMENT ON COLUMN directory.session.parent IS 'Session that has asked for the address of a file; null: none';
COMMENT ON COLUMN directory.session.file IS 'Number of the only entry that the session may use; null for other kinds';
COMMENT ON COLUMN directory.session.file_space IS 'Space of that entry; null for other kinds';
COMMENT ON COLUMN directory.session.file_name IS 'Name of that file in the address; null for other kinds';
COMMENT ON COLUMN directory.session.seen_tag IS
    'Hash of the bytes that the address has last read or written, and may replace; null: it cannot write';
COMMENT ON COLUMN directory.session.lock_token IS 'First lock that the address has taken and not released; null: none';

CREATE TABLE directory.sign_in_failure (
    counter   bytea       NOT NULL,
    failures  integer     NOT NULL,
    failed_at timestamptz NOT NULL,
    client    text        NOT NULL DEFAULT '',
    PRIMARY KEY (counter, client)
);

COMMENT ON TABLE directory.sign_in_failure IS
    'Counters of wrong passwords, and of steps such as registrations. Delete the rows to end all pauses and refusals';
COMMENT ON COLUMN directory.sign_in_failure.counter IS
    'SHA-256 of what is counted: the name or link of a wrong password, or a step and its address';
COMMENT ON COLUMN directory.sign_in_failure.failures IS 'The number of wrong passwords or steps';
COMMENT ON COLUMN directory.sign_in_failure.failed_at IS
    'The time of the last wrong password, or of the first step. The row counts for 15 minutes from then';
COMMENT ON COLUMN directory.sign_in_failure.client IS 'The address that sent the wrong passwords; empty for a step';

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

-- ====================================================================================================================
-- 8. Spaces, folders and files
-- ====================================================================================================================
-- The bytes of a file are chunks, kept by the pin of its content. Every primary key contains `space`, so that a large
-- directory can be divided by space among several servers.

CREATE TABLE directory.space (
    space              integer          NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name               text COLLATE "C" NOT NULL UNIQUE
                                        CHECK (octet_length(name) BETWEEN 1 AND 255 AND name !~ '[/[:cntrl:]]'),
    max_versions       integer          CHECK (max_versions > 0),
    created_at         timestamptz      NOT NULL DEFAULT now(),
    account            uuid             UNIQUE REFERENCES directory.account,
    quota              bigint           CHECK (quota >= 0),
    history_days       integer          NOT NULL DEFAULT 30 CHECK (history_days BETWEEN 1 AND 365),
    s3_history         boolean          NOT NULL DEFAULT false,
    peak               bigint,
    peak_until         timestamptz,
    history_cut_at     timestamptz,
    history_since      timestamptz,
    copies             integer          CHECK (copies BETWEEN 1 AND 8),
    compresses         boolean          NOT NULL DEFAULT false,
    earlier_copies     integer[]        NOT NULL DEFAULT '{}',
    most_days          integer          NOT NULL DEFAULT 30,
    search_in_contents boolean          NOT NULL DEFAULT true,
    key_id             bytea            CHECK (key_id IS NULL OR octet_length(key_id) = 16 AND account IS NOT NULL),
    CHECK ((account IS NULL) = (name IN ('public', 'sos', 'dtfc')))
);

COMMENT ON TABLE directory.space IS 'One row per space: a drive with folders and files';
COMMENT ON COLUMN directory.space.space IS 'Number of the space';
COMMENT ON COLUMN directory.space.name IS 'First part of the path of each file in the space';
COMMENT ON COLUMN directory.space.max_versions IS
    'Versions that a public space keeps of each file, the current one included; null: a private space';
COMMENT ON COLUMN directory.space.created_at IS 'When the space was created';
COMMENT ON COLUMN directory.space.account IS 'Account or group that owns this private space; null: a public space';
COMMENT ON COLUMN directory.space.quota IS 'Limit for the result of the function used_bytes; null: none';
COMMENT ON COLUMN directory.space.history_days IS 'How long replaced versions and the trash are kept';
COMMENT ON COLUMN directory.space.s3_history IS
    'Whether S3 overwrites and deletions leave history also in buckets that were created through S3';
COMMENT ON COLUMN directory.space.peak IS
    'For the budget of the history: the largest recent size in bytes, or the stored bytes when the quota was set';
COMMENT ON COLUMN directory.space.peak_until IS 'When peak no longer applies';
COMMENT ON COLUMN directory.space.history_cut_at IS 'When history was last removed for lack of room; null: never';
COMMENT ON COLUMN directory.space.history_since IS 'The tree of earlier moments is no longer known; null: it is';
COMMENT ON COLUMN directory.space.copies IS 'Copies of new files, unless the client overrides it; null: the default';
COMMENT ON COLUMN directory.space.compresses IS 'Whether new files are compressed before they are encrypted';
COMMENT ON COLUMN directory.space.earlier_copies IS
    'Earlier values of copies, which files in chunks may still have; a null element: the default';
COMMENT ON COLUMN directory.space.most_days IS 'Highest earlier history_days; the names of buckets stay taken so long';
COMMENT ON COLUMN directory.space.search_in_contents IS 'Whether the words in its files may be indexed';
COMMENT ON COLUMN directory.space.key_id IS
    'Identifies the key with which clients encrypt names and contents; null: they do not encrypt';

-- A folder has a key that ends in a slash, so a file "a" and a folder "a/" can exist side by side, as S3 clients
-- expect. Two folders in each space have no parent: "/", the top folder, and "trash/", which contains deleted files
-- and folders. A file with an empty key stores an S3 object whose name ends in a slash, such as "a/"; other
-- protocols do not list it.
--
-- No foreign key leads from here or from `place` to `space`, because no index could check it. The statement that
-- deletes a space also deletes its two entries without a parent, and its places.
CREATE TABLE directory.entry (
    space             integer          NOT NULL,
    entry             bigint           NOT NULL GENERATED BY DEFAULT AS IDENTITY,
    parent            bigint,
    key               text COLLATE "C" NOT NULL CHECK (octet_length(key) <= 1025),
    version           integer,
    stored_at         timestamptz      NOT NULL,
    created_at        timestamptz      NOT NULL DEFAULT now(),
    moved_at          timestamptz,
    placed_at         timestamptz,
    attributes        json,
    is_explicit       boolean          NOT NULL DEFAULT false,
    versioning        text             CHECK (versioning IN ('ENABLED', 'SUSPENDED')),
    is_from_s3        boolean          NOT NULL DEFAULT false,
    owner             text COLLATE "C",
    has_object_lock   boolean          NOT NULL DEFAULT false,
    default_lock_mode text             CHECK (default_lock_mode IN ('GOVERNANCE', 'COMPLIANCE')),
    default_lock_days integer          CHECK (default_lock_days > 0),
    is_lock_in_years  boolean          NOT NULL DEFAULT false,
    copy_mark         bigint,
    PRIMARY KEY (entry, space),
    FOREIGN KEY (space, parent) REFERENCES directory.entry (space, entry),
    CHECK ((version IS NULL) = (right(key, 1) = '/')),
    CHECK (strpos(key, '/') IN (0, length(key))),
    CHECK (NOT has_object_lock OR versioning IS NOT DISTINCT FROM 'ENABLED'),
    CHECK ((default_lock_mode IS NULL) = (default_lock_days IS NULL))
) WITH (fillfactor = 90, autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.02);

-- The planner expects one row in a space that is newer than the statistics. Any index that begins with `space` then
-- looks as good as the right one, and each lookup may read the whole space. So the primary key begins with `entry`,
-- and this index serves only statements with a condition on `parent`.
CREATE UNIQUE INDEX entry_by_parent ON directory.entry (space, parent, key) WHERE parent IS NOT NULL;
CREATE UNIQUE INDEX entry_without_parent ON directory.entry (space, key) WHERE parent IS NULL;

-- Finds the subfolders of a folder without reading its files.
CREATE INDEX folder_by_parent ON directory.entry (space, parent, key) WHERE right(key, 1) = '/';
CREATE INDEX entry_with_object_lock ON directory.entry (space) WHERE has_object_lock;

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX entry_by_owner ON directory.entry (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.entry IS 'One row per folder and per file';
COMMENT ON COLUMN directory.entry.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.entry.entry IS
    'Number of the entry; stays the same when the entry is renamed or moved, also to another private space';
COMMENT ON COLUMN directory.entry.parent IS
    'Folder that contains the entry; null: the top folder or the trash of the space';
COMMENT ON COLUMN directory.entry.key IS
    'Name in its folder, as the client sent it; the key of a folder ends in a slash';
COMMENT ON COLUMN directory.entry.version IS 'Number of the current version of the file; null: a folder';
COMMENT ON COLUMN directory.entry.stored_at IS 'When the file was last written, or the folder was created';
COMMENT ON COLUMN directory.entry.created_at IS 'When the file or folder was created';
COMMENT ON COLUMN directory.entry.moved_at IS
    'When the entry was last moved to another folder, to the trash or back; null: never';
COMMENT ON COLUMN directory.entry.placed_at IS
    'Since when the entry has this parent and key, by the clock of a node; null: since created_at';
COMMENT ON COLUMN directory.entry.attributes IS 'JSON object that a client saved, valid for all versions; null: none';
COMMENT ON COLUMN directory.entry.is_explicit IS
    'Whether a client asked for this folder; false: a file, or a folder that was created as a part of a longer path';
COMMENT ON COLUMN directory.entry.versioning IS 'S3 versioning state, if this folder is a bucket; null: never set';
COMMENT ON COLUMN directory.entry.is_from_s3 IS 'Whether this folder was created as a bucket through S3';
COMMENT ON COLUMN directory.entry.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';
COMMENT ON COLUMN directory.entry.has_object_lock IS 'Whether versions can be locked, if this folder is a bucket';
COMMENT ON COLUMN directory.entry.default_lock_mode IS 'Mode of the bucket''s default retention; null: it has none';
COMMENT ON COLUMN directory.entry.default_lock_days IS 'For how long the default retention locks new versions';
COMMENT ON COLUMN directory.entry.is_lock_in_years IS 'Whether the client gave that period in years of 365 days';
COMMENT ON COLUMN directory.entry.copy_mark IS
    'Tells a copy apart from the entry with its number in another space, for sync apps; null: never needed';

-- A move deletes its rows before it commits, so other transactions always find the table empty.
CREATE TABLE directory.moved_entry (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    old          bigint           NOT NULL,
    parent       bigint           NOT NULL,
    key          text COLLATE "C" NOT NULL,
    moved_at     timestamptz,
    since        timestamptz      NOT NULL,
    is_returning boolean          NOT NULL,
    path         text,
    PRIMARY KEY (space, entry)
);

-- Finds the new number of an entry.
CREATE INDEX moved_entry_by_old ON directory.moved_entry (old, space);

COMMENT ON TABLE directory.moved_entry IS 'One row per file and folder that a transaction is moving to another space';
COMMENT ON COLUMN directory.moved_entry.space IS 'Space that gets the entry';
COMMENT ON COLUMN directory.moved_entry.entry IS 'Number of the entry in that space';
COMMENT ON COLUMN directory.moved_entry.old IS 'Number of the entry in the space that it leaves; usually the same';
COMMENT ON COLUMN directory.moved_entry.parent IS 'Folder that gets the entry';
COMMENT ON COLUMN directory.moved_entry.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.moved_entry.moved_at IS 'When the entry was last moved to another folder; null: never';
COMMENT ON COLUMN directory.moved_entry.since IS 'The mover may see the versions that were replaced after this time';
COMMENT ON COLUMN directory.moved_entry.is_returning IS
    'Whether the entry gets back its row in the trash of that space';
COMMENT ON COLUMN directory.moved_entry.path IS
    'Path of the entry in that space, before any deletion; null unless the entry takes its whole history along';

CREATE TABLE directory.content (
    space         integer     NOT NULL,
    content       uuid        NOT NULL,
    root          bytea       NOT NULL CHECK (octet_length(root) = 32),
    size          bigint      NOT NULL CHECK (size >= 0),
    sha1          bytea       CHECK (octet_length(sha1) = 20),
    sha256        bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    sha512        bytea       CHECK (octet_length(sha512) = 64),
    stored_at     timestamptz NOT NULL,
    aes_key       bytea       CHECK (octet_length(aes_key) = 32),
    md5           bytea       CHECK (octet_length(md5) = 16),
    deflated      boolean     NOT NULL DEFAULT false,
    multipart_tag text,
    payer         text,
    inline        bytea       CHECK (inline IS NULL OR size <= 4096 AND aes_key IS NOT NULL),
    CHECK (num_nonnulls(aes_key) = num_nonnulls(md5, multipart_tag)),
    CHECK (aes_key IS NOT NULL OR num_nulls(sha1, sha512) = 0),
    PRIMARY KEY (space, content)
) WITH (toast_tuple_target = 4080);

-- Encrypted bytes do not compress. They stay in the row as long as two such rows fit a page. Larger ones go to TOAST,
-- where a file of 4 KiB takes 5.8 KB instead of a whole page.
ALTER TABLE directory.content ALTER inline SET STORAGE EXTERNAL;

-- Finds out whether the directory still needs a pin.
CREATE INDEX content_by_pin ON directory.content (content);

-- Lists the inline contents in pages. It begins with the time, so that writers only add to its last page.
CREATE INDEX content_inline ON directory.content (stored_at, content, space) WHERE inline IS NOT NULL;

COMMENT ON TABLE directory.content IS 'One row per stored content: the bytes of a version, and of its copies';
COMMENT ON COLUMN directory.content.space IS 'Space that contains the versions';
COMMENT ON COLUMN directory.content.content IS
    'Pin of the chunks. A move gives it to a second space; it is released some days after no version uses it';
COMMENT ON COLUMN directory.content.root IS 'SHA-256 of the root chunk';
COMMENT ON COLUMN directory.content.size IS 'Size in bytes';
COMMENT ON COLUMN directory.content.sha1 IS 'SHA-1 of the bytes; in private spaces null unless the upload needed it';
COMMENT ON COLUMN directory.content.sha256 IS
    'SHA-256 of the bytes; if they were uploaded in parts, the SHA-256 of the SHA-256s of the parts';
COMMENT ON COLUMN directory.content.sha512 IS 'SHA-512 of the bytes; null in private spaces';
COMMENT ON COLUMN directory.content.stored_at IS 'When the bytes were stored';
COMMENT ON COLUMN directory.content.aes_key IS
    'AES-256-CTR key of the chunks; null in public spaces. The hashes are those of the plain bytes';
COMMENT ON COLUMN directory.content.md5 IS 'MD5 of the bytes; null in public spaces and after an upload in parts';
COMMENT ON COLUMN directory.content.deflated IS 'Whether the bytes were compressed before they were encrypted';
COMMENT ON COLUMN directory.content.multipart_tag IS
    'ETag in S3 if the bytes were uploaded in parts; root and key are then those of the list of the parts';
COMMENT ON COLUMN directory.content.payer IS
    'The account or address that stored public bytes, for pending_release; null: the space';
COMMENT ON COLUMN directory.content.inline IS
    'The encrypted bytes of a small private file, which then has no chunk and no pin; root is their SHA-256';

CREATE TABLE directory.version (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    version      integer          NOT NULL CHECK (version > 0),
    content      uuid             NOT NULL,
    media_type   text             NOT NULL,
    headers      jsonb            NOT NULL DEFAULT '{}',
    metadata     jsonb            NOT NULL,
    stored_at    timestamptz      NOT NULL,
    mtime        numeric,
    executable   boolean          NOT NULL DEFAULT false,
    modified_by  uuid,
    sender       text,
    replaced_at  timestamptz,
    s3_id        uuid             DEFAULT gen_random_uuid(),
    s3_tags      jsonb            NOT NULL DEFAULT '{}',
    s3_checksum  jsonb            NOT NULL DEFAULT '{}',
    first_at     timestamptz,
    retired_at   timestamptz,
    owner        text COLLATE "C",
    lock_mode    text             CHECK (lock_mode IN ('GOVERNANCE', 'COMPLIANCE')),
    retain_until timestamptz,
    legal_hold   boolean,
    btime        numeric,
    PRIMARY KEY (entry, space, version),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE,
    CHECK ((lock_mode IS NULL) = (retain_until IS NULL)),
    -- A locked version needs an id of its own: a second version with the id null could hide it.
    CHECK (s3_id IS NOT NULL OR retain_until IS NULL AND legal_hold IS NULL)
);

-- Checks whether any version still refers to a content; if none does, the content is deleted.
-- Neither index begins with `space`, for the reason given at entry_by_parent.
CREATE INDEX version_by_content ON directory.version (content, space);

-- Finds the versions whose time in the history has ended.
CREATE INDEX version_by_retirement ON directory.version (space, retired_at) WHERE retired_at IS NOT NULL;

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX version_by_owner ON directory.version (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.version IS 'One row per version of a file';
COMMENT ON COLUMN directory.version.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.version.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.version.version IS 'Number of the version, 1 for the first';
COMMENT ON COLUMN directory.version.content IS 'Content of the version; copies of a file share it';
COMMENT ON COLUMN directory.version.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.version.headers IS 'HTTP headers that each download repeats, such as Content-Encoding';
COMMENT ON COLUMN directory.version.metadata IS 'Metadata that the client gave';
COMMENT ON COLUMN directory.version.stored_at IS 'When the version was written';
COMMENT ON COLUMN directory.version.mtime IS
    'The client''s time of modification in seconds since 1970, because a timestamp has no nanoseconds; null: not sent';
COMMENT ON COLUMN directory.version.executable IS 'Whether the file is executable on the client';
COMMENT ON COLUMN directory.version.modified_by IS
    'Account that wrote the version, which may have been deleted since; null: the client had no account';
COMMENT ON COLUMN directory.version.sender IS 'Name that the user of a link gave, which is not verified; null: none';
COMMENT ON COLUMN directory.version.replaced_at IS
    'When a newer version replaced it; a later share does not give it. Null: the current version';
COMMENT ON COLUMN directory.version.s3_id IS
    'Version id in S3; null: an S3 client wrote the version while versioning was not enabled';
COMMENT ON COLUMN directory.version.s3_tags IS 'Tags that an S3 client gave: names and values';
COMMENT ON COLUMN directory.version.s3_checksum IS 'Checksum that an S3 client sent, by the name of its algorithm';
COMMENT ON COLUMN directory.version.first_at IS
    'The first stored_at, if the same bytes were written again; otherwise null';
COMMENT ON COLUMN directory.version.retired_at IS
    'When the version became history; null: it is current, is public, or was replaced in a bucket with versioning';
COMMENT ON COLUMN directory.version.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';
COMMENT ON COLUMN directory.version.lock_mode IS
    'GOVERNANCE: the owner can shorten the retention; COMPLIANCE: nobody can; null: no retention';
COMMENT ON COLUMN directory.version.retain_until IS 'The version is locked until then, by the clock of the database';
COMMENT ON COLUMN directory.version.legal_hold IS 'Whether the version is locked without an end; null: never set';
COMMENT ON COLUMN directory.version.btime IS
    'The client''s time of creation in seconds since 1970; null: not sent with this version or an earlier one';

CREATE TABLE directory.tag (
    space integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    tag   text COLLATE "C" NOT NULL CHECK (length(tag) BETWEEN 1 AND 32),
    PRIMARY KEY (space, tag)
);

COMMENT ON TABLE directory.tag IS 'One row per tag of a space, whether or not an entry has it';
COMMENT ON COLUMN directory.tag.space IS 'Space whose entries can have the tag';
COMMENT ON COLUMN directory.tag.tag IS 'Name of the tag';

CREATE TABLE directory.entry_tag (
    space integer          NOT NULL,
    entry bigint           NOT NULL,
    tag   text COLLATE "C" NOT NULL,
    PRIMARY KEY (space, entry, tag),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, tag) REFERENCES directory.tag ON UPDATE CASCADE ON DELETE CASCADE
);

-- Finds the entries that have a tag.
CREATE INDEX entry_tag_by_tag ON directory.entry_tag (space, tag);

COMMENT ON TABLE directory.entry_tag IS 'One row per tag of a file or folder';
COMMENT ON COLUMN directory.entry_tag.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.entry_tag.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.entry_tag.tag IS 'Name of the tag';

-- No foreign key leads to `entry`: an entry keeps its number when it moves to another space, but not its row.
CREATE TABLE directory.favourite (
    account uuid   NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    entry   bigint NOT NULL,
    PRIMARY KEY (account, entry)
);

COMMENT ON TABLE directory.favourite IS 'One row per file or folder that a person has marked with a star';
COMMENT ON COLUMN directory.favourite.account IS 'The person';
COMMENT ON COLUMN directory.favourite.entry IS 'Number of the entry, which may have been deleted';

CREATE TABLE directory.trash (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    path         text             NOT NULL,
    deleted_at   timestamptz      NOT NULL,
    ends_at      timestamptz      NOT NULL,
    is_partial   boolean          NOT NULL DEFAULT false,
    is_moved     boolean          NOT NULL DEFAULT false,
    deleted_by   text,
    group_id     uuid             NOT NULL DEFAULT gen_random_uuid(),
    owner        text COLLATE "C",
    deleted_with uuid,
    PRIMARY KEY (space, entry),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds entries whose time in the trash has ended.
CREATE INDEX trash_by_end ON directory.trash (ends_at);

-- Find the last deletion of a client, and the items of a group in the order of restoring.
CREATE INDEX trash_by_client ON directory.trash (deleted_by, space, deleted_at);
CREATE INDEX trash_by_group ON directory.trash (group_id, octet_length(path), (-entry));

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX trash_by_owner ON directory.trash (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.trash IS 'One row per file or folder in the trash';
COMMENT ON COLUMN directory.trash.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.trash.entry IS 'Number of the entry; its parent is the folder trash/';
COMMENT ON COLUMN directory.trash.path IS 'Path of the entry when it was deleted';
COMMENT ON COLUMN directory.trash.deleted_at IS 'When the entry was deleted';
COMMENT ON COLUMN directory.trash.ends_at IS 'When the entry is permanently deleted, with everything in it';
COMMENT ON COLUMN directory.trash.is_partial IS
    'Whether a file of this item has lost its last version, so that it is missing or older than when it was deleted';
COMMENT ON COLUMN directory.trash.is_moved IS
    'Whether the entry was not deleted, but moved onto another file or to another space';
COMMENT ON COLUMN directory.trash.deleted_by IS
    'Name and address of the client, whose next deletion may join the group; null: none joins it';
COMMENT ON COLUMN directory.trash.group_id IS 'Random id that the items which were deleted together have in common';
COMMENT ON COLUMN directory.trash.owner IS
    'Who put it there in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON COLUMN directory.trash.deleted_with IS
    'Credential or account that deleted the entry; null: the deletion cannot be a part of an editor''s save';

-- Deleting a key in a bucket with versioning moves its file to the trash and adds two rows: one for the file, then
-- one for the delete marker.
CREATE TABLE directory.deleted_key (
    space      integer          NOT NULL,
    bucket     bigint           NOT NULL,
    key        text COLLATE "C" NOT NULL,
    number     integer          NOT NULL,
    entry      bigint,
    marker     uuid             CHECK (marker IS NULL OR entry IS NULL),
    deleted_at timestamptz      NOT NULL,
    PRIMARY KEY (space, bucket, key, number),
    UNIQUE (space, entry),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE,
    FOREIGN KEY (space, entry) REFERENCES directory.trash ON DELETE CASCADE
);

COMMENT ON TABLE directory.deleted_key IS 'One row per S3 delete marker, and per file that a marker has hidden';
COMMENT ON COLUMN directory.deleted_key.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.deleted_key.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.deleted_key.key IS 'Path below the bucket';
COMMENT ON COLUMN directory.deleted_key.number IS 'Order of the rows of one key; the newest has the highest number';
COMMENT ON COLUMN directory.deleted_key.entry IS 'The file in the trash; null: this row is a delete marker';
COMMENT ON COLUMN directory.deleted_key.marker IS 'Version id of the marker; null: a file, or suspended versioning';
COMMENT ON COLUMN directory.deleted_key.deleted_at IS 'When the key was deleted';

CREATE FUNCTION directory.locate(integer, bigint) RETURNS TABLE (path text, entries bigint[], is_live boolean)
LANGUAGE sql STABLE AS $$
    WITH RECURSIVE up (parent, keys, entries) AS (
        SELECT $2, ARRAY[]::text[] COLLATE "C", ARRAY[]::bigint[]
         UNION ALL
        SELECT above.parent, above.key || keys, up.parent || entries
          FROM up, LATERAL (SELECT parent, key FROM directory.entry
                             WHERE space = $1 AND entry = up.parent LIMIT 1) AS above)
    SELECT CASE WHEN keys[1] = '/' THEN array_to_string(keys[2:], '')
                ELSE concat((SELECT path COLLATE "C" FROM directory.trash WHERE space = $1 AND entry = entries[2]),
                            array_to_string(keys[3:], '')) END,
           entries, keys[1] = '/'
      FROM up WHERE parent IS NULL AND $2 IS NOT NULL
$$;

COMMENT ON FUNCTION directory.locate(integer, bigint) IS
    'Returns the path of an entry of a space, the entries from the top down to it, and whether it is outside the '
    'trash. In the trash, the path is the one before the deletion';

-- A cache: any row may be deleted at any time, and no dump has the table.
CREATE TABLE directory.thumbnail (
    space     integer     NOT NULL,
    content   uuid        NOT NULL,
    kind      text        NOT NULL,
    stored_at timestamptz NOT NULL,
    picture   bytea,
    failure   text,
    CHECK (num_nonnulls(picture, failure) = 1),
    PRIMARY KEY (content, space, kind),
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE ON DELETE CASCADE
) WITH (toast_tuple_target = 256);

-- Pictures do not compress. Outside the rows, they also do not slow down the count of their bytes.
ALTER TABLE directory.thumbnail ALTER picture SET STORAGE EXTERNAL;

COMMENT ON TABLE directory.thumbnail IS 'One row per thumbnail or PDF of a content, or for the reason why it has none';
COMMENT ON COLUMN directory.thumbnail.space IS 'Space of the content';
COMMENT ON COLUMN directory.thumbnail.content IS 'Content that the thumbnail shows';
COMMENT ON COLUMN directory.thumbnail.kind IS
    'What was to be made: "picture" and its pixels, "pdf" and its pages; for a failure also "any picture" or "text"';
COMMENT ON COLUMN directory.thumbnail.stored_at IS 'When the row was written; the oldest rows are deleted first';
COMMENT ON COLUMN directory.thumbnail.picture IS
    'JPEG, PNG or PDF. For a private content: a salt, and the bytes encrypted with a key derived from it and aes_key';
COMMENT ON COLUMN directory.thumbnail.failure IS
    'Why the content has no thumbnail or text, as a sentence for a person';

-- ====================================================================================================================
-- 9. Rights, shares and links
-- ====================================================================================================================

CREATE TABLE directory.right (
    space        integer          NOT NULL,
    entry        bigint           NOT NULL,
    subject      text COLLATE "C" NOT NULL
        CHECK (subject ~ '^(everybody|protocol|bucket|(secret|link) [0-9a-f]{64}|address \S+)$'
               OR subject ~ '^(account|editor) [0-9a-f-]{36}$'),
    is_recursive boolean          NOT NULL,
    may_see      boolean          NOT NULL,
    may_read     boolean          NOT NULL,
    may_add      boolean          NOT NULL,
    may_change   boolean          NOT NULL,
    may_delete   boolean          NOT NULL,
    ends_at      timestamptz,
    CHECK (may_see OR NOT (may_read OR may_change OR may_delete)),
    PRIMARY KEY (space, entry, subject),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds the shares that have ended.
CREATE INDEX right_by_end ON directory.right (ends_at) WHERE ends_at IS NOT NULL;

COMMENT ON TABLE directory.right IS 'One row per right: what a subject may do with a file or folder';
COMMENT ON COLUMN directory.right.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.right.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.right.subject IS
    'everybody, protocol (SOS and dtfc clients), account ID, address CIDR, link SHA-256, '
    'or secret SHA-256 (uploader); '
    'editor ID (the editors and managers of a group); '
    'or bucket, which gives nothing and marks a bucket that is open to others';
COMMENT ON COLUMN directory.right.is_recursive IS
    'Whether the right applies to the folder and everything in it; false: only to the entry itself';
COMMENT ON COLUMN directory.right.may_see IS 'Whether the subject may see the name, size and times';
COMMENT ON COLUMN directory.right.may_read IS 'Whether the subject may read the bytes';
COMMENT ON COLUMN directory.right.may_add IS 'Whether the subject may add files and folders to the folder';
COMMENT ON COLUMN directory.right.may_change IS 'Whether the subject may write new versions, rename and move';
COMMENT ON COLUMN directory.right.may_delete IS 'Whether the subject may delete';
COMMENT ON COLUMN directory.right.ends_at IS 'When the right ends; null: never';

CREATE TABLE directory.share (
    space          integer          NOT NULL,
    entry          bigint           NOT NULL,
    subject        text COLLATE "C" NOT NULL,
    id             uuid             NOT NULL,
    creator        uuid,
    created_at     timestamptz      NOT NULL,
    secret         text             CHECK ((secret IS NOT NULL) = (subject LIKE 'link %')),
    password       text,
    max_downloads  integer          CHECK (max_downloads > 0),
    downloads      bigint           NOT NULL DEFAULT 0 CHECK (downloads BETWEEN 0 AND max_downloads),
    sent           numeric          NOT NULL DEFAULT 0,
    former_end     timestamptz,
    used_up_at     timestamptz,
    note           text             NOT NULL DEFAULT '',
    label          text             NOT NULL DEFAULT '',
    hides_download boolean          NOT NULL DEFAULT false,
    PRIMARY KEY (space, entry, subject),
    -- The id comes first: of two indexes that begin with the space, PostgreSQL may choose the wrong one.
    UNIQUE (id, space),
    FOREIGN KEY (space, entry, subject) REFERENCES directory.right ON UPDATE CASCADE ON DELETE CASCADE
);

-- Find a link by its secret, and the shares that an account has received or created.
CREATE INDEX share_by_subject ON directory.share (subject);
CREATE INDEX share_by_creator ON directory.share (creator);

COMMENT ON TABLE directory.share IS 'One row per right that a person has given, by a link or directly';
COMMENT ON COLUMN directory.share.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.share.entry IS 'Number of the shared file or folder';
COMMENT ON COLUMN directory.share.subject IS 'Subject of the right';
COMMENT ON COLUMN directory.share.id IS 'Random id, by which clients delete the share';
COMMENT ON COLUMN directory.share.creator IS
    'Owner: the account or group that created the share or took it over, maybe deleted by now; null: a token';
COMMENT ON COLUMN directory.share.created_at IS 'When the share was created';
COMMENT ON COLUMN directory.share.secret IS
    'Secret of the link, encrypted with the master key (JWE, RFC 7516); null: not a link';
COMMENT ON COLUMN directory.share.password IS 'Argon2id hash of the link''s password; null: none';
COMMENT ON COLUMN directory.share.max_downloads IS 'The link ends after this number of downloads; null: no limit';
COMMENT ON COLUMN directory.share.downloads IS 'Answers that have sent the last byte of a file, or the end of a zip';
COMMENT ON COLUMN directory.share.sent IS
    'What a link with a limit has sent or is sending, in whole files: half of any file is 0.5. '
    'At most 2 * max_downloads';
COMMENT ON COLUMN directory.share.former_end IS
    'The end, or infinity, before the file was last moved onto another; a save by renaming restores it';
COMMENT ON COLUMN directory.share.used_up_at IS
    'When a job first saw that the link had reached its download limit; null: it has not';
COMMENT ON COLUMN directory.share.note IS 'Text for the recipients, of up to 1,000 characters; empty: none';
COMMENT ON COLUMN directory.share.label IS
    'Name of a link for the people who share, of up to 255 characters; empty: none';
COMMENT ON COLUMN directory.share.hides_download IS
    'Whether the page of a link has no download buttons; the link can still read the files';

-- A link gives no more than its owner may give now. So does a share with an address or with everybody.
CREATE FUNCTION directory.may_share(owner uuid, in_space integer) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN owner IS NULL OR EXISTS (
        SELECT FROM directory.account AS me, directory.space
         WHERE me.account = owner AND space.space = in_space AND NOT is_disabled
           AND (is_administrator OR space.account = owner OR EXISTS (
                SELECT FROM directory.membership
                 WHERE member = owner AND group_id = space.account AND role <> 'viewer')));
END
$$;

COMMENT ON FUNCTION directory.may_share(uuid, integer) IS
    'Whether an account or group may share in a space now; true for null, which stands for a token of the drive';

-- A link works only while its owner may make links.
CREATE FUNCTION directory.may_link(owner uuid) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN EXISTS (
        SELECT FROM directory.policy
         WHERE only_one AND (link_groups IS NULL OR owner = ANY (link_groups) OR EXISTS (
               SELECT FROM directory.membership WHERE member = owner AND group_id = ANY (link_groups))));
END
$$;

COMMENT ON FUNCTION directory.may_link(uuid) IS
    'Whether administrators allow links to an account or group now; null stands for a token, which is in no group';

CREATE FUNCTION directory.is_link(subject text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
    SELECT subject LIKE 'link %' OR subject LIKE 'address %' OR subject = 'everybody'
$$;

COMMENT ON FUNCTION directory.is_link(text) IS
    'Whether a share with this subject works without a sign-in, and so depends on its owner';

CREATE VIEW directory.right_in_force AS
SELECT * FROM directory.right AS granted
 WHERE (ends_at IS NULL OR ends_at > now()) AND (NOT directory.is_link(subject) OR (
       SELECT directory.may_share(creator, space) AND directory.may_link(creator) FROM directory.share
        WHERE (space, entry, subject) = (granted.space, granted.entry, granted.subject)) IS NOT FALSE);

COMMENT ON VIEW directory.right_in_force IS 'The rights that have neither ended, nor stopped with their owner''s';
COMMENT ON COLUMN directory.right_in_force.space IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.entry IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.subject IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.is_recursive IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_see IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_read IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_add IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_change IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.may_delete IS 'As in the table right';
COMMENT ON COLUMN directory.right_in_force.ends_at IS 'As in the table right';

CREATE TABLE directory.link_stop (
    space      integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    owner      uuid        NOT NULL,
    owner_name text        NOT NULL,
    stopped_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (space, owner)
);

COMMENT ON TABLE directory.link_stop IS
    'One row per person whose links in a space stopped in the last 30 days; only for the news of its managers';
COMMENT ON COLUMN directory.link_stop.space IS 'Space that has the links';
COMMENT ON COLUMN directory.link_stop.owner IS 'Account of the person, maybe deleted by now';
COMMENT ON COLUMN directory.link_stop.owner_name IS 'Display name of the person';
COMMENT ON COLUMN directory.link_stop.stopped_at IS 'When the person last lost a right';

-- In the public space everybody may read and add files, and uploaders get the rights to change and delete theirs.
-- SOS and dtfc clients use the spaces sos and dtfc, under the rules of their protocols. Other clients have no rights
-- there: the file names are hashes, and a hash is enough to read a file.
WITH space AS (
    INSERT INTO directory.space (name, max_versions) VALUES ('public', 10), ('sos', 10), ('dtfc', 1)
    RETURNING space, name),
top AS (
    INSERT INTO directory.entry (space, key, stored_at)
    SELECT space, key, now() FROM space, (VALUES ('/'), ('trash/')) AS folder (key)
    RETURNING space, entry, key)
INSERT INTO directory.right (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
SELECT space, entry, 'everybody', true, true, true, true, false, false
  FROM top JOIN space USING (space) WHERE key = '/' AND name = 'public'
 UNION ALL
SELECT space, entry, 'protocol', true, true, true, true, true, true
  FROM top JOIN space USING (space) WHERE key = '/' AND name <> 'public';

-- ====================================================================================================================
-- 10. The logs of changes and of reads
-- ====================================================================================================================

-- Transactions commit in another order than that of `number`, so readers follow `position`.
CREATE TABLE directory.change (
    space       integer     NOT NULL,
    position    bigint      NOT NULL DEFAULT 0,
    number      bigint      NOT NULL GENERATED ALWAYS AS IDENTITY,
    at          timestamptz NOT NULL,
    logged_at   timestamptz NOT NULL DEFAULT now(),
    actor       text        NOT NULL,
    client      cidr        NOT NULL,
    action      text        NOT NULL,
    entry       bigint,
    is_folder   boolean     NOT NULL DEFAULT false,
    path        text        NOT NULL,
    folders     bigint[]    NOT NULL DEFAULT '{}',
    old_path    text,
    old_folders bigint[],
    detail      text,
    objects     text,
    files       bigint      NOT NULL DEFAULT 0,
    account     uuid,
    credential  uuid,
    rewind      uuid,
    undone      uuid,
    PRIMARY KEY (space, position, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- Finds the old rows, and orders an administrator's search in all spaces.
CREATE INDEX change_by_time ON directory.change (at, number);

-- Finds the activity of a file.
CREATE INDEX change_by_entry ON directory.change (entry, position) WHERE position > 0;

-- Finds the spaces that have rows to fold.
CREATE INDEX change_waiting ON directory.change (space) WHERE position = 0;

-- Finds the files that were added through a link.
CREATE INDEX change_by_link ON directory.change (actor, logged_at) WHERE actor LIKE 'link %' AND action = 'write';

COMMENT ON TABLE directory.change IS 'One row per change of a file or folder: the log of changes';
COMMENT ON COLUMN directory.change.space IS 'Space that was changed';
COMMENT ON COLUMN directory.change.position IS 'Final order in the space, from 1 and without gaps; 0: not yet folded';
COMMENT ON COLUMN directory.change.number IS 'Number of the change, in the order of inserting';
COMMENT ON COLUMN directory.change.at IS 'When the change was made, by the clock of a node; the row stays for a year';
COMMENT ON COLUMN directory.change.logged_at IS 'The same by the clock of the database, to compare it with shares';
COMMENT ON COLUMN directory.change.actor IS 'Name of the account, token or protocol; link and its id; or everybody';
COMMENT ON COLUMN directory.change.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN directory.change.action IS
    'write, touch, create, move, copy, trash, restore, delete, purge, prune, annotate, tag, configure, share, '
    'unshare; '
    'or read, if an administrator has read the file without a right of its own';
COMMENT ON COLUMN directory.change.entry IS 'Number of the file or folder; null: the path had none';
COMMENT ON COLUMN directory.change.is_folder IS 'Whether the path is that of a folder';
COMMENT ON COLUMN directory.change.path IS 'Path of the file or folder. A deletion may abbreviate it';
COMMENT ON COLUMN directory.change.folders IS 'Numbers of the folders above it, from the top folder down';
COMMENT ON COLUMN directory.change.old_path IS 'Path of the source of a move or copy; otherwise null';
COMMENT ON COLUMN directory.change.old_folders IS 'Numbers of the folders above the source';
COMMENT ON COLUMN directory.change.detail IS
    'The recipient and rights of a share, a tag, the version read, a lifecycle rule, "another space", '
    'or the name that the user of a link gave; null: none';
COMMENT ON COLUMN directory.change.objects IS
    'For webhooks, a JSON array with [path below this one, S3 version id, size, ETag, '
    'is delete marker] for each file; '
    '[[null]]: too many files; null: no file was created or removed, or no webhook watches the path';
COMMENT ON COLUMN directory.change.files IS
    'Files whose place or content has changed: 1 for a file, or those in a folder; set when the row is folded';
COMMENT ON COLUMN directory.change.account IS 'Account of the actor, maybe deleted by now; null: none';
COMMENT ON COLUMN directory.change.credential IS 'Credential or session of the actor, maybe ended by now; null: none';
COMMENT ON COLUMN directory.change.rewind IS 'Id of the rewind that this row starts, or is a step of; null: none';
COMMENT ON COLUMN directory.change.undone IS
    'At the start of an undo, the id of the account, credential, session, link or rewind that it undoes';

-- No foreign key leads from this table: a row outlasts its file, account, credential and link.
CREATE TABLE directory.file_read (
    read_at         timestamptz NOT NULL,
    number          bigint      NOT NULL GENERATED ALWAYS AS IDENTITY,
    entry           bigint      NOT NULL,
    space           integer     NOT NULL,
    account         uuid,
    credential      uuid,
    link            uuid,
    client          cidr        NOT NULL,
    actor           text        NOT NULL,
    credential_name text,
    path            text        NOT NULL,
    PRIMARY KEY (read_at, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- Admits one row for each file, reader and hour, whichever node writes it, and finds the reads of a file.
CREATE UNIQUE INDEX file_read_once ON directory.file_read
    (entry, date_trunc('hour', read_at AT TIME ZONE 'UTC'), space, COALESCE(credential::text, actor), client);

-- Find the reads of an account, a credential and a link.
CREATE INDEX file_read_by_account ON directory.file_read (account, read_at, number) WHERE account IS NOT NULL;
CREATE INDEX file_read_by_credential ON directory.file_read (credential, read_at, number) WHERE credential IS NOT NULL;
CREATE INDEX file_read_by_link ON directory.file_read (link, read_at, number) WHERE link IS NOT NULL;

-- Lists the credentials with which an account has read, also those that have ended.
CREATE INDEX file_read_credentials ON directory.file_read (account, credential) WHERE credential IS NOT NULL;

COMMENT ON TABLE directory.file_read IS
    'One row per private file, reader, address and hour in which it was read; kept for policy.read_log_days';
COMMENT ON COLUMN directory.file_read.read_at IS 'Time of the first read in that hour, by the clock of a node';
COMMENT ON COLUMN directory.file_read.number IS 'Number of the row, in the order of inserting';
COMMENT ON COLUMN directory.file_read.entry IS 'Number of the file';
COMMENT ON COLUMN directory.file_read.space IS 'Space that contained the file';
COMMENT ON COLUMN directory.file_read.account IS 'Account that read; null: a link, a token of the drive, or everybody';
COMMENT ON COLUMN directory.file_read.credential IS 'Credential or session with which it read; null: none';
COMMENT ON COLUMN directory.file_read.link IS 'Id of the link through which the file was read; null: none';
COMMENT ON COLUMN directory.file_read.client IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN directory.file_read.actor IS 'Name of the account or token then; link and its id; or everybody';
COMMENT ON COLUMN directory.file_read.credential_name IS 'Name of the credential then; for a session, the User-Agent';
COMMENT ON COLUMN directory.file_read.path IS 'Path below the space, by which the file was read';

-- ====================================================================================================================
-- 11. Totals of folders
-- ====================================================================================================================
-- The size, count and tag of each folder. A trigger notes each entry that changes, so that no statement can forget it,
-- and a job folds these notes into the totals: writers wait for no counter.

CREATE TABLE directory.changed_entry (
    space integer NOT NULL,
    entry bigint  NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX changed_entry_by_space ON directory.changed_entry (space);

COMMENT ON TABLE directory.changed_entry IS 'One row per change of a row of entry that is not yet in the totals';
COMMENT ON COLUMN directory.changed_entry.space IS 'Space that contains the entry, or has contained it';
COMMENT ON COLUMN directory.changed_entry.entry IS 'Number of the entry, which may have been deleted';

-- The totals of a folder always include those of the rows that name it as their parent.
CREATE TABLE directory.total (
    space      integer     NOT NULL,
    entry      bigint      NOT NULL,
    parent     bigint,
    bytes      bigint      NOT NULL,
    files      bigint      NOT NULL,
    entries    bigint      NOT NULL,
    tag        bigint      NOT NULL,
    changed_at timestamptz,
    PRIMARY KEY (entry, space)
) WITH (fillfactor = 90);

COMMENT ON TABLE directory.total IS 'One row per file and folder, also in the trash: what was last counted for it';
COMMENT ON COLUMN directory.total.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.total.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.total.parent IS 'Folder whose totals include this row; null: none';
COMMENT ON COLUMN directory.total.bytes IS 'Size of the current version of the file, or of all files below the folder';
COMMENT ON COLUMN directory.total.files IS '1 for a file with a name, or the number of such files below the folder';
COMMENT ON COLUMN directory.total.entries IS 'Number of files and folders below the entry';
COMMENT ON COLUMN directory.total.tag IS 'Random number that changes with the entry, and with anything below it';
COMMENT ON COLUMN directory.total.changed_at IS
    'When anything below the folder was last added, written, moved or removed; null: not known, or a file';

CREATE FUNCTION directory.note_changed_entry() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.changed_entry (space, entry) VALUES (NEW.space, NEW.entry);
    END IF;
    IF TG_OP = 'DELETE' OR OLD.space <> NEW.space THEN
        INSERT INTO directory.changed_entry (space, entry) VALUES (OLD.space, OLD.entry);
    END IF;
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_changed_entry() IS 'Adds the row of changed_entry for a row of entry';

CREATE TRIGGER note_change AFTER INSERT OR UPDATE OR DELETE ON directory.entry
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_entry();

-- An app reads the rights in a folder again only if the folder's tag has changed. The log covers changes of shares.
CREATE FUNCTION directory.note_shared_entries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO directory.changed_entry (space, entry)
    SELECT space, entry FROM directory.share WHERE subject = 'account ' || COALESCE(NEW.group_id, OLD.group_id);
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_shared_entries() IS
    'Adds a row of changed_entry for each entry that is shared with the group of a row of membership';

CREATE TRIGGER note_change AFTER INSERT OR DELETE ON directory.membership
    FOR EACH ROW EXECUTE FUNCTION directory.note_shared_entries();

-- ====================================================================================================================
-- 12. Looking back, rewind and undo
-- ====================================================================================================================
-- An undo is a rewind of only what one device, key, link or person has changed. The times are those of the nodes'
-- clocks.

-- No foreign key leads to `entry`: a rewind creates a deleted folder again, and names the files that it cannot
-- restore.
CREATE TABLE directory.place (
    space      integer          NOT NULL,
    entry      bigint           NOT NULL,
    parent     bigint           NOT NULL,
    key        text COLLATE "C" NOT NULL,
    since      timestamptz      NOT NULL,
    until      timestamptz      NOT NULL CHECK (until > since),
    renamed_by uuid,
    is_backup  boolean          NOT NULL DEFAULT false,
    PRIMARY KEY (entry, space, since)
);

-- Lists a folder as it was. It does not begin with `space`, for the reason given at entry_by_parent.
CREATE INDEX place_by_parent ON directory.place (parent, space, key);

-- Finds the places whose time in the history has ended. The condition is always true: only a query that repeats
-- it can use this index, so a lookup by parent never reads all places of a space.
CREATE INDEX place_by_end ON directory.place (space, until) WHERE since < until;

COMMENT ON TABLE directory.place IS 'One row per place that a private file or folder has left, by a move or deletion';
COMMENT ON COLUMN directory.place.space IS 'Space that contained the entry';
COMMENT ON COLUMN directory.place.entry IS 'Number of the entry, which may have been deleted';
COMMENT ON COLUMN directory.place.parent IS 'Folder that contained the entry';
COMMENT ON COLUMN directory.place.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.place.since IS 'When the entry came there';
COMMENT ON COLUMN directory.place.until IS 'When the entry left; the row stays for the history_days of the space';
COMMENT ON COLUMN directory.place.renamed_by IS
    'Credential or account that renamed the file within its folder; null: a session did, or it left in another way';
COMMENT ON COLUMN directory.place.is_backup IS 'Whether the file was renamed to an editor''s temporary name';

CREATE VIEW directory.placement AS
SELECT space, entry, parent, key, COALESCE(placed_at, created_at) AS since, 'infinity'::timestamptz AS until
  FROM directory.entry
 UNION ALL
SELECT space, entry, parent, key, since, until FROM directory.place;

COMMENT ON VIEW directory.placement IS
    'The present and the earlier places of entries; those with since <= T and until > T are the tree at the time T';
COMMENT ON COLUMN directory.placement.space IS 'Space of the entry';
COMMENT ON COLUMN directory.placement.entry IS 'Number of the entry, which may have been deleted';
COMMENT ON COLUMN directory.placement.parent IS 'Folder that contains or contained the entry';
COMMENT ON COLUMN directory.placement.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.placement.since IS 'When the entry came there';
COMMENT ON COLUMN directory.placement.until IS 'When the entry left; infinity if it is still there';

CREATE FUNCTION directory.version_at(integer, bigint, timestamptz) RETURNS SETOF directory.version
LANGUAGE sql STABLE AS $$
    SELECT * FROM directory.version WHERE space = $1 AND entry = $2 AND COALESCE(first_at, stored_at) <= $3
     ORDER BY COALESCE(retired_at > $3, true) DESC, COALESCE(first_at, stored_at) DESC, version DESC LIMIT 1
$$;

COMMENT ON FUNCTION directory.version_at(integer, bigint, timestamptz) IS
    'Returns the version that a file of a space had at a time. If that is gone, the newest one before it';

CREATE TABLE directory.rewind (
    space           integer     NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    id              uuid        NOT NULL DEFAULT gen_random_uuid(),
    path            text        NOT NULL,
    new_path        text        NOT NULL,
    moment          timestamptz NOT NULL,
    started_at      timestamptz NOT NULL,
    actor           text        NOT NULL,
    client          text        NOT NULL,
    account         uuid,
    steps           integer     NOT NULL DEFAULT 0,
    done            integer     NOT NULL DEFAULT 0,
    skipped         integer     NOT NULL DEFAULT 0,
    batch_size      integer     NOT NULL DEFAULT 1000,
    undone          uuid,
    seen_position   bigint,
    seen_number     bigint,
    may_break_locks boolean     NOT NULL DEFAULT true
);

-- Finds the rewinds that are not finished.
CREATE INDEX rewind_running ON directory.rewind (space) WHERE done < steps;

COMMENT ON TABLE directory.rewind IS 'One row per space that has been rewound: its running or last rewind';
COMMENT ON COLUMN directory.rewind.space IS 'Number of the space';
COMMENT ON COLUMN directory.rewind.id IS 'New for each rewind; the group of the items that it moves to the trash';
COMMENT ON COLUMN directory.rewind.path IS 'Path of the folder when the rewind began';
COMMENT ON COLUMN directory.rewind.new_path IS 'Path of the folder afterwards; differs if it was renamed since moment';
COMMENT ON COLUMN directory.rewind.moment IS 'The time to which the folder goes back';
COMMENT ON COLUMN directory.rewind.started_at IS 'When the rewind began';
COMMENT ON COLUMN directory.rewind.actor IS 'Name of the account or token that began it, for the log of changes';
COMMENT ON COLUMN directory.rewind.client IS 'Address of that client';
COMMENT ON COLUMN directory.rewind.account IS 'Account that began it, the author of new versions; null: a token';
COMMENT ON COLUMN directory.rewind.steps IS 'Number of its steps';
COMMENT ON COLUMN directory.rewind.done IS 'Number of the last step that has run; equals steps at the end';
COMMENT ON COLUMN directory.rewind.skipped IS 'Steps that other changes have made impossible since the rewind began';
COMMENT ON COLUMN directory.rewind.batch_size IS
    'Steps in the next transaction; fewer after a timeout. 0: the next step has timed out alone, and is skipped';
COMMENT ON COLUMN directory.rewind.undone IS
    'Id of the account, credential, session, link or rewind whose changes go back; null: those of all';
COMMENT ON COLUMN directory.rewind.seen_position IS 'For an undo, the last position of the log when it was planned';
COMMENT ON COLUMN directory.rewind.seen_number IS
    'For an undo, the last number among the rows that had no position then; 0: there was none';
COMMENT ON COLUMN directory.rewind.may_break_locks IS
    'Whether the one who began it may end the locks of others; false: it leaves their files alone';

-- No foreign key leads to `rewind`: checking it would take a tenth of the time of planning.
CREATE TABLE directory.rewind_step (
    space   integer  NOT NULL,
    number  integer  NOT NULL,
    kind    text     NOT NULL CHECK (kind IN ('leave', 'trash', 'place', 'revert')),
    depth   smallint NOT NULL,
    entry   bigint   NOT NULL,
    parent  bigint,
    key     text,
    version integer,
    PRIMARY KEY (space, number)
);

COMMENT ON TABLE directory.rewind_step IS 'One row per step of a rewind that has not yet run';
COMMENT ON COLUMN directory.rewind_step.space IS 'Space of the rewind';
COMMENT ON COLUMN directory.rewind_step.number IS 'Order of the steps, from 1';
COMMENT ON COLUMN directory.rewind_step.kind IS
    'leave: move back out of the folder; trash: move to the trash; place: move back within or into the folder; '
    'revert: make an earlier version current';
COMMENT ON COLUMN directory.rewind_step.depth IS 'For place, the level below the rewound folder; otherwise 0';
COMMENT ON COLUMN directory.rewind_step.entry IS 'Number of the file or folder';
COMMENT ON COLUMN directory.rewind_step.parent IS 'Folder to which the entry moves; for trash, the one that it is in';
COMMENT ON COLUMN directory.rewind_step.key IS 'Name of the entry in that folder';
COMMENT ON COLUMN directory.rewind_step.version IS 'For revert, the number of the earlier version';

-- ====================================================================================================================
-- 13. Locks and WebDAV properties
-- ====================================================================================================================

-- A lock belongs to a path, not to an entry: it does not follow a file that is moved (RFC 4918 section 7.6).
-- The path has no index: it can be too long for one, and a space has few locks.
CREATE TABLE directory.lock (
    space        integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    token        uuid             NOT NULL,
    path         text COLLATE "C" NOT NULL,
    is_recursive boolean          NOT NULL,
    is_exclusive boolean          NOT NULL,
    creator      text             NOT NULL,
    account      uuid,
    sign_in      uuid,
    address      text             NOT NULL,
    entries      bigint[]         NOT NULL,
    owner        text,
    ends_at      timestamptz      NOT NULL,
    is_personal  boolean          NOT NULL DEFAULT false,
    created_at   timestamptz      NOT NULL DEFAULT now(),
    PRIMARY KEY (space, token)
);

COMMENT ON TABLE directory.lock IS 'One row per lock of a person or program; it stops the writes of all others';
COMMENT ON COLUMN directory.lock.space IS 'Space that contains the file or folder';
COMMENT ON COLUMN directory.lock.token IS 'Random id, which the creator sends with each write';
COMMENT ON COLUMN directory.lock.path IS 'Path of the file or folder';
COMMENT ON COLUMN directory.lock.is_recursive IS 'Whether the lock applies to everything in the folder';
COMMENT ON COLUMN directory.lock.is_exclusive IS 'Whether the lock excludes all others; false: a shared lock';
COMMENT ON COLUMN directory.lock.creator IS 'Client that created the lock: "account ID", or "token NAME"';
COMMENT ON COLUMN directory.lock.account IS
    'Account of the creator; the lock ends with its right to change; null: none';
COMMENT ON COLUMN directory.lock.sign_in IS 'Credential or session of the creator; the lock ends with it; null: none';
COMMENT ON COLUMN directory.lock.address IS 'Address of the creator, as the subject of a right';
COMMENT ON COLUMN directory.lock.entries IS 'Entries along the path, whose rights apply to it';
COMMENT ON COLUMN directory.lock.owner IS 'XML element in which the client describes its user; null: none';
COMMENT ON COLUMN directory.lock.ends_at IS 'When the lock ends; a job then deletes the row';
COMMENT ON COLUMN directory.lock.is_personal IS
    'Whether all devices of the account hold the lock; false: only the program that knows its token';
COMMENT ON COLUMN directory.lock.created_at IS 'When the lock began';

CREATE FUNCTION directory.note_changed_lock() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed directory.lock := COALESCE(NEW, OLD);
BEGIN
    INSERT INTO directory.changed_entry (space, entry)
    VALUES (changed.space, changed.entries[cardinality(changed.entries)]);
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.note_changed_lock() IS
    'Adds a row of changed_entry when a lock begins or ends, so that apps and pages list its folder again';

CREATE TRIGGER note_change AFTER INSERT OR DELETE ON directory.lock
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_lock();

CREATE TABLE directory.dead_properties (
    space      integer NOT NULL,
    entry      bigint  NOT NULL,
    properties jsonb   NOT NULL,
    owner      text COLLATE "C",
    PRIMARY KEY (space, entry),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX dead_properties_by_owner ON directory.dead_properties (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.dead_properties IS 'One row per file or folder on which a WebDAV client has set properties';
COMMENT ON COLUMN directory.dead_properties.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.dead_properties.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.dead_properties.properties IS 'The XML element of each property, by {namespace}name';
COMMENT ON COLUMN directory.dead_properties.owner IS
    'Who last set them in a public space: account ID, address CIDR, or operator; null: a private space';

-- ====================================================================================================================
-- 14. End-to-end encryption
-- ====================================================================================================================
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

-- ====================================================================================================================
-- 15. Objects and resumable uploads
-- ====================================================================================================================

CREATE TABLE directory.object_pin (
    pin       uuid        NOT NULL PRIMARY KEY,
    root      uuid        NOT NULL,
    size      bigint      NOT NULL DEFAULT 0,
    uploader  text        NOT NULL,
    stored_at timestamptz NOT NULL,
    ends_at   timestamptz,
    encrypted boolean     NOT NULL DEFAULT false,
    owner     text COLLATE "C"
);

-- Finds the pins of an object that a client deletes.
CREATE INDEX object_pin_by_root ON directory.object_pin (root);

-- Finds the objects whose lifetime has ended.
CREATE INDEX object_pin_by_end ON directory.object_pin (ends_at) WHERE ends_at IS NOT NULL;

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX object_pin_by_owner ON directory.object_pin (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.object_pin IS 'One row per object that a client stored without a path';
COMMENT ON COLUMN directory.object_pin.pin IS 'Pin of the chunks, which are kept as long as this row exists';
COMMENT ON COLUMN directory.object_pin.root IS 'Id of the root chunk';
COMMENT ON COLUMN directory.object_pin.size IS 'Size in bytes, plus those that its upload has discarded';
COMMENT ON COLUMN directory.object_pin.uploader IS
    'SHA-256 of the root and the uploader''s account or secret; needed to delete it. All zeros: an object of the node';
COMMENT ON COLUMN directory.object_pin.stored_at IS 'When the object was stored';
COMMENT ON COLUMN directory.object_pin.ends_at IS
    'When the node deletes the object; null: it stays until a client deletes it';
COMMENT ON COLUMN directory.object_pin.encrypted IS 'Whether the object is the ciphertext of a private upload';
COMMENT ON COLUMN directory.object_pin.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- A request that writes to an upload claims it by setting the column writer: a row lock would hold a database
-- connection for as long as the client sends.
CREATE TABLE directory.upload (
    id         bytea       NOT NULL PRIMARY KEY CHECK (octet_length(id) = 32),
    length     bigint      CHECK (length >= received),
    received   bigint      NOT NULL DEFAULT 0,
    discarded  bigint      NOT NULL DEFAULT 0,
    metadata   text        NOT NULL,
    media_type text        NOT NULL,
    file_name  text,
    copies     smallint    NOT NULL CHECK (copies BETWEEN 1 AND 8),
    ack        smallint    NOT NULL CHECK (ack BETWEEN 1 AND 8),
    tree       bytea       NOT NULL,
    tail       bytea       NOT NULL CHECK (octet_length(tail) < 65536),
    root       uuid,
    key_hash   bytea       CHECK (octet_length(key_hash) = 32),
    sha256     bytea       CHECK (octet_length(sha256) = 32),
    md5        bytea       CHECK (octet_length(md5) = 16),
    pin        uuid,
    uploader   text        NOT NULL,
    is_local   boolean     NOT NULL DEFAULT false,
    writer     uuid,
    created_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    owner      text COLLATE "C"
);

-- Finds the uploads that have expired.
CREATE INDEX upload_by_expiry ON directory.upload (expires_at);

-- Finds the private upload that a client saves as a file.
CREATE INDEX private_upload_by_root ON directory.upload (root) WHERE key_hash IS NOT NULL;

-- Finds out whether a pin is in use.
CREATE INDEX upload_by_pin ON directory.upload (pin);

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX upload_by_owner ON directory.upload (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.upload IS 'One row per resumable upload';
COMMENT ON COLUMN directory.upload.id IS 'SHA-256 of the secret in the URL of the upload';
COMMENT ON COLUMN directory.upload.length IS 'Size of the object in bytes; null: the client has not sent it yet';
COMMENT ON COLUMN directory.upload.received IS 'Bytes received and durable, in chunks and in tail';
COMMENT ON COLUMN directory.upload.discarded IS 'Bytes of the chunks that failed requests stored; they have the pin';
COMMENT ON COLUMN directory.upload.metadata IS 'The Upload-Metadata header of the client';
COMMENT ON COLUMN directory.upload.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.upload.file_name IS 'File name that the client gave; null: none';
COMMENT ON COLUMN directory.upload.copies IS 'Copies that the network should have';
COMMENT ON COLUMN directory.upload.ack IS 'Copies of a chunk that must be durable before it counts as received';
COMMENT ON COLUMN directory.upload.tree IS 'The unfinished tree of the chunks received so far';
COMMENT ON COLUMN directory.upload.tail IS 'Bytes received after the last full chunk';
COMMENT ON COLUMN directory.upload.root IS 'Id of the root chunk of the object; null: the upload is not complete';
COMMENT ON COLUMN directory.upload.key_hash IS 'SHA-256 of the key of a complete private upload; otherwise null';
COMMENT ON COLUMN directory.upload.sha256 IS 'SHA-256 of the plain bytes of a complete private upload';
COMMENT ON COLUMN directory.upload.md5 IS 'MD5 of the plain bytes of a complete private upload';
COMMENT ON COLUMN directory.upload.pin IS 'Pin of the chunks; null: the upload is complete';
COMMENT ON COLUMN directory.upload.uploader IS
    'Account or secret of the uploader, written like the subject of a right';
COMMENT ON COLUMN directory.upload.is_local IS 'Whether the client came from loopback, without a proxy';
COMMENT ON COLUMN directory.upload.writer IS 'Random id of the request that writes to the upload; null: none';
COMMENT ON COLUMN directory.upload.created_at IS 'When the upload was created';
COMMENT ON COLUMN directory.upload.expires_at IS 'When the upload is deleted; postponed whenever more bytes arrive';
COMMENT ON COLUMN directory.upload.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- ====================================================================================================================
-- 16. Multipart uploads
-- ====================================================================================================================
-- Those of S3 and of sync apps. Each part is an encrypted object with its own pin. Completing an upload stores the
-- list of its parts as a content, and moves the parts from the upload to that content.

CREATE TABLE directory.multipart_upload (
    space              integer          NOT NULL REFERENCES directory.space,
    upload             uuid             NOT NULL,
    bucket             text COLLATE "C" NOT NULL,
    key                text COLLATE "C" NOT NULL,
    media_type         text             NOT NULL,
    headers            jsonb            NOT NULL,
    metadata           jsonb            NOT NULL,
    tags               jsonb            NOT NULL,
    checksum_algorithm text,
    is_full_checksum   boolean          NOT NULL,
    created_at         timestamptz      NOT NULL,
    ends_at            timestamptz      NOT NULL,
    entity_tag         text,
    version_id         text,
    checksum           jsonb,
    credential         uuid,
    acl                text             NOT NULL DEFAULT 'private',
    lock_mode          text,
    retain_until       timestamptz,
    legal_hold         boolean,
    CHECK (num_nulls(entity_tag, version_id, checksum) IN (0, 3)),
    PRIMARY KEY (space, upload)
);

-- Find the uploads that have expired, the unfinished uploads of a space, and the space of a sync app's upload.
CREATE INDEX multipart_upload_by_end ON directory.multipart_upload (ends_at);
CREATE INDEX multipart_upload_unfinished ON directory.multipart_upload (space) WHERE entity_tag IS NULL;
CREATE INDEX multipart_upload_of_app ON directory.multipart_upload (upload) WHERE bucket = '';

COMMENT ON TABLE directory.multipart_upload IS
    'One row per multipart upload. That of S3 stays for a day after completion, so that a retry gets its answer';
COMMENT ON COLUMN directory.multipart_upload.space IS 'Space whose quota the parts count against';
COMMENT ON COLUMN directory.multipart_upload.upload IS
    'Random id; for a sync app, a hash of its credential and its name for it';
COMMENT ON COLUMN directory.multipart_upload.bucket IS 'Bucket of the object; empty: the upload of a sync app';
COMMENT ON COLUMN directory.multipart_upload.key IS 'Key of the object; for a sync app, the path of the file';
COMMENT ON COLUMN directory.multipart_upload.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN directory.multipart_upload.headers IS 'HTTP headers that each download of the object repeats';
COMMENT ON COLUMN directory.multipart_upload.metadata IS 'Metadata that the client gave';
COMMENT ON COLUMN directory.multipart_upload.tags IS 'S3 tags that the client gave';
COMMENT ON COLUMN directory.multipart_upload.checksum_algorithm IS
    'Algorithm that the client chose, such as CRC32; null: none';
COMMENT ON COLUMN directory.multipart_upload.is_full_checksum IS
    'Whether the checksum of the object covers its bytes; false: it covers the checksums of the parts';
COMMENT ON COLUMN directory.multipart_upload.created_at IS 'When the upload was started';
COMMENT ON COLUMN directory.multipart_upload.ends_at IS 'When the upload is deleted; postponed by each part';
COMMENT ON COLUMN directory.multipart_upload.entity_tag IS 'ETag of the object; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.version_id IS
    'S3 version id of the object; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.checksum IS
    'Checksum of the object by its algorithm; null: the upload is unfinished';
COMMENT ON COLUMN directory.multipart_upload.credential IS
    'Access key that started the upload, which may have been deleted since; a limited key sees only its own uploads';
COMMENT ON COLUMN directory.multipart_upload.acl IS 'Canned ACL that the client gave';
COMMENT ON COLUMN directory.multipart_upload.lock_mode IS 'lock_mode that the client asked for; null: the default';
COMMENT ON COLUMN directory.multipart_upload.retain_until IS 'retain_until that the client asked for';
COMMENT ON COLUMN directory.multipart_upload.legal_hold IS 'legal_hold that the client asked for; null: none';

-- Deletions do not cascade, so no part can disappear without the release of its pin.
CREATE TABLE directory.part (
    space     integer     NOT NULL,
    pin       uuid        NOT NULL,
    upload    uuid,
    content   uuid,
    number    integer     NOT NULL CHECK (number BETWEEN 1 AND 10000),
    root      bytea       NOT NULL CHECK (octet_length(root) = 32),
    size      bigint      NOT NULL CHECK (size >= 0),
    aes_key   bytea       NOT NULL CHECK (octet_length(aes_key) = 32),
    deflated  boolean     NOT NULL,
    md5       bytea       NOT NULL CHECK (octet_length(md5) = 16),
    sha256    bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    checksum  jsonb       NOT NULL,
    stored_at timestamptz NOT NULL,
    payer     text,
    part_name text,
    CHECK (num_nulls(upload, content) = 1),
    PRIMARY KEY (space, pin),
    UNIQUE (space, upload, number),
    UNIQUE (space, content, number),
    FOREIGN KEY (space, upload) REFERENCES directory.multipart_upload,
    FOREIGN KEY (space, content) REFERENCES directory.content ON UPDATE CASCADE
);

-- Finds out whether the directory still needs a pin.
CREATE INDEX part_by_pin ON directory.part (pin);

COMMENT ON TABLE directory.part IS
    'One row per part of an unfinished multipart upload, or of a content that was uploaded in parts';
COMMENT ON COLUMN directory.part.space IS 'Space of the upload or content';
COMMENT ON COLUMN directory.part.pin IS 'Pin of the chunks; released some days after this row was deleted';
COMMENT ON COLUMN directory.part.upload IS 'Unfinished upload that has the part; null: a content has it';
COMMENT ON COLUMN directory.part.content IS 'Content that has the part; null: the upload is unfinished';
COMMENT ON COLUMN directory.part.number IS 'Number that the client gave; it determines the order';
COMMENT ON COLUMN directory.part.root IS 'SHA-256 of the root chunk';
COMMENT ON COLUMN directory.part.size IS 'Size of the plain bytes';
COMMENT ON COLUMN directory.part.aes_key IS 'AES-256-CTR key of the chunks';
COMMENT ON COLUMN directory.part.deflated IS 'Whether the bytes were compressed before they were encrypted';
COMMENT ON COLUMN directory.part.md5 IS 'MD5 of the plain bytes: the ETag of the part';
COMMENT ON COLUMN directory.part.sha256 IS 'SHA-256 of the plain bytes';
COMMENT ON COLUMN directory.part.checksum IS 'Checksums of the plain bytes, by their algorithms';
COMMENT ON COLUMN directory.part.stored_at IS 'When the bytes were stored';
COMMENT ON COLUMN directory.part.payer IS
    'The account that stored the part, for pending_release if the part never becomes a file';
COMMENT ON COLUMN directory.part.part_name IS
    'Name that a sync app gave to the part of an unfinished upload; else null';

-- ====================================================================================================================
-- 17. S3 buckets
-- ====================================================================================================================
-- Buckets that their owners have opened to others, by an S3 policy or ACL, and the other settings of buckets.

CREATE TABLE directory.bucket_name (
    name   text COLLATE "C" NOT NULL PRIMARY KEY,
    space  integer          NOT NULL,
    bucket bigint           NOT NULL,
    UNIQUE (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.bucket_name IS 'One row per bucket that has claimed its name in the whole drive';
COMMENT ON COLUMN directory.bucket_name.name IS 'Name by which anonymous clients and other accounts find the bucket';
COMMENT ON COLUMN directory.bucket_name.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_name.bucket IS 'Number of the bucket''s folder';

-- An acceptance ends with the claim of the name, so it never passes to another bucket.
CREATE TABLE directory.accepted_bucket (
    space   integer NOT NULL,
    bucket  bigint  NOT NULL,
    account uuid    NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    PRIMARY KEY (space, bucket, account),
    FOREIGN KEY (space, bucket) REFERENCES directory.bucket_name (space, bucket) ON DELETE CASCADE
);

-- Lists the buckets that an account has accepted.
CREATE INDEX accepted_bucket_by_account ON directory.accepted_bucket (account);

COMMENT ON TABLE directory.accepted_bucket IS
    'One row per account and bucket of another space to which its access keys write without naming the owner';
COMMENT ON COLUMN directory.accepted_bucket.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.accepted_bucket.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.accepted_bucket.account IS 'Account that has accepted the bucket';

-- All that opens a bucket depends on one share. Deleting that share deletes the policy and the ACLs.
CREATE TABLE directory.open_bucket (
    space   integer          NOT NULL,
    bucket  bigint           NOT NULL,
    subject text COLLATE "C" NOT NULL DEFAULT 'bucket' CHECK (subject = 'bucket'),
    policy  text,
    acl     text             NOT NULL DEFAULT 'private',
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket, subject) REFERENCES directory.share ON DELETE CASCADE
);

COMMENT ON TABLE directory.open_bucket IS 'One row per bucket that has a policy or an ACL, or an object with an ACL';
COMMENT ON COLUMN directory.open_bucket.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.open_bucket.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.open_bucket.subject IS 'Subject of the bucket''s share';
COMMENT ON COLUMN directory.open_bucket.policy IS 'The policy as the client sent it; null: none';
COMMENT ON COLUMN directory.open_bucket.acl IS 'Name of the bucket''s canned ACL';

CREATE TABLE directory.bucket_grant (
    space       integer          NOT NULL,
    bucket      bigint           NOT NULL,
    is_from_acl boolean          NOT NULL,
    number      integer          NOT NULL,
    subject     text COLLATE "C" NOT NULL CHECK (subject ~ '^(everybody|accounts|account [0-9a-f-]{36})$'),
    actions     text[]           NOT NULL,
    key         text COLLATE "C" NOT NULL,
    is_prefix   boolean          NOT NULL,
    condition   text,
    PRIMARY KEY (space, bucket, is_from_acl, number),
    FOREIGN KEY (space, bucket) REFERENCES directory.open_bucket ON DELETE CASCADE
);

COMMENT ON TABLE directory.bucket_grant IS 'One row per principal and resource in the policy or ACL of a bucket';
COMMENT ON COLUMN directory.bucket_grant.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_grant.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.bucket_grant.is_from_acl IS 'Whether the ACL gives it; false: the policy';
COMMENT ON COLUMN directory.bucket_grant.number IS 'Position in the policy or ACL';
COMMENT ON COLUMN directory.bucket_grant.subject IS 'everybody, accounts (all that are signed in), or account ID';
COMMENT ON COLUMN directory.bucket_grant.actions IS 'What the subject may do, such as GET_OBJECT';
COMMENT ON COLUMN directory.bucket_grant.key IS 'Path below the bucket, or the beginning of such paths';
COMMENT ON COLUMN directory.bucket_grant.is_prefix IS 'Whether it applies to all keys that begin with key';
COMMENT ON COLUMN directory.bucket_grant.condition IS 'The conditions on TLS and the address, in JSON; null: none';

CREATE TABLE directory.object_acl (
    space   integer          NOT NULL,
    bucket  bigint           NOT NULL,
    entry   bigint           NOT NULL,
    version integer          NOT NULL,
    key     text COLLATE "C" NOT NULL,
    acl     text             NOT NULL CHECK (acl IN ('public-read', 'public-read-write', 'authenticated-read')),
    PRIMARY KEY (space, bucket, entry, version),
    UNIQUE (entry, space, version),
    FOREIGN KEY (space, bucket) REFERENCES directory.open_bucket ON DELETE CASCADE,
    FOREIGN KEY (entry, space, version) REFERENCES directory.version ON UPDATE CASCADE ON DELETE CASCADE
);

COMMENT ON TABLE directory.object_acl IS 'One row per version of a file whose canned ACL is not private';
COMMENT ON COLUMN directory.object_acl.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.object_acl.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.object_acl.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.object_acl.version IS 'Number of the version; the ACL applies while it is current';
COMMENT ON COLUMN directory.object_acl.key IS 'Path below the bucket; the ACL applies while the file is there';
COMMENT ON COLUMN directory.object_acl.acl IS 'Name of the canned ACL';

CREATE TABLE directory.access_control (
    space            integer NOT NULL,
    bucket           bigint  NOT NULL,
    blocks_acls      boolean,
    ignores_acls     boolean,
    blocks_policy    boolean,
    restricts_policy boolean,
    ownership        text    CHECK (ownership IN ('BucketOwnerEnforced', 'BucketOwnerPreferred', 'ObjectWriter')),
    denying_policy   text,
    denials_id       uuid,
    CHECK (num_nulls(blocks_acls, ignores_acls, blocks_policy, restricts_policy) IN (0, 4)),
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.access_control IS
    'One row per bucket with a public access block, ownership controls, or a policy that denies something';
COMMENT ON COLUMN directory.access_control.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.access_control.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.access_control.blocks_acls IS 'BlockPublicAcls; null: there is no public access block';
COMMENT ON COLUMN directory.access_control.ignores_acls IS 'IgnorePublicAcls';
COMMENT ON COLUMN directory.access_control.blocks_policy IS 'BlockPublicPolicy';
COMMENT ON COLUMN directory.access_control.restricts_policy IS 'RestrictPublicBuckets';
COMMENT ON COLUMN directory.access_control.ownership IS 'ObjectOwnership; BucketOwnerEnforced disables ACLs';
COMMENT ON COLUMN directory.access_control.denying_policy IS
    'The policy as the client sent it, if it has a Deny; these statements stay in force when the bucket is closed';
COMMENT ON COLUMN directory.access_control.denials_id IS 'New with each denying_policy; null without one';

CREATE VIEW directory.grant_in_force AS
SELECT space, bucket, given.subject, actions, key, is_prefix, file,
       'checked ' || NULLIF(concat(denials_id, condition), '') AS second_subject
  FROM (SELECT space, bucket, is_from_acl, subject, actions, key, is_prefix, 0::bigint AS file, condition
          FROM directory.bucket_grant
         UNION ALL
        SELECT space, bucket, true,
               CASE acl WHEN 'authenticated-read' THEN 'accounts' ELSE 'everybody' END COLLATE "C",
               '{GET_OBJECT}', key, false, entry, NULL
          FROM directory.object_acl AS own
         WHERE version = (SELECT version FROM directory.entry WHERE space = own.space AND entry = own.entry)) AS given
  LEFT JOIN directory.access_control USING (space, bucket)
 WHERE (SELECT may_see OR may_add FROM directory.right
         WHERE space = given.space AND entry = given.bucket AND subject = 'bucket')
   AND (given.subject LIKE 'account %' OR (SELECT allows_public_buckets FROM directory.policy))
   AND CASE WHEN is_from_acl THEN ignores_acls OR ownership = 'BucketOwnerEnforced'
            ELSE restricts_policy AND EXISTS (
                 SELECT FROM directory.bucket_grant
                  WHERE space = given.space AND bucket = given.bucket AND NOT is_from_acl AND subject = 'everybody')
       END IS NOT TRUE;

COMMENT ON VIEW directory.grant_in_force IS
    'What policies and ACLs allow, unless a public access block or the administrators prevent it';
COMMENT ON COLUMN directory.grant_in_force.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.grant_in_force.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.grant_in_force.subject IS 'everybody, accounts (all that are signed in), or account ID';
COMMENT ON COLUMN directory.grant_in_force.actions IS 'What the subject may do, such as GET_OBJECT';
COMMENT ON COLUMN directory.grant_in_force.key IS 'Path below the bucket, or the beginning of such paths';
COMMENT ON COLUMN directory.grant_in_force.is_prefix IS 'Whether it applies to all keys that begin with key';
COMMENT ON COLUMN directory.grant_in_force.file IS 'The only file that it applies to; 0: any file with such a key';
COMMENT ON COLUMN directory.grant_in_force.second_subject IS
    'A subject that the client also needs; S3 gives it after checking these denials and this condition; null: none';

CREATE FUNCTION directory.audience(of_space integer, of_bucket bigint) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (WITH given AS NOT MATERIALIZED (
                SELECT subject, file FROM directory.grant_in_force WHERE space = of_space AND bucket = of_bucket)
            SELECT CASE WHEN EXISTS (SELECT FROM given WHERE subject = 'everybody') THEN 'everybody'
                        WHEN EXISTS (SELECT FROM given WHERE subject = 'accounts') THEN 'all accounts'
                        ELSE (SELECT string_agg(DISTINCT name, ', ' ORDER BY name) FROM given
                                JOIN directory.account ON account = substring(subject FROM '^account (.*)')::uuid
                               WHERE file = 0) END);
END
$$;

COMMENT ON FUNCTION directory.audience(integer, bigint) IS
    'Returns who can use a bucket now: everybody, all accounts, or a list of names; null: only its owner';

CREATE FUNCTION directory.audience_display_names(of_space integer, of_bucket bigint) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT string_agg(display_name, ', ' ORDER BY display_name) FROM directory.account
             WHERE account = ANY (ARRAY(
                   SELECT substring(subject FROM '^account (.*)')::uuid FROM directory.grant_in_force
                    WHERE space = of_space AND bucket = of_bucket AND file = 0)));
END
$$;

COMMENT ON FUNCTION directory.audience_display_names(integer, bigint) IS
    'Returns the display names of the people and groups that a bucket''s policy and ACL name; null: none';

-- A trigger, so that no protocol and no rewind can leave a claim or a policy on a folder with another name.
CREATE FUNCTION directory.close_bucket() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    DELETE FROM directory.bucket_name WHERE space = OLD.space AND bucket = OLD.entry;
    IF FOUND THEN
        DELETE FROM directory.right WHERE space = OLD.space AND entry = OLD.entry AND subject = 'bucket';
    END IF;
    RETURN NULL;
END
$$;

COMMENT ON FUNCTION directory.close_bucket() IS
    'Frees the name of a bucket that is renamed, moved or put in the trash, and deletes its policy and ACLs';

CREATE TRIGGER moved_bucket_is_closed AFTER UPDATE OF parent, key ON directory.entry
    FOR EACH ROW WHEN (OLD.version IS NULL AND (OLD.parent, OLD.key) IS DISTINCT FROM (NEW.parent, NEW.key))
    EXECUTE FUNCTION directory.close_bucket();

CREATE TABLE directory.bucket_setting (
    space integer NOT NULL,
    entry bigint  NOT NULL,
    name  text    NOT NULL,
    value text    NOT NULL,
    PRIMARY KEY (space, entry, name),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.bucket_setting IS 'One row per setting of a bucket that only S3 reads';
COMMENT ON COLUMN directory.bucket_setting.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.bucket_setting.entry IS 'Number of the folder that is the bucket';
COMMENT ON COLUMN directory.bucket_setting.name IS 'The setting, such as LOCATION or TAGS';
COMMENT ON COLUMN directory.bucket_setting.value IS 'The name of a region, or an XML document of S3';

-- The lifecycle rules of S3 buckets. They stay with their folder, and apply only while it is at the top of its space.
CREATE TABLE directory.lifecycle (
    space       integer          NOT NULL,
    bucket      bigint           NOT NULL,
    id          uuid             NOT NULL UNIQUE,
    day         timestamptz      NOT NULL,
    after_key   text COLLATE "C" NOT NULL DEFAULT '',
    waits_until timestamptz      NOT NULL,
    PRIMARY KEY (space, bucket),
    FOREIGN KEY (space, bucket) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

-- Finds the buckets whose scan is due.
CREATE INDEX lifecycle_by_day ON directory.lifecycle (day);

COMMENT ON TABLE directory.lifecycle IS 'One row per S3 bucket with lifecycle rules: how far they have been applied';
COMMENT ON COLUMN directory.lifecycle.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.lifecycle.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.lifecycle.id IS 'Random id of this set of rules; other rules get a new row';
COMMENT ON COLUMN directory.lifecycle.day IS
    'A midnight in UTC; the running or next scan deletes what had expired by then';
COMMENT ON COLUMN directory.lifecycle.after_key IS 'The scan continues after this key; empty: it has not begun';
COMMENT ON COLUMN directory.lifecycle.waits_until IS 'Earliest time of the next step of the scan';

CREATE TABLE directory.lifecycle_rule (
    space           integer     NOT NULL,
    bucket          bigint      NOT NULL,
    number          integer     NOT NULL,
    id              text        NOT NULL,
    is_enabled      boolean     NOT NULL,
    prefix          text,
    is_bare_prefix  boolean     NOT NULL,
    tags            jsonb       NOT NULL,
    larger_than     bigint      CHECK (larger_than >= 0),
    smaller_than    bigint      CHECK (smaller_than > 0),
    days            integer     CHECK (days > 0),
    date            timestamptz CHECK (date IS NULL OR days IS NULL),
    removes_markers boolean,
    noncurrent_days integer     CHECK (noncurrent_days > 0),
    kept_versions   integer     CHECK (kept_versions > 0),
    upload_days     integer     CHECK (upload_days > 0),
    PRIMARY KEY (space, bucket, number),
    FOREIGN KEY (space, bucket) REFERENCES directory.lifecycle ON DELETE CASCADE
);

COMMENT ON TABLE directory.lifecycle_rule IS 'One row per lifecycle rule of an S3 bucket';
COMMENT ON COLUMN directory.lifecycle_rule.space IS 'Space that contains the bucket';
COMMENT ON COLUMN directory.lifecycle_rule.bucket IS 'Number of the bucket''s folder';
COMMENT ON COLUMN directory.lifecycle_rule.number IS 'Position among the rules of the bucket, from 0';
COMMENT ON COLUMN directory.lifecycle_rule.id IS 'Name of the rule';
COMMENT ON COLUMN directory.lifecycle_rule.is_enabled IS 'Whether the rule applies';
COMMENT ON COLUMN directory.lifecycle_rule.prefix IS 'The rule applies to the keys that begin with this; null: to all';
COMMENT ON COLUMN directory.lifecycle_rule.is_bare_prefix IS 'Whether the client sent the prefix outside a filter';
COMMENT ON COLUMN directory.lifecycle_rule.tags IS 'S3 tags that a version must have: names and values';
COMMENT ON COLUMN directory.lifecycle_rule.larger_than IS 'A version must have more bytes than this; null: any size';
COMMENT ON COLUMN directory.lifecycle_rule.smaller_than IS 'A version must have fewer bytes than this; null: any size';
COMMENT ON COLUMN directory.lifecycle_rule.days IS 'Age at which a current version expires; null: none';
COMMENT ON COLUMN directory.lifecycle_rule.date IS 'When all current versions expire; null: never';
COMMENT ON COLUMN directory.lifecycle_rule.removes_markers IS
    'Whether a delete marker that hides no version expires at once; null: not sent, so it does not';
COMMENT ON COLUMN directory.lifecycle_rule.noncurrent_days IS
    'Days after which a replaced version expires; null: only kept_versions decides';
COMMENT ON COLUMN directory.lifecycle_rule.kept_versions IS
    'How many of the newest replaced versions of a key do not expire; null: only noncurrent_days decides';
COMMENT ON COLUMN directory.lifecycle_rule.upload_days IS 'Age at which an unfinished upload ends; null: none';

-- ====================================================================================================================
-- 18. S3 object lock
-- ====================================================================================================================
-- The triggers keep one rule for every protocol, job and administrator: a locked version keeps its bytes, and stays
-- where S3 finds it by bucket, key and version id. So it never becomes history, and the jobs that remove history never
-- meet one. A refusal has the SQLSTATE OL001, and a message for the client. Each trigger is an AFTER trigger with a
-- condition, so that files without locks cost at most one index lookup.

-- Object locks end by the guarded clock. A version without a retention does not read it.
CREATE FUNCTION directory.is_locked(retain_until timestamptz, legal_hold boolean) RETURNS boolean
LANGUAGE sql STABLE AS $$
    SELECT (retain_until IS NOT NULL AND retain_until > directory.guarded(now()) OR legal_hold) IS TRUE
$$;

COMMENT ON FUNCTION directory.is_locked(timestamptz, boolean) IS 'Whether a version with these values is locked now';

-- PL/pgSQL keeps the plan for the whole session; an SQL function would be planned for each statement.
CREATE FUNCTION directory.uses_object_lock(integer) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.entry WHERE space = $1 AND has_object_lock);
END
$$;

COMMENT ON FUNCTION directory.uses_object_lock(integer) IS 'Whether any folder of a space has object lock';

CREATE FUNCTION directory.lockable_key(integer, bigint) RETURNS TABLE (bucket bigint, key text)
LANGUAGE sql STABLE AS $$
    SELECT found.* FROM (
        SELECT entries[2], substr(path, strpos(path, '/') + 1) FROM directory.locate($1, $2) WHERE is_live
         UNION ALL
        SELECT bucket, key FROM directory.deleted_key
         WHERE space = $1 AND entry = $2
           AND (SELECT ends_at >= '9999-01-01Z' FROM directory.trash WHERE space = $1 AND entry = $2))
        AS found (bucket, key)
     WHERE (SELECT has_object_lock FROM directory.entry WHERE space = $1 AND entry = found.bucket)
$$;

COMMENT ON FUNCTION directory.lockable_key(integer, bigint) IS
    'Returns the bucket and S3 key of an entry of a space, also behind a delete marker; no row without object lock';

CREATE FUNCTION directory.files_below(integer, bigint) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
    WITH RECURSIVE below (entry, is_folder) AS (
        SELECT entry, version IS NULL FROM directory.entry WHERE space = $1 AND entry = $2
         UNION ALL
        SELECT child.* FROM below, LATERAL (
            SELECT entry, version IS NULL FROM directory.entry
             WHERE space = $1 AND parent = below.entry ORDER BY key OFFSET 0) AS child
         WHERE is_folder)
    SELECT entry FROM below WHERE NOT is_folder
$$;

COMMENT ON FUNCTION directory.files_below(integer, bigint) IS 'Returns a file of a space, or those below a folder';

CREATE FUNCTION directory.describe_lock(locked directory.version) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT 'is locked ' || concat_ws(', and ',
        CASE WHEN locked.retain_until > now() THEN format('until %s UTC in %s mode',
            to_char(locked.retain_until AT TIME ZONE 'UTC', 'FMDD Mon YYYY, HH24:MI'), lower(locked.lock_mode))
             WHEN locked.retain_until > directory.guarded(now())
             THEN 'until the drive has caught up with its clock, which jumped or ran on while it was off' END,
        CASE WHEN locked.legal_hold THEN 'until its legal hold is removed' END)
$$;

COMMENT ON FUNCTION directory.describe_lock(directory.version) IS 'Says for how long a version is locked';

-- The walk ends at the first locked file. The text has no names, because a link must not learn those above it.
CREATE FUNCTION directory.lock_refusal(integer, bigint) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN file = $2 THEN 'this file cannot be deleted, moved or renamed: a version of it '
                ELSE 'this folder cannot be deleted, moved or renamed: a file in it ' END || description
      FROM (SELECT * FROM directory.files_below($1, $2)
             UNION ALL
            SELECT entry FROM directory.deleted_key WHERE space = $1 AND bucket = $2 AND entry IS NOT NULL)
           AS files (file), LATERAL (
           SELECT directory.describe_lock(locked) FROM directory.version AS locked
            WHERE space = $1 AND entry = file AND directory.is_locked(retain_until, legal_hold)
            ORDER BY legal_hold IS TRUE DESC, retain_until DESC NULLS LAST LIMIT 1) AS longest (description)
     LIMIT 1
$$;

COMMENT ON FUNCTION directory.lock_refusal(integer, bigint) IS
    'Says why an entry of a space must stay where it is; null if nothing is locked in it or behind its markers';

CREATE FUNCTION directory.refuse_for_lock(reason text) RETURNS void LANGUAGE plpgsql STRICT AS $$
BEGIN
    RAISE USING ERRCODE = 'OL001', MESSAGE = reason;
END
$$;

COMMENT ON FUNCTION directory.refuse_for_lock(text) IS 'Fails with the SQLSTATE OL001, unless the reason is null';

-- Date, executable bit and tags may change, and the number. So may the pin, if the content itself gets a new one.
CREATE FUNCTION directory.protect_version() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP = 'DELETE'
       OR (NEW.space, NEW.entry, NEW.s3_id, NEW.retired_at, NEW.stored_at, NEW.media_type, NEW.headers, NEW.metadata)
          IS DISTINCT FROM
          (OLD.space, OLD.entry, OLD.s3_id, OLD.retired_at, OLD.stored_at, OLD.media_type, OLD.headers, OLD.metadata)
       OR NEW.content <> OLD.content
          AND EXISTS (SELECT FROM directory.content WHERE space = OLD.space AND content = OLD.content) THEN
        PERFORM directory.refuse_for_lock(
            'this file cannot be deleted, moved or renamed: a version of it ' || directory.describe_lock(OLD));
    END IF;
    IF OLD.retain_until > directory.guarded(now())
       AND (NEW.lock_mode = OLD.lock_mode AND NEW.retain_until >= OLD.retain_until) IS NOT TRUE
       AND (OLD.lock_mode = 'GOVERNANCE' AND current_setting('apidrive.bypass_governance', true) = 'on') IS NOT TRUE
    THEN
        PERFORM directory.refuse_for_lock(
            'the retention can only be extended: this version ' || directory.describe_lock(OLD));
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OR DELETE ON directory.version FOR EACH ROW
    WHEN (OLD.retain_until IS NOT NULL AND OLD.retain_until > directory.guarded(now()) OR OLD.legal_hold)
    EXECUTE FUNCTION directory.protect_version();

CREATE FUNCTION directory.apply_default_retention(integer, bigint, integer) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    rule record;
BEGIN
    SELECT default_lock_mode AS mode, LEAST(default_lock_days, max_retention_days) AS days INTO rule
      FROM directory.entry, directory.policy
     WHERE space = $1 AND entry = (SELECT bucket FROM directory.lockable_key($1, $2))
       AND default_lock_mode IS NOT NULL;
    IF FOUND THEN
        UPDATE directory.version
           SET lock_mode = rule.mode, retain_until = date_trunc('second', now()) + rule.days * interval '24 hours',
               s3_id = COALESCE(s3_id, gen_random_uuid())
         WHERE ctid = ANY (ARRAY(
               SELECT unlocked.ctid FROM directory.files_below($1, $2) AS file, LATERAL (
                   SELECT ctid FROM directory.version
                    WHERE space = $1 AND entry = file AND version BETWEEN COALESCE($3, 1) AND COALESCE($3, 2147483647)
                      AND retired_at IS NULL AND NOT directory.is_locked(retain_until, false) OFFSET 0) AS unlocked));
    END IF;
END
$$;

COMMENT ON FUNCTION directory.apply_default_retention(integer, bigint, integer) IS
    'Gives the default retention of its bucket to a version of an entry of a space; for null, to all versions in it';

CREATE FUNCTION directory.retain_new_version() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.apply_default_retention(NEW.space, NEW.entry, NEW.version);
    RETURN NULL;
END
$$;

-- Deferred, so that an S3 client's own retention comes first.
CREATE CONSTRAINT TRIGGER default_retention AFTER INSERT ON directory.version DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW
    WHEN (current_setting('apidrive.loading_dump', true) IS DISTINCT FROM 'on'
          AND directory.uses_object_lock(NEW.space))
    EXECUTE FUNCTION directory.retain_new_version();

-- A locked file may go behind a delete marker, which is an item of the trash without an end. protect_hidden_file
-- checks where it goes from there. A file that comes from another folder counts as a new one.
CREATE FUNCTION directory.protect_place() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    old_bucket bigint := (SELECT bucket FROM directory.lockable_key(OLD.space, OLD.parent));
BEGIN
    IF NOT (SELECT is_live FROM directory.locate(OLD.space, OLD.parent))
       OR NEW.version IS NOT NULL AND EXISTS (
           SELECT FROM directory.trash WHERE space = NEW.space AND entry = NEW.entry AND ends_at >= '9999-01-01Z') THEN
        RETURN NULL;
    END IF;
    IF old_bucket IS NOT NULL OR OLD.has_object_lock THEN
        PERFORM directory.refuse_for_lock(directory.lock_refusal(NEW.space, NEW.entry));
    END IF;
    IF old_bucket IS DISTINCT FROM (SELECT bucket FROM directory.lockable_key(NEW.space, NEW.parent)) THEN
        PERFORM directory.apply_default_retention(NEW.space, NEW.entry, NULL);
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OF parent, key ON directory.entry FOR EACH ROW
    WHEN ((OLD.parent, OLD.key) <> (NEW.parent, NEW.key) AND directory.uses_object_lock(OLD.space))
    EXECUTE FUNCTION directory.protect_place();

CREATE FUNCTION directory.protect_bucket() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.refuse_for_lock('object lock cannot be turned off');
    RETURN NULL;
END
$$;

CREATE TRIGGER object_lock_stays_on AFTER UPDATE OF has_object_lock ON directory.entry FOR EACH ROW
    WHEN (OLD.has_object_lock AND NOT NEW.has_object_lock) EXECUTE FUNCTION directory.protect_bucket();

CREATE FUNCTION directory.protect_hidden_file() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF EXISTS (SELECT FROM directory.version
                WHERE space = OLD.space AND entry = OLD.entry AND directory.is_locked(retain_until, legal_hold))
       AND NOT EXISTS (SELECT FROM directory.lockable_key(OLD.space, OLD.entry)
                        WHERE bucket = OLD.bucket AND key = OLD.key) THEN
        PERFORM directory.refuse_for_lock(directory.lock_refusal(OLD.space, OLD.entry));
    END IF;
    RETURN NULL;
END
$$;

-- Deferred, because a file that is restored leaves the trash before it gets its place back. The condition does not
-- ask whether the space uses object lock: the row may go because the last such bucket has just been deleted.
CREATE CONSTRAINT TRIGGER protect_locked AFTER UPDATE OR DELETE ON directory.deleted_key
    DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (OLD.entry IS NOT NULL) EXECUTE FUNCTION directory.protect_hidden_file();

CREATE FUNCTION directory.protect_trash_item() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM directory.refuse_for_lock(directory.lock_refusal(OLD.space, OLD.entry));
    RETURN NULL;
END
$$;

CREATE TRIGGER protect_locked AFTER UPDATE OF ends_at ON directory.trash FOR EACH ROW
    WHEN (OLD.ends_at >= '9999-01-01Z') EXECUTE FUNCTION directory.protect_trash_item();

-- ====================================================================================================================
-- 19. Looking up a path
-- ====================================================================================================================
-- Each read and each change of a file begins with these functions.

-- A running request, such as a slow upload, loses its rights with its credential or its session. A request that began
-- as an administrator's loses them when the account is demoted. Every member has the subject "account ID" of the
-- group; higher roles add "editor ID" and "manager ID". An account is the manager of its own space.
CREATE FUNCTION directory.account_subjects(of_account uuid, sent_credential uuid, sent_session uuid,
                                                      administers boolean)
RETURNS TABLE (subjects text[]) LANGUAGE sql STABLE AS $$
    SELECT ARRAY(SELECT unnest(prefixes) || owner
                   FROM (SELECT account, 'manager'
                          UNION ALL
                         SELECT group_id, role FROM directory.membership WHERE member = account) AS held (owner, role),
                        LATERAL (SELECT CASE role WHEN 'viewer' THEN ARRAY['account ']
                                                  WHEN 'editor' THEN ARRAY['account ', 'editor ']
                                                  ELSE ARRAY['account ', 'editor ', 'manager '] END)
                                           AS named (prefixes))
      FROM directory.account
     WHERE account = of_account AND NOT is_disabled AND NOT is_paused AND (is_administrator OR NOT administers)
       AND (sent_credential IS NULL
            OR (SELECT account FROM directory.credential WHERE id = sent_credential) = of_account)
       AND (sent_session IS NULL OR (SELECT true FROM directory.session WHERE id = sent_session))
$$;

COMMENT ON FUNCTION directory.account_subjects(uuid, uuid, uuid, boolean) IS
    'Returns one row with the subjects of an account and its groups; none if the request has lost its access';

-- A function, because its settings then need no statement of their own. A plan that was made while a table was small
-- would scan it for each lookup, and planning this query takes ten times as long as running it.
-- The argument is a JSON array with an object for each path and its caller; their members are the columns of "given".
-- Rights are bits: 1 see, 2 read, 4 add, 8 change, 16 delete. A boolean that is null means false.
CREATE FUNCTION directory.find_paths(requests jsonb)
RETURNS TABLE (number bigint, space integer, entries bigint[], missing_keys text[], was_moved boolean,
               own_subjects text[], inherited_rights integer, last_rights integer, is_open_bucket boolean,
               has_locks boolean, versioning text, is_from_s3 boolean, has_lifecycle boolean,
               current_version directory.version, current_content directory.content)
LANGUAGE plpgsql STABLE ROWS 1
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
    SELECT given.number, found.space, found.entries, given.keys[depth + 1:], found.was_moved, signed_in.subjects,
           granted.inherited, granted.last, granted.is_open_bucket,
           (SELECT true FROM directory.lock
             WHERE space = found.space AND ends_at > now()
               AND (starts_with(whole.text, path) OR starts_with(path, whole.text)) LIMIT 1),
           found.versioning, found.is_from_s3,
           (SELECT true FROM directory.lifecycle WHERE space = found.space AND bucket = found.entries[2]),
           current.version, current.content
      FROM ROWS FROM (jsonb_to_recordset(requests) AS (name text, keys text[], account uuid, credential uuid,
                                                       session uuid, administers boolean, others text[]))
           WITH ORDINALITY AS given (name, keys, account, credential, session, administers, others, number)
     CROSS JOIN LATERAL (SELECT array_to_string(given.keys, '') OFFSET 0) AS whole (text)
      LEFT JOIN LATERAL (
           WITH RECURSIVE walk (depth, space, entry, version, entries, was_moved, versioning, is_from_s3) AS (
               SELECT 0, space, entry, version, ARRAY[entry], false, versioning, is_from_s3 FROM directory.entry
                WHERE space = (SELECT space FROM directory.space WHERE name = given.name)
                  AND parent IS NULL AND key = '/'
                UNION ALL
               SELECT depth + 1, space, child.entry, child.version, entries || child.entry,
                      was_moved OR moved_at IS NOT NULL,
                      CASE depth WHEN 0 THEN child.versioning ELSE walk.versioning END,
                      CASE depth WHEN 0 THEN child.is_from_s3 ELSE walk.is_from_s3 END
                 FROM walk, LATERAL (
                      SELECT entry, version, moved_at, versioning, is_from_s3 FROM directory.entry
                       WHERE space = walk.space AND parent = walk.entry AND key = given.keys[depth + 1]
                      OFFSET 0) AS child)
           SELECT * FROM walk ORDER BY depth DESC LIMIT 1) AS found ON true
      LEFT JOIN LATERAL (
           SELECT * FROM directory.account_subjects(given.account, given.credential, given.session, given.administers)
           OFFSET 0) AS signed_in ON true
     CROSS JOIN LATERAL (
           SELECT bit_or(bits) FILTER (WHERE subject <> 'bucket' AND is_recursive) AS inherited,
                  bit_or(bits) FILTER (WHERE subject <> 'bucket' AND entry = found.entry) AS last,
                  bool_or(subject = 'bucket') AS is_open_bucket
             FROM directory.right_in_force,
                  LATERAL (SELECT may_see::integer + 2 * may_read::integer + 4 * may_add::integer
                                  + 8 * may_change::integer + 16 * may_delete::integer) AS rights (bits)
            WHERE space = found.space AND entry = ANY (found.entries)
              AND subject = ANY (signed_in.subjects || given.others || 'bucket'::text)) AS granted
      LEFT JOIN LATERAL (
           SELECT stored AS version,
                  (SELECT used FROM directory.content AS used
                    WHERE space = stored.space AND content = stored.content) AS content
             FROM directory.version AS stored
            WHERE entry = found.entry AND space = found.space AND version = found.version OFFSET 0) AS current ON true;
END
$$;

COMMENT ON FUNCTION directory.find_paths(jsonb) IS
    'Returns one row for each path: the entries along it as far as they exist, the rights of its caller, whether a '
    'WebDAV lock may apply, the settings of its bucket, and the current version of its file';

-- The next two are functions for the same reason as find_paths. One statement can call all three.
CREATE FUNCTION directory.has_waiting_rows(of_space integer) RETURNS boolean LANGUAGE plpgsql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.changed_entry WHERE space = of_space)
        OR EXISTS (SELECT FROM directory.change WHERE space = of_space AND position = 0);
END
$$;

COMMENT ON FUNCTION directory.has_waiting_rows(integer) IS
    'Whether a space has changes that its totals and the positions in its log do not include yet';

CREATE FUNCTION directory.describe_entry(of_space integer, of_entry bigint)
RETURNS TABLE (created_at timestamptz, stored_at timestamptz, copy_mark bigint, properties text, total_bytes bigint,
               total_files bigint, total_tag bigint, total_changed_at timestamptz, is_behind boolean)
LANGUAGE plpgsql STABLE STRICT ROWS 1
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
    SELECT created_at, stored_at, copy_mark,
           COALESCE((SELECT properties::text FROM directory.dead_properties
                      WHERE space = of_space AND entry = of_entry), '{}'),
           total.*, version IS NULL AND directory.has_waiting_rows(of_space)
      FROM directory.entry
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE version IS NULL AND space = of_space AND entry = of_entry LIMIT 1) AS total ON true
     WHERE space = of_space AND entry = of_entry;
END
$$;

COMMENT ON FUNCTION directory.describe_entry(integer, bigint) IS
    'Returns the times and WebDAV properties of an entry; for a folder also its total, and whether that is behind';

-- ====================================================================================================================
-- 20. Mounts
-- ====================================================================================================================
-- Groups and shares have a name and a place of their own in each person's tree.

CREATE TABLE directory.mount (
    id           bigint           NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    space        integer          NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    target       bigint           NOT NULL,
    target_space integer          NOT NULL,
    parent       bigint,
    name         text COLLATE "C" NOT NULL CHECK (octet_length(name) BETWEEN 1 AND 1024 AND strpos(name, '/') = 0),
    is_declined  boolean          NOT NULL DEFAULT false,
    ended_at     timestamptz,
    path         text,
    is_separate  boolean          NOT NULL DEFAULT false,
    UNIQUE (space, target, target_space)
);

-- Finds the mount that has a name.
CREATE UNIQUE INDEX mount_by_name ON directory.mount (space, name, COALESCE(parent, 0)) WHERE NOT is_declined;

-- Finds the outer group of a restricted folder, and the mounts of a share that moves.
CREATE INDEX mount_by_target ON directory.mount (target);

COMMENT ON TABLE directory.mount IS
    'One row per group or share in the tree of a person, and per restricted folder of a group';
COMMENT ON COLUMN directory.mount.id IS 'Id in the API';
COMMENT ON COLUMN directory.mount.space IS 'Space of the person, or of the group around the restricted folder';
COMMENT ON COLUMN directory.mount.target IS 'Entry that is shown: the top folder of a group, or what was shared';
COMMENT ON COLUMN directory.mount.target_space IS
    'Space of the target, because a copy in another space can have its number; follows when a share moves';
COMMENT ON COLUMN directory.mount.parent IS 'Folder of the space in which it is shown; null: the top folder';
COMMENT ON COLUMN directory.mount.name IS 'Name in that folder, which no file or folder can take';
COMMENT ON COLUMN directory.mount.is_declined IS 'Whether the person has removed it from their tree';
COMMENT ON COLUMN directory.mount.ended_at IS
    'When the tree was first read without access to the target; the row is deleted 30 days later';
COMMENT ON COLUMN directory.mount.path IS 'Path at which a restricted folder was last seen; null for other mounts';
COMMENT ON COLUMN directory.mount.is_separate IS
    'Whether a share is shown even if it is inside another share or a group of the person; set by an import';

CREATE TABLE directory.former_mount_path (
    space   integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    target  bigint      NOT NULL,
    ends_at timestamptz NOT NULL,
    path    text        NOT NULL,
    PRIMARY KEY (space, ends_at, target)
);

COMMENT ON TABLE directory.former_mount_path IS
    'One row per path that a restricted folder has left; only a browser can create a folder there';
COMMENT ON COLUMN directory.former_mount_path.space IS 'Space of the group around the restricted folder';
COMMENT ON COLUMN directory.former_mount_path.target IS 'Top folder of the restricted folder';
COMMENT ON COLUMN directory.former_mount_path.ends_at IS 'When the path becomes free';
COMMENT ON COLUMN directory.former_mount_path.path IS 'The path, with a slash at its end';

CREATE TABLE directory.listed_mount (
    credential uuid   NOT NULL REFERENCES directory.credential ON DELETE CASCADE,
    mount      bigint NOT NULL REFERENCES directory.mount ON DELETE CASCADE,
    tag        bigint NOT NULL,
    position   bigint NOT NULL,
    PRIMARY KEY (credential, mount)
);

-- Finds the rows to delete with their mount.
CREATE INDEX listed_mount_by_mount ON directory.listed_mount (mount);

COMMENT ON TABLE directory.listed_mount IS 'One row per desktop app and mount: what the app has last listed';
COMMENT ON COLUMN directory.listed_mount.credential IS 'App password of the app';
COMMENT ON COLUMN directory.listed_mount.mount IS 'A mount of the person who has the app';
COMMENT ON COLUMN directory.listed_mount.tag IS 'Tag of its folder, with the restricted folders in it';
COMMENT ON COLUMN directory.listed_mount.position IS 'Last position in the log of its space at that time';

-- A restricted folder of a group is the space of another group, and has a row of `mount` at its old place.
CREATE FUNCTION directory.restriction(integer) RETURNS SETOF directory.mount LANGUAGE sql STABLE AS $$
    SELECT * FROM directory.mount
     WHERE target = (SELECT entry FROM directory.entry WHERE space = $1 AND parent IS NULL AND key = '/')
       AND target_space = $1
       AND (SELECT is_group FROM directory.space JOIN directory.account USING (account) WHERE space = mount.space)
$$;

COMMENT ON FUNCTION directory.restriction(integer) IS
    'Returns the mount of a space in its outer group; no row unless the space is a restricted folder';

-- A share is left out if it cannot be read, or is in the trash. Unless its mount is separate, it is also left out if
-- it is in a group of the person, or inside another share that is not declined.
CREATE FUNCTION directory.mount_targets(of_account uuid, own_subjects text[], most_shares integer)
RETURNS TABLE (kind text, space integer, entry bigint) LANGUAGE sql STABLE AS $$
    WITH own AS (
        SELECT CASE WHEN account = of_account THEN 'own' WHEN 'editor ' || account = ANY (own_subjects) THEN 'group'
                    ELSE 'viewed_group' END AS kind, space, top.entry
          FROM (SELECT * FROM unnest(own_subjects) AS subject WHERE starts_with(subject, 'account ') OFFSET 0) AS held,
               LATERAL (SELECT space, account FROM directory.space
                         WHERE account = substr(subject, length('account ') + 1)::uuid OFFSET 0) AS owned,
               LATERAL (SELECT entry FROM directory.entry
                         WHERE space = owned.space AND parent IS NULL AND key = '/' OFFSET 0) AS top),
    separate AS (
        SELECT target_space, target FROM directory.mount
         WHERE space = (SELECT space FROM own WHERE kind = 'own') AND is_separate),
    received AS (
        SELECT space, entry, min(created_at) AS since FROM directory.share
         WHERE subject = ANY (own_subjects) AND (space <> ALL (ARRAY(SELECT space FROM own))
                OR (space, entry) IN (SELECT * FROM separate) AND (space, entry) NOT IN (SELECT space, entry FROM own)
                   AND space <> (SELECT space FROM own WHERE kind = 'own'))
           AND (SELECT may_read AND (ends_at IS NULL OR ends_at > now()) FROM directory.right
                 WHERE (space, entry, subject) = (share.space, share.entry, share.subject))
         GROUP BY space, entry),
    accepted AS (
        SELECT space, entry FROM received
         WHERE (space, entry) NOT IN (SELECT target_space, target FROM directory.mount
                                       WHERE space = (SELECT space FROM own WHERE kind = 'own') AND is_declined))
    SELECT * FROM own
     UNION ALL
    SELECT 'share', space, entry
      FROM (SELECT * FROM received ORDER BY since, entry LIMIT most_shares) AS share
     WHERE (WITH RECURSIVE up (entry, parent, key) AS (
                SELECT entry, parent, key FROM directory.entry WHERE space = share.space AND entry = share.entry
                 UNION ALL
                SELECT above.* FROM up, LATERAL (SELECT entry, parent, key FROM directory.entry
                                                  WHERE space = share.space AND entry = up.parent OFFSET 0) AS above)
            SELECT bool_or(parent IS NULL AND key = '/')
                   AND (NOT bool_or(entry <> share.entry AND (share.space, entry) IN (SELECT * FROM accepted))
                        OR (share.space, share.entry) IN (SELECT * FROM separate))
              FROM up)
$$;

COMMENT ON FUNCTION directory.mount_targets(uuid, text[], integer) IS
    'Returns the top folder of an account, that of each of its groups, and the oldest shares that it has received';

-- Each idle app asks twice a minute, so this is one statement, and a function like find_paths. `holder` is null for a
-- target that has no mount yet, and `kind` for a mount without access. `folder` is null if the mount has lost its
-- place: its parent was deleted, or a rewind has brought back an entry of its name. A restricted folder that the
-- person finds inside its group is not the target of their own mount too.
CREATE FUNCTION directory.find_mounts(of_account uuid, sent_credential uuid, sent_session uuid, most_shares integer)
RETURNS TABLE (id bigint, entry bigint, holder text, holder_kind text, folder text, name text, is_declined boolean,
               ended_at timestamptz, last_path text, kind text, space_name text, owner_name text, key text,
               created_at timestamptz, is_encrypted boolean, total_bytes bigint, total_files bigint, total_tag bigint,
               total_changed_at timestamptz, is_behind boolean)
LANGUAGE plpgsql STABLE ROWS 10
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
    own_subjects text[] := (SELECT subjects
                              FROM directory.account_subjects(of_account, sent_credential, sent_session, false));
BEGIN
    RETURN QUERY
    WITH target AS (SELECT * FROM directory.mount_targets(of_account, own_subjects, most_shares)),
    held AS (
        SELECT mount.*, holder.kind AS holder_kind, COALESCE(mount.parent, holder.entry) AS place,
               CASE WHEN holder.kind <> 'own' OR count(*) OVER (PARTITION BY mount.target, mount.target_space) = 1
                    THEN mount.target END AS shown
          FROM target AS holder, LATERAL (SELECT * FROM directory.mount WHERE space = holder.space OFFSET 0) AS mount
         WHERE holder.kind <> 'share')
    SELECT held.id, target.entry, (SELECT name::text FROM directory.space WHERE space = held.space), held.holder_kind,
           (WITH RECURSIVE up (parent, key, path) AS (
                SELECT parent, key, '' COLLATE "C" FROM directory.entry WHERE space = held.space AND entry = held.place
                 UNION ALL
                SELECT above.parent, above.key, up.key || up.path
                  FROM up, LATERAL (SELECT parent, key FROM directory.entry
                                     WHERE space = held.space AND entry = up.parent OFFSET 0) AS above)
            SELECT path::text FROM up
             WHERE parent IS NULL AND key = '/'
               AND (SELECT true FROM directory.entry WHERE space = held.space AND parent = held.place
                       AND key IN (held.name, held.name || '/') AND NOT held.is_declined LIMIT 1) IS NULL),
           held.name::text, held.is_declined, held.ended_at, held.path, target.kind, found.name::text,
           (SELECT display_name FROM directory.account WHERE account = found.account),
           CASE WHEN top.parent IS NULL THEN NULL
                -- No app shows more of a name. Its end has the extension, or the slash of a folder.
                WHEN length(top.key) > 300 THEN left(top.key, 260) || right(top.key, 40) ELSE top.key END::text,
           top.created_at, found.key_id IS NOT NULL, total.bytes, total.files, total.tag, total.changed_at,
           target.space IS NOT NULL AND directory.has_waiting_rows(target.space)
      FROM held FULL JOIN target ON target.space = held.target_space AND target.entry = held.shown
      LEFT JOIN LATERAL (SELECT name, key_id, account FROM directory.space
                          WHERE space = target.space OFFSET 0) AS found ON true
      LEFT JOIN LATERAL (SELECT key, parent, created_at FROM directory.entry
                          WHERE space = target.space AND entry = target.entry OFFSET 0) AS top ON true
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE space = target.space AND entry = target.entry LIMIT 1) AS total ON true
     ORDER BY 1, 2;
END
$$;

COMMENT ON FUNCTION directory.find_mounts(uuid, uuid, uuid, integer) IS
    'Returns the mounts of an account and of its groups with their targets, and the targets that have no mount; '
    'nothing if the request has lost its access';

-- ====================================================================================================================
-- 21. The older protocols
-- ====================================================================================================================
-- What the protocols of dtfc and Hifadhi store besides files.

CREATE TABLE directory.dtfc_switch (
    method text NOT NULL PRIMARY KEY CHECK (method IN ('put', 'get', 'head', 'delete'))
);

COMMENT ON TABLE directory.dtfc_switch IS
    'One row per HTTP method that an administrator disabled for the dtfc protocol';
COMMENT ON COLUMN directory.dtfc_switch.method IS 'The HTTP method, in lower case';

-- A tombstone belongs to the hash and not to a file: an administrator can mark bytes before they are stored.
CREATE TABLE directory.dtfc_tombstone (
    sha512    bytea       NOT NULL PRIMARY KEY CHECK (octet_length(sha512) = 64),
    status    smallint    NOT NULL CHECK (status IN (403, 404, 410)),
    marked_at timestamptz NOT NULL DEFAULT now(),
    owner     text COLLATE "C"
);

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX dtfc_tombstone_by_owner ON directory.dtfc_tombstone (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.dtfc_tombstone IS
    'One row per SHA-512 whose bytes clients of the dtfc protocol cannot read';
COMMENT ON COLUMN directory.dtfc_tombstone.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN directory.dtfc_tombstone.status IS
    '403 or 404: the status that an administrator chose to send to clients; 410: a client deleted the bytes';
COMMENT ON COLUMN directory.dtfc_tombstone.marked_at IS 'When the row was written';
COMMENT ON COLUMN directory.dtfc_tombstone.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

CREATE TABLE directory.dtfc_name (
    name   text COLLATE "C" NOT NULL PRIMARY KEY,
    sha512 bytea            NOT NULL CHECK (octet_length(sha512) = 64),
    owner  text COLLATE "C"
);

-- Finds the file names of bytes that a client deletes.
CREATE INDEX dtfc_name_by_sha512 ON directory.dtfc_name (sha512);

-- Finds the rows of an owner, which an administrator can remove.
CREATE INDEX dtfc_name_by_owner ON directory.dtfc_name (owner) WHERE owner IS NOT NULL;

COMMENT ON TABLE directory.dtfc_name IS 'One row per file name that clients of the dtfc protocol used';
COMMENT ON COLUMN directory.dtfc_name.name IS
    'File name as the dtfc protocol writes it: in lower case, without accents';
COMMENT ON COLUMN directory.dtfc_name.sha512 IS 'SHA-512 of the bytes that were last stored under this name';
COMMENT ON COLUMN directory.dtfc_name.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

CREATE TABLE directory.hifadhi_instance (
    name       text COLLATE "C" NOT NULL PRIMARY KEY,
    address    text             NOT NULL,
    figures    json             NOT NULL,
    checked_at timestamptz      NOT NULL DEFAULT now(),
    healthy_at timestamptz      NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.hifadhi_instance IS
    'One row per instance that has registered here, or that the gossip instance has listed';
COMMENT ON COLUMN directory.hifadhi_instance.name IS 'Name of the instance: the part of a query string before the @';
COMMENT ON COLUMN directory.hifadhi_instance.address IS 'Host, and optionally scheme, port and path';
COMMENT ON COLUMN directory.hifadhi_instance.figures IS 'Capacity, number of files and uptime, as last reported';
COMMENT ON COLUMN directory.hifadhi_instance.checked_at IS 'Time of the last health check or registration';
COMMENT ON COLUMN directory.hifadhi_instance.healthy_at IS
    'Time of the last successful check or registration; the row is deleted 30 days later';

-- ====================================================================================================================
-- 22. Stores and pieces
-- ====================================================================================================================
-- Storage of private contents outside the chunks of the network. A content is cut into stripes, each stripe is coded
-- into pieces, and the pieces of a stripe go to different stores.

-- Like an account, a store may serve many spaces, so its key does not begin with `space`.
CREATE TABLE directory.store (
    store          uuid             NOT NULL PRIMARY KEY,
    space          integer          REFERENCES directory.space,
    name           text COLLATE "C" NOT NULL,
    kind           text             NOT NULL
                                    CHECK (kind IN ('server', 'member', 'object_store', 's3', 'webdav', 'dropbox',
                                        'onedrive', 'google', 'box')),
    zone           text             NOT NULL,
    settings       jsonb            NOT NULL DEFAULT '{}',
    secrets        text,
    is_draining    boolean          NOT NULL DEFAULT false,
    capacity       bigint           CHECK (capacity >= 0),
    used           bigint           NOT NULL DEFAULT 0 CHECK (used >= 0),
    failing_since  timestamptz,
    error          text,
    created_at     timestamptz      NOT NULL DEFAULT now(),
    allows_sign_in boolean          NOT NULL DEFAULT false,
    recheck        text             NOT NULL DEFAULT 'none' CHECK (recheck IN ('none', 'due', 'running')),
    CHECK ((failing_since IS NULL) = (error IS NULL)),
    CHECK (kind <> 'server' OR space IS NULL),
    CONSTRAINT object_store_is_shared CHECK (kind <> 'object_store' OR space IS NULL)
);

CREATE UNIQUE INDEX store_by_name ON directory.store (COALESCE(space, 0), name)
    WHERE kind <> 'server' AND NOT is_draining;

-- A person can sign in with a cloud account that they have connected to their own space. An account at a provider
-- opens at most one account here.
CREATE UNIQUE INDEX store_by_provider_account ON directory.store (kind, (settings ->> 'Uid'))
    WHERE allows_sign_in AND NOT is_draining;

-- A drive has at most one object store, which keeps the large private files.
CREATE UNIQUE INDEX store_of_large_files ON directory.store (kind) WHERE kind = 'object_store';

COMMENT ON TABLE directory.store IS 'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN directory.store.store IS 'Random id; for a server, the id of the node';
COMMENT ON COLUMN directory.store.space IS 'Space that may use the store; null: all spaces';
COMMENT ON COLUMN directory.store.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN directory.store.kind IS 'Protocol or provider';
COMMENT ON COLUMN directory.store.zone IS 'Failure domain: stores that may fail together; empty: a zone of its own';
COMMENT ON COLUMN directory.store.settings IS 'Settings that are not secret, such as the URL';
COMMENT ON COLUMN directory.store.secrets IS 'Keys and tokens, encrypted with the master key (JWE, RFC 7516)';
COMMENT ON COLUMN directory.store.is_draining IS 'Whether its pieces move to other stores, so that it can be removed';
COMMENT ON COLUMN directory.store.capacity IS 'Capacity in bytes, as the store last reported it; null: unknown';
COMMENT ON COLUMN directory.store.used IS 'Bytes in use, as the store last reported them; includes data of others';
COMMENT ON COLUMN directory.store.failing_since IS 'Time of the first failed health check; null: the last one passed';
COMMENT ON COLUMN directory.store.error IS 'Why the last health check failed';
COMMENT ON COLUMN directory.store.created_at IS 'When the store was added';
COMMENT ON COLUMN directory.store.allows_sign_in IS 'Whether the cloud account signs in as the owner of the space';
COMMENT ON COLUMN directory.store.recheck IS 'State of the check of all its pieces that follows a damaged piece';

CREATE TABLE directory.storage_policy (
    space           integer  NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    location        text     NOT NULL CHECK (location IN ('servers', 'members', 'clouds', 'external')),
    data_pieces     smallint NOT NULL CHECK (data_pieces BETWEEN 1 AND 16),
    parity_pieces   smallint NOT NULL CHECK (parity_pieces BETWEEN 0 AND 7),
    min_bytes       bigint   NOT NULL CHECK (min_bytes >= 0),
    min_age_seconds bigint   NOT NULL CHECK (min_age_seconds >= 0)
);

COMMENT ON TABLE directory.storage_policy IS 'One row per private space that has chosen where its contents are stored';
COMMENT ON COLUMN directory.storage_policy.space IS 'Number of the space';
COMMENT ON COLUMN directory.storage_policy.location IS
    'Kinds of stores that get the pieces; external: all but servers';
COMMENT ON COLUMN directory.storage_policy.data_pieces IS 'Pieces that are needed to read a stripe; 1: plain copies';
COMMENT ON COLUMN directory.storage_policy.parity_pieces IS 'Further pieces; this many stores may be lost';
COMMENT ON COLUMN directory.storage_policy.min_bytes IS 'Smaller contents get copies instead of erasure coding';
COMMENT ON COLUMN directory.storage_policy.min_age_seconds IS 'Younger contents stay in the chunks of the network';

-- No foreign key refers to the content or the space, because pieces outlive both by the restore window.
CREATE TABLE directory.piece_set (
    space         integer     NOT NULL,
    piece_set     uuid        NOT NULL,
    content       uuid,
    pin           uuid        NOT NULL,
    root          bytea       NOT NULL CHECK (octet_length(root) = 32),
    size          bigint      CHECK (size >= 0),
    location      text        NOT NULL
                              CHECK (location IN ('servers', 'members', 'clouds', 'external', 'object_store')),
    data_pieces   smallint    NOT NULL CHECK (data_pieces BETWEEN 1 AND 16),
    parity_pieces smallint    NOT NULL CHECK (parity_pieces BETWEEN 0 AND 7),
    is_fixed      boolean     NOT NULL,
    is_moved_in   boolean     NOT NULL DEFAULT false,
    state         text        NOT NULL CHECK (state IN ('writing', 'active', 'retired')),
    due_at        timestamptz,
    release_at    timestamptz,
    error         text,
    plain_size    bigint,
    PRIMARY KEY (space, piece_set),
    CHECK ((state = 'active') = (due_at IS NULL)),
    CHECK (state <> 'active' OR size IS NOT NULL)
);

CREATE UNIQUE INDEX piece_set_by_pin ON directory.piece_set (space, pin, state) WHERE state <> 'retired';

-- Find the sets of a content, the sets to give up or delete, and the sets whose chunks are to be released.
CREATE INDEX piece_set_by_content ON directory.piece_set (content, root);
CREATE INDEX piece_set_by_due ON directory.piece_set (state, due_at) WHERE state <> 'active';
CREATE INDEX piece_set_by_release ON directory.piece_set (release_at)
    WHERE state = 'active' AND release_at IS NOT NULL;

-- Finds the spaces that must apply their policy, even the default one, to sets from other spaces.
CREATE INDEX piece_set_moved_in ON directory.piece_set (space) WHERE is_moved_in AND state = 'active';

-- Finds the sets of a content or part, also the retired ones, for a backup.
CREATE INDEX piece_set_of_pin ON directory.piece_set (pin);

COMMENT ON TABLE directory.piece_set IS 'One row per coding of a content or part into pieces';
COMMENT ON COLUMN directory.piece_set.space IS 'Space of the content';
COMMENT ON COLUMN directory.piece_set.piece_set IS 'Random id';
COMMENT ON COLUMN directory.piece_set.content IS
    'Content that the bytes belong to; null for a part of an unfinished upload';
COMMENT ON COLUMN directory.piece_set.pin IS 'Pin of the chunks: that of the content, or of one of its parts';
COMMENT ON COLUMN directory.piece_set.root IS 'SHA-256 of the root chunk, which identifies the encrypted bytes';
COMMENT ON COLUMN directory.piece_set.size IS 'Number of encrypted bytes; null until all pieces are written';
COMMENT ON COLUMN directory.piece_set.location IS
    'Kinds of stores that get the pieces; external: members and clouds; object_store: that of the drive';
COMMENT ON COLUMN directory.piece_set.data_pieces IS 'Pieces that are needed to read a stripe; 1: plain copies';
COMMENT ON COLUMN directory.piece_set.parity_pieces IS 'Further pieces of each stripe';
COMMENT ON COLUMN directory.piece_set.is_fixed IS 'Whether a client chose the layout, which overrides the policy';
COMMENT ON COLUMN directory.piece_set.is_moved_in IS
    'Whether the set came with a move from another space, whose set may have the same pieces in its own stores';
COMMENT ON COLUMN directory.piece_set.state IS 'writing: incomplete; active: complete; retired: to be deleted';
COMMENT ON COLUMN directory.piece_set.due_at IS 'When another writer may take over, or a retired set is deleted';
COMMENT ON COLUMN directory.piece_set.release_at IS 'When the chunks are released; until then they serve the reads';
COMMENT ON COLUMN directory.piece_set.error IS 'Why the last attempt to write pieces failed';
COMMENT ON COLUMN directory.piece_set.plain_size IS 'Size of the content or part before compression; null: as size';

CREATE TABLE directory.piece (
    space        integer     NOT NULL,
    piece_set    uuid        NOT NULL,
    stripe       integer     NOT NULL CHECK (stripe >= 0),
    number       smallint    NOT NULL CHECK (number >= 0),
    size         integer     NOT NULL,
    sha256       bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    store        uuid        REFERENCES directory.store,
    key          uuid,
    is_damaged   boolean     NOT NULL DEFAULT false,
    verified_at  timestamptz NOT NULL,
    block_hashes bytea       NOT NULL DEFAULT '',
    PRIMARY KEY (space, piece_set, stripe, number),
    FOREIGN KEY (space, piece_set) REFERENCES directory.piece_set,
    CHECK ((store IS NULL) = (key IS NULL)),
    CHECK (store IS NOT NULL OR is_damaged),
    CONSTRAINT piece_size_check CHECK (size BETWEEN 1 AND 1048576 * greatest(1, octet_length(block_hashes) / 32))
);

-- Find the pieces of a store, the pieces to verify next, and the pieces to repair.
CREATE INDEX piece_by_key ON directory.piece (store, key);
CREATE INDEX piece_by_verification ON directory.piece (store, verified_at);
CREATE INDEX piece_by_stripe ON directory.piece (store, space, piece_set, stripe);
CREATE INDEX piece_damaged ON directory.piece (space, piece_set, stripe) WHERE is_damaged;

COMMENT ON TABLE directory.piece IS 'One row per piece: where it is stored, and its hash';
COMMENT ON COLUMN directory.piece.space IS 'Space of the content';
COMMENT ON COLUMN directory.piece.piece_set IS 'Set that the piece belongs to';
COMMENT ON COLUMN directory.piece.stripe IS
    'Number of the stripe, from 0; a full stripe has data_pieces MiB, or 256 MiB in the object store';
COMMENT ON COLUMN directory.piece.number IS 'Number in the stripe, from 0; data pieces come before parity pieces';
COMMENT ON COLUMN directory.piece.size IS 'Size in bytes';
COMMENT ON COLUMN directory.piece.sha256 IS 'SHA-256 of the piece; in the object store, that of block_hashes';
COMMENT ON COLUMN directory.piece.store IS 'Store that has the piece; null: there was no store for it';
COMMENT ON COLUMN directory.piece.key IS 'Random key in the store; never used again';
COMMENT ON COLUMN directory.piece.is_damaged IS 'Whether the piece is missing or has other bytes, and awaits repair';
COMMENT ON COLUMN directory.piece.verified_at IS 'When the piece was last read to compare it with its hash';
COMMENT ON COLUMN directory.piece.block_hashes IS
    'In the object store, 32 bytes for each MiB: the SHA-256 of the SHA-256s of its 64 KiB leaves; otherwise empty';

-- A row is added before a key is written, and the transaction that records the piece removes it. So a crash in between
-- leaves no bytes behind.
CREATE TABLE directory.piece_deletion (
    store      uuid        NOT NULL REFERENCES directory.store ON DELETE CASCADE,
    key        uuid        NOT NULL,
    due_at     timestamptz NOT NULL,
    is_started boolean     NOT NULL DEFAULT false,
    PRIMARY KEY (store, key)
);

-- Finds the keys that are to be deleted now.
CREATE INDEX piece_deletion_by_time ON directory.piece_deletion (store, due_at);

COMMENT ON TABLE directory.piece_deletion IS
    'One row per key that no piece refers to, until it is deleted in its store';
COMMENT ON COLUMN directory.piece_deletion.store IS 'Store that may have the key';
COMMENT ON COLUMN directory.piece_deletion.key IS 'Key in the store';
COMMENT ON COLUMN directory.piece_deletion.due_at IS 'When the key is deleted';
COMMENT ON COLUMN directory.piece_deletion.is_started IS
    'Whether deletion has begun; no piece may get the key any more';

-- ====================================================================================================================
-- 23. Releasing pins, and blocking chunks
-- ====================================================================================================================

-- The transaction that deletes the last version of a file adds the row. The release is delayed so that the file's
-- chunks still exist if the database is restored from a recent backup.
CREATE TABLE directory.pending_release (
    pin    uuid        NOT NULL PRIMARY KEY,
    due_at timestamptz NOT NULL,
    payer  text COLLATE "C",
    size   bigint      NOT NULL DEFAULT 0
);

-- Finds the pins that are to be released now.
CREATE INDEX pending_release_by_time ON directory.pending_release (due_at);

COMMENT ON TABLE directory.pending_release IS
    'One row per pin whose file or object was deleted; its chunks stay until due_at';
COMMENT ON COLUMN directory.pending_release.pin IS 'Id of the pin';
COMMENT ON COLUMN directory.pending_release.due_at IS
    'When the directory releases the pin, so that all nodes delete its chunks';
COMMENT ON COLUMN directory.pending_release.payer IS 'Payer in the ledger whose deleted bytes these are; null: none';
COMMENT ON COLUMN directory.pending_release.size IS 'Bytes that the pin keeps, as far as they count against payer';

-- The clock for the periods of the next two tables. The node that runs the jobs adds the time that it has measured,
-- about once a minute. So neither an absence nor a wrong clock shortens a period.
CREATE TABLE directory.running_time (
    only_one   boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    seconds    bigint      NOT NULL,
    counted_at timestamptz NOT NULL
);

COMMENT ON TABLE directory.running_time IS 'At most one row: for how long the jobs of the directory have run';
COMMENT ON COLUMN directory.running_time.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.running_time.seconds IS 'The running time; without a row it is 0';
COMMENT ON COLUMN directory.running_time.counted_at IS 'When a node last added to it';

-- Nodes ask the directory about the pins that begin with its id. A pin is unknown if its upload is unfinished or was
-- interrupted by a crash, or if the database was restored from a backup that is older than the file.
CREATE TABLE directory.unknown_pin (
    pin   uuid   NOT NULL PRIMARY KEY,
    since bigint NOT NULL
);

-- Finds the pins that have been unknown for 30 days.
CREATE INDEX unknown_pin_by_age ON directory.unknown_pin (since);

COMMENT ON TABLE directory.unknown_pin IS
    'One row per pin that a node asked about and the directory does not know; it is released after 30 days';
COMMENT ON COLUMN directory.unknown_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN directory.unknown_pin.since IS 'Running time in seconds at which a node first asked about the pin';

-- A node that missed a release asks for it. After 60 days the row is deleted, and the pin is unknown again.
CREATE TABLE directory.released_pin (
    pin     uuid    NOT NULL PRIMARY KEY,
    since   bigint  NOT NULL,
    is_sent boolean NOT NULL DEFAULT false
);

-- Finds the pins that are still to be sent, and those that the directory no longer has to remember.
CREATE INDEX released_pin_unsent ON directory.released_pin (since) WHERE NOT is_sent;
CREATE INDEX released_pin_by_age ON directory.released_pin (since) WHERE is_sent;

COMMENT ON TABLE directory.released_pin IS 'One row per released pin: all nodes may delete its chunks';
COMMENT ON COLUMN directory.released_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN directory.released_pin.since IS 'Running time in seconds at which the pin was released';
COMMENT ON COLUMN directory.released_pin.is_sent IS 'False until the release was sent to the reachable nodes';

-- The DELETE waits for a transaction that is releasing the pin as unknown, and the next statement then sees that
-- release. Both tables are often empty, and a plan from that time would go on scanning them.
CREATE FUNCTION directory.claim_pin(claimed uuid) RETURNS uuid
    LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off AS $$
BEGIN
    DELETE FROM directory.unknown_pin WHERE pin = claimed;
    IF EXISTS (SELECT FROM directory.released_pin WHERE pin = claimed) THEN
        RAISE check_violation USING MESSAGE = 'the upload took so long that its chunks were released';
    END IF;
    RETURN claimed;
END
$$;

REVOKE ALL ON FUNCTION directory.claim_pin(uuid) FROM PUBLIC;

COMMENT ON FUNCTION directory.claim_pin(uuid) IS
    'Returns the pin of a file, part or object that is being committed; fails if the pin is released';

CREATE TABLE directory.deletion_pause (
    pause   uuid        NOT NULL PRIMARY KEY,
    reason  text        NOT NULL CHECK (reason IN ('restore', 'backup')),
    ends_at timestamptz NOT NULL
);

COMMENT ON TABLE directory.deletion_pause IS
    'One row per pause of deletions: until the last one ends, no pin is released and no piece is deleted';
COMMENT ON COLUMN directory.deletion_pause.pause IS 'Id of the pause';
COMMENT ON COLUMN directory.deletion_pause.reason IS
    'restore: the directory was restored or adopted, and an administrator may end the pause; backup: one is running';
COMMENT ON COLUMN directory.deletion_pause.ends_at IS 'When the pause ends; a running backup keeps postponing this';

-- Nodes refuse entries of the block list that were signed in an earlier epoch. After a restore, full nodes sign these
-- rows again, so that they still reach new nodes. An open network does not use the table.
CREATE TABLE directory.block (
    chunk      uuid    NOT NULL PRIMARY KEY,
    version    bigint  NOT NULL CHECK (version >= 0),
    is_blocked boolean NOT NULL
);

COMMENT ON TABLE directory.block IS 'One row per chunk that an administrator blocked, or blocked and unblocked';
COMMENT ON COLUMN directory.block.chunk IS 'Id of the chunk';
COMMENT ON COLUMN directory.block.version IS 'Microseconds since 1970; on the nodes, the highest version wins';
COMMENT ON COLUMN directory.block.is_blocked IS 'False after the chunk was unblocked';

-- ====================================================================================================================
-- 24. The ledger
-- ====================================================================================================================
-- The ledger counts what each payer has stored. Writers append their differences, so they wait for no counter, and the
-- job "fold" adds these to the payer's row.

-- Bytes are numeric, because copies take no room, and so their sum has no bound.
CREATE TABLE directory.ledger (
    payer            text COLLATE "C" NOT NULL PRIMARY KEY,
    current_bytes    numeric          NOT NULL DEFAULT 0,
    stored_bytes     numeric          NOT NULL DEFAULT 0,
    unfinished_bytes numeric          NOT NULL DEFAULT 0,
    deleted_bytes    numeric          NOT NULL DEFAULT 0,
    files            bigint           NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.ledger IS 'One row per payer that has stored something; add its rows of ledger_difference';
COMMENT ON COLUMN directory.ledger.payer IS
    'space NUMBER; or, for data outside private spaces: account ID, address CIDR, operator, strangers (all addresses)';
COMMENT ON COLUMN directory.ledger.current_bytes IS
    'Size of the files and objects. In a private space: without the history, and each copy counts';
COMMENT ON COLUMN directory.ledger.stored_bytes IS
    'Size of the contents of a space, with its history; copies share a content. 0 for other payers';
COMMENT ON COLUMN directory.ledger.unfinished_bytes IS 'Bytes that unfinished multipart and resumable uploads have';
COMMENT ON COLUMN directory.ledger.deleted_bytes IS 'Bytes that are deleted, and stay for the restore window';
COMMENT ON COLUMN directory.ledger.files IS
    'Number of folders and versions of files, also in the trash; outside spaces also objects, uploads, names of dtfc';

CREATE TABLE directory.ledger_difference (
    payer            text COLLATE "C" NOT NULL,
    current_bytes    numeric          NOT NULL DEFAULT 0,
    stored_bytes     numeric          NOT NULL DEFAULT 0,
    unfinished_bytes numeric          NOT NULL DEFAULT 0,
    deleted_bytes    numeric          NOT NULL DEFAULT 0,
    files            bigint           NOT NULL DEFAULT 0,
    size_bits        smallint,
    category         text COLLATE "C",
    bytes            bigint,
    units            bigint
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX ledger_difference_by_payer ON directory.ledger_difference (payer);

COMMENT ON TABLE directory.ledger_difference IS 'What transactions have added or freed since the last fold';
COMMENT ON COLUMN directory.ledger_difference.payer IS
    'space NUMBER; or, for data outside private spaces: account ID, address CIDR, operator, strangers (all addresses)';
COMMENT ON COLUMN directory.ledger_difference.current_bytes IS
    'Size of the files and objects. In a private space: without the history, and each copy counts';
COMMENT ON COLUMN directory.ledger_difference.stored_bytes IS
    'Size of the contents of a space, with its history; copies share a content. 0 for other payers';
COMMENT ON COLUMN directory.ledger_difference.unfinished_bytes IS
    'Bytes that unfinished multipart and resumable uploads have';
COMMENT ON COLUMN directory.ledger_difference.deleted_bytes IS
    'Bytes that are deleted, and stay for the restore window';
COMMENT ON COLUMN directory.ledger_difference.files IS
    'Number of folders and versions of files, also in the trash; outside spaces also objects, uploads, names of dtfc';
COMMENT ON COLUMN directory.ledger_difference.size_bits IS 'As in ledger_detail';
COMMENT ON COLUMN directory.ledger_difference.category IS 'Category in ledger_detail that changes too; null: none';
COMMENT ON COLUMN directory.ledger_difference.bytes IS 'What to add to ledger_detail.bytes';
COMMENT ON COLUMN directory.ledger_difference.units IS 'What to add to ledger_detail.units';

-- Where the bytes of each space are. A difference of the ledger can name a category, so a write adds no further row.
CREATE TABLE directory.ledger_detail (
    payer     text COLLATE "C" NOT NULL,
    category  text COLLATE "C" NOT NULL,
    size_bits smallint         NOT NULL,
    bytes     bigint           NOT NULL,
    units     bigint           NOT NULL,
    PRIMARY KEY (payer, category, size_bits)
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.ledger_detail IS 'Where the bytes of a space are; read it with the function details';
COMMENT ON COLUMN directory.ledger_detail.payer IS 'space NUMBER; or drive, for the pieces of all spaces';
COMMENT ON COLUMN directory.ledger_detail.category IS
    'inline; object (all other contents, or their parts); moved LOCATION DATA PARITY (the objects that have pieces); '
    'fixed LOCATION DATA PARITY (the same, if a client chose the layout); or store ID (the pieces in a store)';
COMMENT ON COLUMN directory.ledger_detail.size_bits IS
    'Number of binary digits in the size of each object; 0 for inline contents and for pieces';
COMMENT ON COLUMN directory.ledger_detail.bytes IS 'Sum of the sizes';
COMMENT ON COLUMN directory.ledger_detail.units IS 'Number of pieces, or of the chunks that the sizes would fill';

CREATE TABLE directory.leased_chunks (
    owner  text COLLATE "C" NOT NULL PRIMARY KEY,
    chunks bigint           NOT NULL
);

COMMENT ON TABLE directory.leased_chunks IS 'One row per account that has stored single chunks, as the nodes report';
COMMENT ON COLUMN directory.leased_chunks.owner IS 'account ID';
COMMENT ON COLUMN directory.leased_chunks.chunks IS 'Number of its chunks that have a lease; each takes a whole slot';

-- The table of differences is often empty, and a plan from that time would go on scanning it. Unlike a bitmap scan, an
-- index scan also marks the entries of folded rows, so that the next one skips them.
CREATE FUNCTION directory.balance(wanted text) RETURNS directory.ledger LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    result directory.ledger;
BEGIN
    SELECT wanted, LEAST(1e18, COALESCE(sum(current_bytes), 0)), COALESCE(sum(stored_bytes), 0),
           COALESCE(sum(unfinished_bytes), 0), COALESCE(sum(deleted_bytes), 0), COALESCE(sum(files), 0) INTO result
      FROM (SELECT payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files FROM directory.ledger
             UNION ALL
            SELECT payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files
              FROM directory.ledger_difference) AS counted
     WHERE payer = wanted COLLATE "C";
    RETURN result;
END
$$;

COMMENT ON FUNCTION directory.balance(text) IS
    'Returns the row of a payer plus its differences, with at most 1e18 current bytes; zeros for an unknown payer';

CREATE FUNCTION directory.growth(wanted text) RETURNS directory.ledger LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    result directory.ledger;
BEGIN
    SELECT wanted, COALESCE(sum(current_bytes), 0), COALESCE(sum(stored_bytes), 0),
           COALESCE(sum(unfinished_bytes), 0), COALESCE(sum(deleted_bytes), 0), COALESCE(sum(files), 0) INTO result
      FROM directory.ledger_difference
     WHERE payer = wanted COLLATE "C" AND xmin = pg_current_xact_id_if_assigned()::xid;
    RETURN result;
END
$$;

COMMENT ON FUNCTION directory.growth(text) IS 'Returns what the calling transaction has added for a payer so far';

CREATE FUNCTION directory.details(wanted text)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE
SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
    SELECT payer, category, size_bits, sum(bytes)::bigint, sum(units)::bigint
      FROM (SELECT payer, category, size_bits, bytes, units FROM directory.ledger_detail
             UNION ALL SELECT payer, category, size_bits, bytes, units FROM directory.ledger_difference) AS counted
     WHERE payer = wanted COLLATE "C" AND category IS NOT NULL
     GROUP BY payer, category, size_bits HAVING sum(units) > 0
$$;

COMMENT ON FUNCTION directory.details(text) IS 'Returns the rows of ledger_detail of a payer, plus its differences';

CREATE FUNCTION directory.used_outside(account uuid) RETURNS bigint
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    RETURN (SELECT current_bytes + unfinished_bytes FROM directory.balance('account ' || account))
         + COALESCE((SELECT chunks * 65536 FROM directory.leased_chunks WHERE owner = 'account ' || account), 0);
END
$$;

COMMENT ON FUNCTION directory.used_outside(uuid) IS
    'Returns the bytes that an account has stored outside its space, which count against its quota';

CREATE FUNCTION directory.used_bytes(space integer, account uuid) RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT (directory.balance('space ' || space)).current_bytes::bigint + directory.used_outside(account)
$$;

COMMENT ON FUNCTION directory.used_bytes(integer, uuid) IS
    'Returns what counts against the quota of a space: its current files, and what its account has stored elsewhere';

CREATE FUNCTION directory.payers(owner text) RETURNS SETOF text LANGUAGE sql IMMUTABLE AS $$
    SELECT owner WHERE owner IS NOT NULL UNION ALL SELECT 'strangers' WHERE owner LIKE 'address %'
$$;

COMMENT ON FUNCTION directory.payers(text) IS 'Returns the payers of a row: its owner, and for an address "strangers"';

CREATE FUNCTION directory.size_bits(size bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS $$
    SELECT length(ltrim(size::bit(64)::text, '0'))::smallint
$$;

CREATE FUNCTION directory.chunks_for(size bigint) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT (size + 65535) / 65536
$$;

-- Spaces. Triggers count all but the current bytes of a private space, which depend on where a file is in the tree.
-- The argument of a trigger is 1 for new rows, and -1 for old ones.
CREATE FUNCTION directory.count_entry() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, files)
    SELECT 'space ' || space, TG_ARGV[0]::integer * count(*) FROM changed
     WHERE version IS NULL AND parent IS NOT NULL GROUP BY space;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_version() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, files)
    SELECT 'space ' || space, TG_ARGV[0]::integer * count(*) FROM changed GROUP BY space;
    RETURN NULL;
END
$$;

-- A content without a key is in a public space, which has no history: all its bytes are current.
-- A content that was uploaded in parts has no category, because its parts are the objects.
CREATE FUNCTION directory.count_content() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sign integer := TG_ARGV[0];
BEGIN
    INSERT INTO directory.ledger_difference (payer, category, size_bits, stored_bytes, current_bytes, bytes, units)
    SELECT 'space ' || space, CASE WHEN inline IS NOT NULL THEN 'inline' WHEN multipart_tag IS NULL THEN 'object' END,
           CASE WHEN inline IS NULL THEN directory.size_bits(size) ELSE 0 END, sign * sum(size),
           sign * COALESCE(sum(size) FILTER (WHERE aes_key IS NULL), 0), sign * sum(size),
           sign * sum(directory.chunks_for(size))
      FROM changed GROUP BY space, 2, 3;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_part() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sign integer := TG_ARGV[0];
BEGIN
    INSERT INTO directory.ledger_difference (payer, category, size_bits, unfinished_bytes, bytes, units)
    SELECT 'space ' || space, CASE WHEN content IS NOT NULL THEN 'object' END, directory.size_bits(size),
           sign * COALESCE(sum(size) FILTER (WHERE upload IS NOT NULL), 0), sign * sum(size),
           sign * sum(directory.chunks_for(size))
      FROM changed GROUP BY space, 2, 3;
    RETURN NULL;
END
$$;

CREATE FUNCTION directory.count_pending_release() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    INSERT INTO directory.ledger_difference (payer, deleted_bytes)
    SELECT counted, TG_ARGV[0]::integer * sum(size) FROM changed, directory.payers(payer) AS counted GROUP BY counted;
    RETURN NULL;
END
$$;

DO $$
DECLARE
    counted record;
BEGIN
    FOR counted IN
        SELECT * FROM (VALUES ('entry', false), ('version', false), ('content', false), ('part', true),
                              ('pending_release', true)) AS tables (name, counts_updates),
                      (VALUES ('insert', 'new', 1), ('delete', 'old', -1), ('update', 'new', 1), ('update', 'old', -1))
                      AS events (event, side, sign)
         WHERE counts_updates OR event <> 'update'
    LOOP
        EXECUTE format($sql$
            CREATE TRIGGER count_%2$s_%3$s AFTER %2$s ON directory.%1$s REFERENCING %3$s TABLE AS changed
                FOR EACH STATEMENT EXECUTE FUNCTION directory.count_%1$s('%4$s')
            $sql$, counted.name, counted.event, counted.side, counted.sign);
    END LOOP;
END
$$;

-- Accounts and addresses. They pay for the rows that have an owner; those of private spaces have none.
CREATE TYPE directory.weight AS (current_bytes bigint, unfinished_bytes bigint, files integer);

CREATE FUNCTION directory.weigh(directory.entry) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, ($1.version IS NULL)::integer
$$;

-- A copy counts in full, because it keeps the bytes when the original is deleted.
CREATE FUNCTION directory.weigh(directory.version) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT (SELECT size FROM directory.content WHERE space = $1.space AND content = $1.content), 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.object_pin) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT $1.size, 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.upload) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, CASE WHEN $1.root IS NULL THEN $1.received + $1.discarded ELSE 0 END, ($1.root IS NULL)::integer
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_name) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, 1
$$;

CREATE FUNCTION directory.weigh(directory.dtfc_tombstone) RETURNS directory.weight LANGUAGE sql STABLE AS $$
    SELECT 0::bigint, 0::bigint, 1
$$;

CREATE FUNCTION directory.count_owned() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        INSERT INTO directory.ledger_difference (payer, current_bytes, unfinished_bytes, files)
        SELECT payer, -current_bytes, -unfinished_bytes, -files
          FROM directory.payers(OLD.owner) AS payer, directory.weigh(OLD) WHERE files > 0;
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.ledger_difference (payer, current_bytes, unfinished_bytes, files)
        SELECT payer, weight.* FROM directory.payers(NEW.owner) AS payer, directory.weigh(NEW) AS weight
         WHERE files > 0;
    END IF;
    RETURN NULL;
END
$$;

DO $$
DECLARE
    owned record;
BEGIN
    FOR owned IN SELECT * FROM (VALUES ('entry', 'owner'), ('version', 'owner'), ('object_pin', 'owner, size'),
                                       ('upload', 'owner, received, discarded, root'), ('dtfc_name', 'owner'),
                                       ('dtfc_tombstone', 'owner')) AS tables (name, weighed)
    LOOP
        EXECUTE format($sql$
            CREATE TRIGGER count_owned_insert AFTER INSERT ON directory.%1$s FOR EACH ROW
                WHEN (NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned();
            CREATE TRIGGER count_owned_update AFTER UPDATE OF %2$s ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL OR NEW.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned();
            CREATE TRIGGER count_owned_delete AFTER DELETE ON directory.%1$s FOR EACH ROW
                WHEN (OLD.owner IS NOT NULL) EXECUTE FUNCTION directory.count_owned()
            $sql$, owned.name, owned.weighed);
    END LOOP;
END
$$;

-- A part counts only once it belongs to a content, as it does in the category "object".
CREATE FUNCTION directory.detail_of(directory.piece_set)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    SELECT 'space ' || $1.space,
           concat_ws(' ', CASE WHEN $1.is_fixed THEN 'fixed' ELSE 'moved' END, $1.location, $1.data_pieces,
                     $1.parity_pieces),
           directory.size_bits(size), size, directory.chunks_for(size)
      FROM (SELECT COALESCE($1.plain_size, $1.size)) AS plain (size)
     WHERE $1.state = 'active' AND $1.content IS NOT NULL
$$;

CREATE FUNCTION directory.detail_of(directory.piece)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    SELECT payer, 'store ' || $1.store, 0::smallint, $1.size::bigint, 1::bigint
      FROM (VALUES ('space ' || $1.space), ('drive')) AS payers (payer) WHERE $1.store IS NOT NULL
$$;

CREATE FUNCTION directory.count_detail() RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        INSERT INTO directory.ledger_difference (payer, category, size_bits, bytes, units)
        SELECT payer, category, size_bits, -bytes, -units FROM directory.detail_of(OLD);
    END IF;
    IF TG_OP <> 'DELETE' THEN
        INSERT INTO directory.ledger_difference (payer, category, size_bits, bytes, units)
        SELECT * FROM directory.detail_of(NEW);
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER count_detail
    AFTER INSERT OR DELETE
       OR UPDATE OF space, content, size, plain_size, location, data_pieces, parity_pieces, is_fixed, state
    ON directory.piece_set FOR EACH ROW EXECUTE FUNCTION directory.count_detail();

CREATE TRIGGER count_detail AFTER INSERT OR DELETE OR UPDATE OF space, size, store
    ON directory.piece FOR EACH ROW EXECUTE FUNCTION directory.count_detail();

-- A file that an S3 delete marker hides is in the trash without an end, and is not history. Each step looks up its
-- rows by index, because a directory that has just been restored has no statistics.
CREATE FUNCTION directory.recount()
RETURNS TABLE (payer text, current_bytes numeric, stored_bytes numeric, unfinished_bytes numeric,
               deleted_bytes numeric, files bigint) LANGUAGE sql STABLE AS $$
    WITH RECURSIVE live (space, entry, is_folder) AS (
        SELECT space, entry, true FROM directory.entry JOIN directory.space USING (space)
         WHERE parent IS NULL AND key = '/' AND account IS NOT NULL
         UNION ALL
        SELECT space, entry, true FROM directory.trash WHERE ends_at >= '9999-01-01Z'
         UNION ALL
        SELECT child.* FROM live, LATERAL (
               SELECT space, entry, version IS NULL FROM directory.entry
                WHERE space = live.space AND parent = live.entry ORDER BY key OFFSET 0) AS child
         WHERE is_folder),
    owned (owner, weight) AS (
        SELECT owner, directory.weigh(entry.*) FROM directory.entry WHERE owner IS NOT NULL
         UNION ALL SELECT owner, directory.weigh(version.*) FROM directory.version WHERE owner IS NOT NULL
         UNION ALL SELECT owner, directory.weigh(object_pin.*) FROM directory.object_pin
         UNION ALL SELECT owner, directory.weigh(upload.*) FROM directory.upload
         UNION ALL SELECT owner, directory.weigh(dtfc_name.*) FROM directory.dtfc_name
         UNION ALL SELECT owner, directory.weigh(dtfc_tombstone.*) FROM directory.dtfc_tombstone),
    counted (payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files) AS (
        SELECT 'space ' || space, size, 0, 0, 0, 0 FROM live, LATERAL (
               SELECT (SELECT size FROM directory.content WHERE space = version.space AND content = version.content)
                 FROM directory.version
                WHERE space = live.space AND entry = live.entry AND retired_at IS NULL OFFSET 0) AS file (size)
         UNION ALL
        SELECT 'space ' || space, CASE WHEN aes_key IS NULL THEN size ELSE 0 END, size, 0, 0, 0 FROM directory.content
         UNION ALL SELECT 'space ' || space, 0, 0, size, 0, 0 FROM directory.part WHERE upload IS NOT NULL
         UNION ALL
        SELECT charged COLLATE "C", 0, 0, 0, size, 0 FROM directory.pending_release, directory.payers(payer) AS charged
         UNION ALL SELECT 'space ' || space, 0, 0, 0, 0, 1 FROM directory.version
         UNION ALL
        SELECT 'space ' || space, 0, 0, 0, 0, 1 FROM directory.entry WHERE version IS NULL AND parent IS NOT NULL
         UNION ALL
        SELECT payer COLLATE "C", (weight).current_bytes, 0, (weight).unfinished_bytes, 0, (weight).files
          FROM owned, directory.payers(owner) AS payer)
    SELECT payer, sum(current_bytes), sum(stored_bytes), sum(unfinished_bytes), sum(deleted_bytes), sum(files)
      FROM counted GROUP BY payer
    HAVING sum(stored_bytes) + sum(unfinished_bytes) + sum(deleted_bytes) + sum(files) > 0
$$;

COMMENT ON FUNCTION directory.recount() IS 'Returns what the ledger should have. Reads all files of the directory';

CREATE FUNCTION directory.recount_details()
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    WITH object (space, category, size_bits, size) AS (
        SELECT space, CASE WHEN inline IS NULL THEN 'object' ELSE 'inline' END,
               CASE WHEN inline IS NULL THEN directory.size_bits(size) ELSE 0::smallint END, size
          FROM directory.content WHERE multipart_tag IS NULL
         UNION ALL
        SELECT space, 'object', directory.size_bits(size), size FROM directory.part WHERE content IS NOT NULL),
    counted (payer, category, size_bits, bytes, units) AS (
        SELECT 'space ' || space, category, size_bits, size, directory.chunks_for(size) FROM object
         UNION ALL SELECT detail.* FROM directory.piece_set, directory.detail_of(piece_set.*) AS detail
         UNION ALL SELECT detail.* FROM directory.piece, directory.detail_of(piece.*) AS detail)
    SELECT payer, category, size_bits, sum(bytes)::bigint, sum(units)::bigint
      FROM counted GROUP BY payer, category, size_bits HAVING sum(units) > 0
$$;

COMMENT ON FUNCTION directory.recount_details() IS
    'Returns what ledger_detail should have. Reads all contents and pieces of the directory';

-- The queue of the job "file-history". The fold of the ledger marks a space, so writers never touch its row.
CREATE TABLE directory.space_history (
    space        integer     NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    is_changed   boolean     NOT NULL DEFAULT true,
    expires_at   timestamptz,
    due_at       timestamptz,
    counted_at   timestamptz NOT NULL DEFAULT 'epoch',
    took         interval    NOT NULL DEFAULT '0',
    bytes        bigint      NOT NULL DEFAULT 0,
    copied_bytes bigint      NOT NULL DEFAULT 0,
    hidden_bytes bigint      NOT NULL DEFAULT 0
) WITH (autovacuum_vacuum_scale_factor = 0.02);

CREATE INDEX space_history_changed ON directory.space_history (space) WHERE is_changed;
CREATE INDEX space_history_by_expiry ON directory.space_history (expires_at);
CREATE INDEX space_history_by_due ON directory.space_history (due_at);
CREATE INDEX space_history_by_size ON directory.space_history (bytes);

COMMENT ON TABLE directory.space_history IS
    'One row per private space that has been used: the last count of its history, and when the next work is due';
COMMENT ON COLUMN directory.space_history.space IS 'Number of the space';
COMMENT ON COLUMN directory.space_history.is_changed IS
    'Whether the space has changed since expires_at and due_at were computed';
COMMENT ON COLUMN directory.space_history.expires_at IS 'No version expires before this time; null: not yet computed';
COMMENT ON COLUMN directory.space_history.due_at IS 'When the history is counted next; null: only after a change';
COMMENT ON COLUMN directory.space_history.counted_at IS 'When the last count ended';
COMMENT ON COLUMN directory.space_history.took IS 'How long the last count took';
COMMENT ON COLUMN directory.space_history.bytes IS 'Size of the contents that only the history used';
COMMENT ON COLUMN directory.space_history.copied_bytes IS
    'Part of ledger.current_bytes that took no room, because copies share a content';
COMMENT ON COLUMN directory.space_history.hidden_bytes IS
    'Size of the files that S3 delete markers hid; they are in the folder of the trash, but are not history';

CREATE FUNCTION directory.note_changed_history() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET enable_seqscan = off SET jit = off AS $$
DECLARE
    changed integer;
BEGIN
    IF TG_TABLE_NAME = 'space' THEN
        changed := NEW.space;
    ELSE
        changed := substr(NEW.payer, length('space ') + 1);
    END IF;
    INSERT INTO directory.space_history AS noted (space)
    SELECT space FROM directory.space WHERE space = changed AND account IS NOT NULL
        ON CONFLICT (space) DO UPDATE SET is_changed = true WHERE NOT noted.is_changed;
    RETURN NULL;
END
$$;

CREATE TRIGGER note_changed_history AFTER INSERT OR UPDATE ON directory.ledger FOR EACH ROW
    WHEN (NEW.payer LIKE 'space %') EXECUTE FUNCTION directory.note_changed_history();

CREATE TRIGGER note_changed_history AFTER UPDATE OF quota, history_days ON directory.space FOR EACH ROW
    EXECUTE FUNCTION directory.note_changed_history();

-- ====================================================================================================================
-- 25. Search
-- ====================================================================================================================
-- The two indexes of the search: names, and the text of files. Jobs derive them from the other tables, so no writer
-- waits for them, they have no foreign keys, and dumps leave them out.

-- The names in an encrypted space, and those in sos and dtfc, have no words.
CREATE VIEW directory.searchable_space AS
SELECT space, name, account, space.search_in_contents AND policy.search_in_contents AS has_text,
       CASE WHEN account IS NULL THEN 100000000
            ELSE GREATEST(16000000, COALESCE(quota, 9223372036854775807)) END AS text_limit
  FROM directory.space, (SELECT search_in_contents FROM directory.policy LIMIT 1) AS policy
 WHERE key_id IS NULL AND name NOT IN ('sos', 'dtfc');

COMMENT ON VIEW directory.searchable_space IS 'One row per space in which a search finds names';
COMMENT ON COLUMN directory.searchable_space.space IS 'Number of the space';
COMMENT ON COLUMN directory.searchable_space.name IS 'Name of the space';
COMMENT ON COLUMN directory.searchable_space.account IS 'Account or group that owns the space; null: a public space';
COMMENT ON COLUMN directory.searchable_space.has_text IS
    'Whether both the drive and the space allow search in contents';
COMMENT ON COLUMN directory.searchable_space.text_limit IS 'Limit for text_space.bytes';

-- It has all that a search filters by, so that a scan needs no join.
CREATE TABLE directory.search_name (
    entry       bigint           NOT NULL,
    parent      bigint           NOT NULL,
    modified    bigint           NOT NULL,
    space       integer          NOT NULL,
    name        text COLLATE "C" NOT NULL,
    words       text COLLATE "C" NOT NULL,
    type        text COLLATE "C",
    modified_by uuid,
    size        bigint,
    other_name  text COLLATE "C",
    PRIMARY KEY (space, entry)
) WITH (autovacuum_vacuum_scale_factor = 0.05, autovacuum_analyze_scale_factor = 0.02);

COMMENT ON TABLE directory.search_name IS 'One row per file and folder of a searchable space, also in the trash';
COMMENT ON COLUMN directory.search_name.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.search_name.parent IS 'Folder that contains the entry';
COMMENT ON COLUMN directory.search_name.modified IS 'The date that listings show, in seconds since 1970';
COMMENT ON COLUMN directory.search_name.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.search_name.name IS 'The name in lower case, without accents, in one Unicode form';
COMMENT ON COLUMN directory.search_name.words IS 'The words of that name, each between blanks; for ranking';
COMMENT ON COLUMN directory.search_name.type IS 'folder, document, picture and so on; null: none of these';
COMMENT ON COLUMN directory.search_name.modified_by IS
    'Account that wrote the current version; null: none, or a folder';
COMMENT ON COLUMN directory.search_name.size IS 'Bytes of the current version; null: a folder';
COMMENT ON COLUMN directory.search_name.other_name IS
    'The name in its second spelling: mueller for Müller, and muller for Mueller; null: it has none';

-- Queries are the same with and without this index. The extension is trusted, so the owner of a database may create
-- it.
CREATE FUNCTION directory.create_trigram_index() RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    extension_schema regnamespace;
BEGIN
    CREATE EXTENSION IF NOT EXISTS pg_trgm SCHEMA public;
    SELECT extnamespace INTO extension_schema FROM pg_extension WHERE extname = 'pg_trgm';
    EXECUTE format('CREATE INDEX IF NOT EXISTS search_name_by_trigram ON directory.search_name
                    USING gin (name %s.gin_trgm_ops) WITH (gin_pending_list_limit = 1024)', extension_schema);
    EXECUTE format('CREATE INDEX IF NOT EXISTS search_name_by_other_trigram ON directory.search_name
                    USING gin (other_name %s.gin_trgm_ops) WITH (gin_pending_list_limit = 256)
                    WHERE other_name IS NOT NULL', extension_schema);
    RETURN 'the index exists';
EXCEPTION WHEN OTHERS THEN  -- each hosted service refuses extensions with another error
    RETURN 'searches scan all names, because pg_trgm is not available: ' || SQLERRM;
END
$$;

COMMENT ON FUNCTION directory.create_trigram_index() IS
    'Indexes search_name with pg_trgm if that is possible, and returns the outcome as a sentence';

DO $$ BEGIN PERFORM directory.create_trigram_index(); END $$;

CREATE FUNCTION directory.rebuild_name_index() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '15s' AS $$
    REINDEX INDEX directory.search_name_by_trigram;
    REINDEX INDEX directory.search_name_by_other_trigram
$$;

REVOKE ALL ON FUNCTION directory.rebuild_name_index() FROM PUBLIC;

COMMENT ON FUNCTION directory.rebuild_name_index() IS 'Removes the trigrams of deleted names from the index of names';

-- If all three text tables are empty, as after a restore, the index is built again.
CREATE TABLE directory.text_space (
    space        integer NOT NULL PRIMARY KEY,
    queued_up_to bigint  DEFAULT 0,
    bytes        bigint  NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

COMMENT ON TABLE directory.text_space IS 'One row per space that has a text index, or the rest of one';
COMMENT ON COLUMN directory.text_space.space IS 'Number of the space, which may have been deleted';
COMMENT ON COLUMN directory.text_space.queued_up_to IS
    'The files from before the index have been queued up to this entry; null: all of them';
COMMENT ON COLUMN directory.text_space.bytes IS 'Sum of text_file.bytes';

CREATE TABLE directory.text_queue (
    space    integer     NOT NULL,
    attempts integer     NOT NULL DEFAULT 0,
    entry    bigint      NOT NULL,
    due_at   timestamptz NOT NULL,
    PRIMARY KEY (entry, space)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- The condition is always true. It keeps lookups by entry off this index, as at place_by_end.
CREATE INDEX text_queue_by_time ON directory.text_queue (space, due_at) WHERE attempts >= 0;

COMMENT ON TABLE directory.text_queue IS 'One row per entry whose row of text_file may be missing or out of date';
COMMENT ON COLUMN directory.text_queue.space IS 'Space that contains the entry, or has contained it';
COMMENT ON COLUMN directory.text_queue.attempts IS
    'How often the file was postponed, for example while its store was down';
COMMENT ON COLUMN directory.text_queue.entry IS 'Number of the entry, which may have been deleted';
COMMENT ON COLUMN directory.text_queue.due_at IS 'Time of the change or of the next attempt; 1970 for an older file';

-- Texts and words go to TOAST where they can, so that a search for a common word reads few pages.
CREATE TABLE directory.text_file (
    entry       bigint   NOT NULL,
    space       integer  NOT NULL,
    bytes       integer  NOT NULL,
    tag         text     NOT NULL,
    format      text     NOT NULL,
    words       tsvector,
    text        text     CHECK ((text IS NULL) = (words IS NULL)),
    is_outdated boolean  NOT NULL DEFAULT false,
    PRIMARY KEY (space, entry)
) WITH (toast_tuple_target = 256, autovacuum_vacuum_scale_factor = 0.05);

-- Statistics would copy private text into pg_statistic, where it outlasts the index.
ALTER TABLE directory.text_file ALTER words SET STATISTICS 0, ALTER text SET STATISTICS 0;

CREATE INDEX text_file_by_word ON directory.text_file USING gin (words);

COMMENT ON TABLE directory.text_file IS 'One row per document that was parsed. It holds private text, not encrypted';
COMMENT ON COLUMN directory.text_file.entry IS 'Number of the file''s entry';
COMMENT ON COLUMN directory.text_file.space IS 'Space that contains the file';
COMMENT ON COLUMN directory.text_file.bytes IS 'Estimated size of the row and its index entries';
COMMENT ON COLUMN directory.text_file.tag IS 'ETag of the version that was parsed';
COMMENT ON COLUMN directory.text_file.format IS
    'PDF, HTML, OFFICE or PLAIN: how it was parsed, which its name decides';
COMMENT ON COLUMN directory.text_file.words IS 'The words of the text, normalized like search_name.name';
COMMENT ON COLUMN directory.text_file.text IS 'The text, for passages; null: the file is damaged or has no text';
COMMENT ON COLUMN directory.text_file.is_outdated IS
    'Whether an earlier release made the words, so that the job "text-index" will make them again';

CREATE FUNCTION directory.rebuild_word_index() RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '15s' AS $$
    REINDEX INDEX directory.text_file_by_word
$$;

REVOKE ALL ON FUNCTION directory.rebuild_word_index() FROM PUBLIC;

COMMENT ON FUNCTION directory.rebuild_word_index() IS 'Removes the words of deleted documents from the index of words';

-- The queue of the job "text-spaces". It has no key, so that no transaction waits for another.
CREATE TABLE directory.changed_space (space integer NOT NULL);

CREATE INDEX changed_space_by_space ON directory.changed_space (space);

COMMENT ON TABLE directory.changed_space IS 'One row per change that may begin or end the text index of a space';
COMMENT ON COLUMN directory.changed_space.space IS 'Number of the space, which may have been deleted';

CREATE FUNCTION directory.note_changed_space() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_TABLE_NAME = 'space' THEN
        INSERT INTO directory.changed_space VALUES (COALESCE(NEW.space, OLD.space));
    ELSE
        INSERT INTO directory.changed_space SELECT space FROM directory.space;
    END IF;
    RETURN NULL;
END
$$;

CREATE TRIGGER note_changed_space AFTER INSERT OR DELETE OR UPDATE OF search_in_contents, key_id ON directory.space
    FOR EACH ROW EXECUTE FUNCTION directory.note_changed_space();

CREATE TRIGGER note_changed_space AFTER UPDATE ON directory.policy FOR EACH ROW
    WHEN (OLD.search_in_contents <> NEW.search_in_contents) EXECUTE FUNCTION directory.note_changed_space();

-- The first three spaces are older than the trigger.
INSERT INTO directory.changed_space SELECT space FROM directory.space;

-- ====================================================================================================================
-- 26. News, alerts and webhooks
-- ====================================================================================================================
-- An alert tells of an actor that overwrites or deletes many files. An actor is a credential, a session or a link.

-- The news of a person are read from the shares and from the log of changes. This table only says how far they have
-- been told, so no request writes a row for each recipient.
CREATE TABLE directory.notification (
    account      uuid          NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    mails_shares boolean       NOT NULL DEFAULT true,
    mails_files  boolean       NOT NULL DEFAULT true,
    seen_until   timestamptz   NOT NULL DEFAULT 'epoch',
    mailed_until timestamptz   NOT NULL DEFAULT 'epoch',
    sent_at      timestamptz[] NOT NULL DEFAULT '{}',
    dismissed    integer[]     NOT NULL DEFAULT '{}'
);

COMMENT ON TABLE directory.notification IS 'At most one row per account: which news it has got, and wants by e-mail';
COMMENT ON COLUMN directory.notification.account IS 'Account of a person';
COMMENT ON COLUMN directory.notification.mails_shares IS 'Whether the person wants e-mail about new shares';
COMMENT ON COLUMN directory.notification.mails_files IS 'Whether the person wants e-mail about files that links add';
COMMENT ON COLUMN directory.notification.seen_until IS 'The person has seen the news up to this time on the page';
COMMENT ON COLUMN directory.notification.mailed_until IS 'No e-mail will be sent about news up to this time';
COMMENT ON COLUMN directory.notification.sent_at IS 'When the last six e-mails were sent, the newest first';
COMMENT ON COLUMN directory.notification.dismissed IS
    'Numbers of the last 200 items of news that the person has dismissed one by one, the newest first';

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

CREATE TABLE directory.alert_queue (
    number bigint  NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    space  integer NOT NULL,
    head   bigint  NOT NULL,
    size   integer NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);

COMMENT ON TABLE directory.alert_queue IS 'One row per folded batch of the log that is not yet checked for alerts';
COMMENT ON COLUMN directory.alert_queue.number IS 'Order in the queue';
COMMENT ON COLUMN directory.alert_queue.space IS 'Space of the changes';
COMMENT ON COLUMN directory.alert_queue.head IS 'Position in the log of the last change before the batch';
COMMENT ON COLUMN directory.alert_queue.size IS 'Number of changes in the batch';

CREATE TABLE directory.alert_file (
    actor uuid        NOT NULL,
    entry bigint      NOT NULL,
    space integer     NOT NULL,
    at    timestamptz NOT NULL,
    PRIMARY KEY (actor, entry)
);

-- Finds the rows that have expired.
CREATE INDEX alert_file_by_time ON directory.alert_file (at);

COMMENT ON TABLE directory.alert_file IS 'One row per file that counts towards an alert; kept for about an hour';
COMMENT ON COLUMN directory.alert_file.actor IS 'Id of the credential, session or link';
COMMENT ON COLUMN directory.alert_file.entry IS 'Number of the file, which may have been deleted';
COMMENT ON COLUMN directory.alert_file.space IS 'Space of the file';
COMMENT ON COLUMN directory.alert_file.at IS 'When the actor last overwrote or deleted it, by the clock of a node';

CREATE TABLE directory.alert (
    id           uuid        NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    actor        uuid        NOT NULL,
    kind         text        NOT NULL CHECK (kind IN ('device', 'key', 'browser', 'link', 'ended')),
    name         text,
    owner        uuid        REFERENCES directory.account ON DELETE SET NULL,
    since        timestamptz NOT NULL,
    at           timestamptz NOT NULL,
    is_dismissed boolean     NOT NULL DEFAULT false
);

-- Find the last alert of an actor, and the newest and the expired alerts.
CREATE INDEX alert_by_actor ON directory.alert (actor, at);
CREATE INDEX alert_by_time ON directory.alert (at);

COMMENT ON TABLE directory.alert IS 'One row per alert: at most one a day for each actor, kept for 14 days';
COMMENT ON COLUMN directory.alert.id IS 'Random id';
COMMENT ON COLUMN directory.alert.actor IS 'Id of the credential, session or link, which may have ended';
COMMENT ON COLUMN directory.alert.kind IS 'What the actor was; browser: any session; ended: gone before the alert';
COMMENT ON COLUMN directory.alert.name IS 'Name of the credential, or path of the link; null: none';
COMMENT ON COLUMN directory.alert.owner IS 'Account or group that owned the actor; null: none';
COMMENT ON COLUMN directory.alert.since IS 'Just before the first change of the burst, by the clock of a node';
COMMENT ON COLUMN directory.alert.at IS 'Time of the change that raised the alert, by the clock of a node';
COMMENT ON COLUMN directory.alert.is_dismissed IS 'Whether an administrator has taken it off the overview';

CREATE TABLE directory.alert_reader (
    alert        uuid    NOT NULL REFERENCES directory.alert ON DELETE CASCADE,
    account      uuid    NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    is_mailed    boolean NOT NULL DEFAULT false,
    is_dismissed boolean NOT NULL DEFAULT false,
    PRIMARY KEY (alert, account)
);

-- Lists the alerts of a person.
CREATE INDEX alert_reader_by_account ON directory.alert_reader (account);

COMMENT ON TABLE directory.alert_reader IS 'One row per alert and person who gets it';
COMMENT ON COLUMN directory.alert_reader.alert IS 'The alert';
COMMENT ON COLUMN directory.alert_reader.account IS 'The owner of the actor, or a manager of a space that it changed';
COMMENT ON COLUMN directory.alert_reader.is_mailed IS 'Whether a node has begun to send the e-mail';
COMMENT ON COLUMN directory.alert_reader.is_dismissed IS 'Whether the person has taken the alert off the news';

-- A webhook has no queue of its own: it is a position in the log of changes of its space.
CREATE TABLE directory.webhook (
    id           uuid        NOT NULL PRIMARY KEY,
    space        integer     NOT NULL REFERENCES directory.space ON DELETE CASCADE,
    path         text        NOT NULL,
    url          text        NOT NULL,
    secret       text        NOT NULL,
    filters      jsonb       NOT NULL,
    created_at   timestamptz NOT NULL,
    is_paused    boolean     NOT NULL DEFAULT false,
    epoch        bigint      NOT NULL,
    position     bigint      NOT NULL,
    event        integer     NOT NULL DEFAULT 0,
    delivered_at timestamptz,
    missed_at    timestamptz,
    failures     integer     NOT NULL DEFAULT 0,
    retry_at     timestamptz,
    failed_at    timestamptz,
    error        text
) WITH (fillfactor = 50);

CREATE INDEX webhook_by_space ON directory.webhook (space);

COMMENT ON TABLE directory.webhook IS 'One row per webhook: a URL that gets the events of a folder';
COMMENT ON COLUMN directory.webhook.id IS 'Random id';
COMMENT ON COLUMN directory.webhook.space IS 'Space that contains the folder';
COMMENT ON COLUMN directory.webhook.path IS 'Path of the folder, which need no longer exist; empty: the top folder';
COMMENT ON COLUMN directory.webhook.url IS 'URL of the receiver';
COMMENT ON COLUMN directory.webhook.secret IS
    'Secret that signs the messages, encrypted with the master key (JWE, RFC 7516)';
COMMENT ON COLUMN directory.webhook.filters IS
    'Object whose list Filters has the kinds and names of the files to send';
COMMENT ON COLUMN directory.webhook.created_at IS 'When the webhook was created';
COMMENT ON COLUMN directory.webhook.is_paused IS 'Whether a person has paused the deliveries';
COMMENT ON COLUMN directory.webhook.epoch IS 'Epoch of the directory that the receiver was last told of';
COMMENT ON COLUMN directory.webhook.position IS 'Position of the row of the log that has the next event';
COMMENT ON COLUMN directory.webhook.event IS 'Number of the next event among those of that row, from 0';
COMMENT ON COLUMN directory.webhook.delivered_at IS 'When the receiver last accepted a message; null: never';
COMMENT ON COLUMN directory.webhook.missed_at IS 'When the receiver was last told of missing events; null: never';
COMMENT ON COLUMN directory.webhook.failures IS 'Failed attempts since the last delivery';
COMMENT ON COLUMN directory.webhook.retry_at IS 'When the next attempt is due; null: at once';
COMMENT ON COLUMN directory.webhook.failed_at IS 'When an attempt last failed; null: never';
COMMENT ON COLUMN directory.webhook.error IS 'Why that attempt failed';

-- Every change calls this. As a subquery, or with the default cost, it makes PostgreSQL plan each INSERT anew.
CREATE FUNCTION directory.is_watched(in_space integer, new_path text, old_path text) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN EXISTS (SELECT FROM directory.webhook
                    WHERE space = in_space AND (starts_with(new_path, path) OR starts_with(path, new_path)
                                                OR starts_with(old_path, path) OR starts_with(path, old_path)));
END
$$;

COMMENT ON FUNCTION directory.is_watched(integer, text, text) IS
    'Returns whether one of two paths of a space is in the folder of a webhook, or above it';

-- The list has at most max_files files in as many folders, and 200 bytes of paths for each of them.
-- A restore that merges two folders moves only some children: those whose moved_at is the time of the transaction.
CREATE FUNCTION directory.list_objects(in_space integer, top bigint, bucket bigint, action text, max_files integer)
RETURNS text LANGUAGE plpgsql STABLE COST 1 AS $$
DECLARE
    has_ids boolean := EXISTS (SELECT FROM directory.entry
                                WHERE space = in_space AND entry = bucket AND versioning IS NOT NULL);
BEGIN
    RETURN (
        WITH RECURSIVE walk (entry, name, version, is_whole) AS (
            SELECT entry, '' COLLATE "C", version, action <> 'restore' OR moved_at = now()
              FROM directory.entry WHERE space = in_space AND entry = top
             UNION ALL
            SELECT child.entry, name || key, child.version, true
              FROM walk, LATERAL (SELECT * FROM directory.entry
                                   WHERE space = in_space AND parent = walk.entry AND walk.version IS NULL
                                   ORDER BY key OFFSET 0) AS child
             WHERE is_whole OR moved_at = now()),
        walked AS MATERIALIZED (SELECT * FROM walk LIMIT 2 * max_files + 1),
        listed AS (
            SELECT name, CASE WHEN action IN ('trash', 'delete') THEN json_build_array(name) ELSE (
                   SELECT json_build_array(name, CASE WHEN has_ids THEN COALESCE(s3_id::text, 'null') END, size,
                                           COALESCE(multipart_tag, encode(md5, 'hex')))
                     FROM directory.version JOIN directory.content USING (space, content)
                    WHERE space = in_space AND entry = file.entry AND version = file.version) END AS item
              FROM walked AS file WHERE file.version IS NOT NULL)
        SELECT CASE WHEN count(*) > 2 * max_files OR count(version) > max_files
                         OR sum(octet_length(name)) > 200 * max_files THEN '[[null]]'
                    ELSE (SELECT json_agg(item ORDER BY name)::text FROM listed) END
          FROM walked);
END
$$;

COMMENT ON FUNCTION directory.list_objects(integer, bigint, bigint, text, integer) IS
    'Returns change.objects for a file or folder that this transaction has just changed; null if it has no files';

-- ====================================================================================================================
-- 27. Who made each grant
-- ====================================================================================================================

-- The columns from `share` on repeat `target`, so that a foreign key deletes the row with its grant. `account` and
-- `credential` have no foreign key: an origin outlasts both, and the review follows them from one account to the next.
CREATE TABLE directory.origin (
    number          bigint      NOT NULL GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    kind            text        NOT NULL
                                CHECK (kind IN ('share', 'credential', 'account', 'administrator', 'member',
                                    'email', 'second-factor', 'encryption-key', 'provider', 'store',
                                    'storage-policy', 'webhook', 'application', 'lifecycle', 'object-lock',
                                    'join-token')),
    target          uuid        NOT NULL,
    space           integer     REFERENCES directory.space ON DELETE CASCADE,
    account         uuid,
    actor           text        NOT NULL,
    credential      uuid,
    credential_kind text        NOT NULL,
    credential_name text        NOT NULL,
    client          cidr,
    created_at      timestamptz NOT NULL DEFAULT now(),
    share           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'share' THEN target END) STORED,
    lifecycle       uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'lifecycle' THEN target END) STORED
                                REFERENCES directory.lifecycle (id) ON DELETE CASCADE,
    store           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'store' THEN target END) STORED
                                REFERENCES directory.store ON DELETE CASCADE,
    application     uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'application' THEN target END) STORED
                                REFERENCES directory.application ON DELETE CASCADE,
    webhook         uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'webhook' THEN target END) STORED
                                REFERENCES directory.webhook ON DELETE CASCADE,
    token           uuid        GENERATED ALWAYS AS (CASE WHEN kind = 'credential' THEN target END) STORED
                                REFERENCES directory.credential ON DELETE CASCADE,
    person          uuid        GENERATED ALWAYS AS (CASE WHEN kind IN ('administrator', 'member', 'email',
                                    'second-factor', 'encryption-key') THEN target END) STORED
                                REFERENCES directory.account ON DELETE CASCADE,
    FOREIGN KEY (space, share) REFERENCES directory.share (space, id) ON DELETE CASCADE
);

-- Find the rows of a grant, those of an account, and those of a credential.
CREATE INDEX origin_by_target ON directory.origin (target, space);
CREATE INDEX origin_by_account ON directory.origin (account);
CREATE INDEX origin_by_credential ON directory.origin (credential);

-- Find the rows to delete with their grant.
CREATE INDEX origin_by_share ON directory.origin (space, share);
CREATE INDEX origin_by_lifecycle ON directory.origin (lifecycle) WHERE lifecycle IS NOT NULL;
CREATE INDEX origin_by_store ON directory.origin (store) WHERE store IS NOT NULL;
CREATE INDEX origin_by_application ON directory.origin (application) WHERE application IS NOT NULL;
CREATE INDEX origin_by_webhook ON directory.origin (webhook) WHERE webhook IS NOT NULL;
CREATE INDEX origin_by_token ON directory.origin (token) WHERE token IS NOT NULL;
CREATE INDEX origin_by_person ON directory.origin (person) WHERE person IS NOT NULL;

COMMENT ON TABLE directory.origin IS 'One row per grant and credential that has made or changed it';
COMMENT ON COLUMN directory.origin.number IS 'Position in the order in which things were set up';
COMMENT ON COLUMN directory.origin.kind IS 'What was set up';
COMMENT ON COLUMN directory.origin.target IS
    'Id of the grant; zero for a storage policy, and the number of the bucket''s entry for an object lock';
COMMENT ON COLUMN directory.origin.space IS 'Space that the thing belongs to; null: none';
COMMENT ON COLUMN directory.origin.account IS
    'Account that made the grant, maybe deleted by now; for a token of the drive, its creator; null: none';
COMMENT ON COLUMN directory.origin.actor IS 'Name of the account, token or link that set the thing up';
COMMENT ON COLUMN directory.origin.credential IS
    'Credential that was sent or opened the session, or else the session or identity provider; null: none';
COMMENT ON COLUMN directory.origin.credential_kind IS 'Kind of that credential, or provider, or none';
COMMENT ON COLUMN directory.origin.credential_name IS 'Name of that credential';
COMMENT ON COLUMN directory.origin.client IS 'Address of the client; for IPv6 its /64 network; null: a job';
COMMENT ON COLUMN directory.origin.created_at IS 'When the thing was set up or last changed';
COMMENT ON COLUMN directory.origin.share IS 'The target, if it is a share';
COMMENT ON COLUMN directory.origin.lifecycle IS 'The target, if it is the lifecycle rules of a bucket';
COMMENT ON COLUMN directory.origin.store IS 'The target, if it is a store';
COMMENT ON COLUMN directory.origin.application IS 'The target, if it is an application';
COMMENT ON COLUMN directory.origin.webhook IS 'The target, if it is a webhook';
COMMENT ON COLUMN directory.origin.token IS 'The target, if it is a credential';
COMMENT ON COLUMN directory.origin.person IS 'The target, if it is the account that has received the grant';

-- ====================================================================================================================
-- 28. The import from Nextcloud
-- ====================================================================================================================
-- An import remembers what it has brought, so that its next run applies only the differences.

CREATE TABLE directory.imported_account (
    account          uuid    NOT NULL PRIMARY KEY REFERENCES directory.account ON DELETE CASCADE,
    instance         text    NOT NULL,
    is_group         boolean NOT NULL,
    id               text    NOT NULL,
    login            text,
    digest           text,
    display_name     text    NOT NULL,
    email            text,
    is_administrator boolean NOT NULL DEFAULT false,
    is_disabled      boolean NOT NULL DEFAULT false,
    password_digest  text,
    password         uuid,
    groups           uuid[]  NOT NULL DEFAULT '{}',
    quota            bigint,
    devices          uuid[]  NOT NULL DEFAULT '{}',
    UNIQUE (instance, is_group, id)
);

-- Finds the person who signs in with the name from Nextcloud.
CREATE INDEX imported_account_by_login ON directory.imported_account (login);

COMMENT ON TABLE directory.imported_account IS
    'One row per imported person or group, as Nextcloud last had it; a later run applies only the differences';
COMMENT ON COLUMN directory.imported_account.account IS 'The account or group in the drive';
COMMENT ON COLUMN directory.imported_account.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_group IS 'Whether the id is that of a group';
COMMENT ON COLUMN directory.imported_account.id IS 'The uid or gid in Nextcloud';
COMMENT ON COLUMN directory.imported_account.login IS 'The uid in lower case, for signing in; null: a group';
COMMENT ON COLUMN directory.imported_account.digest IS
    'SHA-256 of all that the last run has sent; null: the next run sends it again';
COMMENT ON COLUMN directory.imported_account.display_name IS 'Display name in Nextcloud';
COMMENT ON COLUMN directory.imported_account.email IS 'E-mail address in Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_administrator IS 'Whether the person administers Nextcloud';
COMMENT ON COLUMN directory.imported_account.is_disabled IS 'Whether the person is disabled or deleted in Nextcloud';
COMMENT ON COLUMN directory.imported_account.password_digest IS 'SHA-256 of the password''s hash in Nextcloud';
COMMENT ON COLUMN directory.imported_account.password IS
    'Credential of the imported password, which is gone if the password was changed here; null: none';
COMMENT ON COLUMN directory.imported_account.groups IS 'Groups of the drive for the person''s groups in Nextcloud';
COMMENT ON COLUMN directory.imported_account.quota IS 'Quota in Nextcloud, in bytes; null: none';
COMMENT ON COLUMN directory.imported_account.devices IS
    'Credentials of the imported app passwords, also of those that were disconnected here';

CREATE TABLE directory.imported_secret (
    instance text NOT NULL PRIMARY KEY,
    secret   text NOT NULL
);

COMMENT ON TABLE directory.imported_secret IS 'One row per Nextcloud whose app passwords were imported';
COMMENT ON COLUMN directory.imported_secret.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_secret.secret IS
    'The secret that is part of each app password''s SHA-512, encrypted with the master key (JWE)';

CREATE TABLE directory.imported_item (
    instance text COLLATE "C" NOT NULL,
    key      text COLLATE "C" NOT NULL,
    version  text             NOT NULL,
    owner    uuid             NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    account  uuid             REFERENCES directory.account ON DELETE CASCADE,
    entry    bigint,
    share    uuid,
    tag      text COLLATE "C",
    state    text,
    PRIMARY KEY (instance, key)
);

-- Find the rows to delete with an account.
CREATE INDEX imported_item_by_owner ON directory.imported_item (owner);
CREATE INDEX imported_item_by_account ON directory.imported_item (account);

COMMENT ON TABLE directory.imported_item IS
    'One row per team folder, member, quota, share, mount, favourite and tag that an import has brought';
COMMENT ON COLUMN directory.imported_item.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_item.key IS 'The kind of the item, a space, and what identifies it in Nextcloud';
COMMENT ON COLUMN directory.imported_item.version IS 'Text that changes when the item changes in Nextcloud';
COMMENT ON COLUMN directory.imported_item.owner IS 'Person or group in whose space the item or its target is';
COMMENT ON COLUMN directory.imported_item.account IS 'The member or recipient, or who has the mount or favourite';
COMMENT ON COLUMN directory.imported_item.entry IS 'Target of a mount, favourite or tag';
COMMENT ON COLUMN directory.imported_item.share IS 'Id of a share';
COMMENT ON COLUMN directory.imported_item.tag IS 'Name of a tag';
COMMENT ON COLUMN directory.imported_item.state IS
    'The item as the import left it; tells whether it has changed since';

CREATE TABLE directory.imported_entry (
    space    integer NOT NULL,
    entry    bigint  NOT NULL,
    instance text    NOT NULL,
    file_id  bigint  NOT NULL,
    place    text    NOT NULL,
    state    text,
    version  integer,
    mtime    numeric,
    PRIMARY KEY (entry, space),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.imported_entry IS 'One row per file or folder that an import has brought from Nextcloud';
COMMENT ON COLUMN directory.imported_entry.space IS 'Space of the entry';
COMMENT ON COLUMN directory.imported_entry.entry IS 'The file or folder';
COMMENT ON COLUMN directory.imported_entry.instance IS 'The instanceid of the Nextcloud';
COMMENT ON COLUMN directory.imported_entry.file_id IS 'Id of the file or folder in Nextcloud';
COMMENT ON COLUMN directory.imported_entry.place IS 'Its folder and name in Nextcloud at the last run';
COMMENT ON COLUMN directory.imported_entry.state IS 'Changes with the bytes of the file in Nextcloud; null: a folder';
COMMENT ON COLUMN directory.imported_entry.version IS 'Last version that the import has written; null: a folder';
COMMENT ON COLUMN directory.imported_entry.mtime IS 'Date of that version, in seconds since 1970';

-- ====================================================================================================================
-- 29. Dumps, backups and restores
-- ====================================================================================================================

CREATE TABLE directory.dump_status (
    only_one     boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    number       bigint      NOT NULL DEFAULT 0,
    fingerprint  text        NOT NULL DEFAULT '',
    dumped_at    timestamptz,
    copies       integer     NOT NULL DEFAULT 0,
    changed_at   timestamptz,
    next_dump_at timestamptz,
    size         bigint      NOT NULL DEFAULT 0,
    checked_at   timestamptz
);

COMMENT ON TABLE directory.dump_status IS 'At most one row: the last dump of the directory in this epoch';
COMMENT ON COLUMN directory.dump_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.dump_status.number IS 'Raised before each dump; orders the dumps without a clock';
COMMENT ON COLUMN directory.dump_status.fingerprint IS 'Hash of the rows in the last dump; tells whether they changed';
COMMENT ON COLUMN directory.dump_status.dumped_at IS 'When the last dump began; null: there is none yet';
COMMENT ON COLUMN directory.dump_status.copies IS 'Number of nodes that are known to have the last dump';
COMMENT ON COLUMN directory.dump_status.changed_at IS
    'When a change was first noticed that is in no dump; null: the last dump has all changes';
COMMENT ON COLUMN directory.dump_status.next_dump_at IS
    'By when the job should have finished the next dump, or found that none is needed; null: it has done neither yet';
COMMENT ON COLUMN directory.dump_status.size IS 'Bytes of the last dump; 0: there is none yet';
COMMENT ON COLUMN directory.dump_status.checked_at IS
    'The last dump is known to have all changes up to this time; null: there is none yet';

CREATE TABLE directory.backup_plan (
    only_one    boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    maker       text        NOT NULL CHECK (maker IN ('schedule', 'command', 'dba')),
    location    text        NOT NULL,
    url         text        NOT NULL,
    region      text        NOT NULL,
    access_key  text        NOT NULL,
    secret_key  text        NOT NULL,
    node        uuid,
    time_of_day time        NOT NULL,
    time_zone   text        NOT NULL,
    daily       integer     NOT NULL,
    weekly      integer     NOT NULL,
    monthly     integer     NOT NULL
);

COMMENT ON TABLE directory.backup_plan IS 'At most one row: how the backups are made, as an administrator has chosen';
COMMENT ON COLUMN directory.backup_plan.only_one IS 'Allows only one row';
COMMENT ON COLUMN directory.backup_plan.maker IS 'What makes the backups';
COMMENT ON COLUMN directory.backup_plan.location IS 'A folder, or s3://BUCKET/FOLDER; empty if it is not known';
COMMENT ON COLUMN directory.backup_plan.url IS 'Address of the S3 server, or of the node that has the folder';
COMMENT ON COLUMN directory.backup_plan.region IS 'Region of the bucket; may be empty';
COMMENT ON COLUMN directory.backup_plan.access_key IS 'Access key for the bucket; empty for a folder';
COMMENT ON COLUMN directory.backup_plan.secret_key IS 'Its secret, encrypted with the master key';
COMMENT ON COLUMN directory.backup_plan.node IS 'Node that has the folder; null for a bucket';
COMMENT ON COLUMN directory.backup_plan.time_of_day IS 'When the daily backup begins';
COMMENT ON COLUMN directory.backup_plan.time_zone IS 'Zone of time_of_day, such as Europe/Berlin';
COMMENT ON COLUMN directory.backup_plan.daily IS 'Days of which all restore points are kept';
COMMENT ON COLUMN directory.backup_plan.weekly IS 'Weeks of which a restore point is kept';
COMMENT ON COLUMN directory.backup_plan.monthly IS 'Months of which a restore point is kept';

CREATE TABLE directory.backup_status (
    only_one      boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    good_point    integer,
    good_at       timestamptz,
    good_location text,
    failure       text,
    is_requested  boolean     NOT NULL DEFAULT false,
    run           uuid,
    started_at    timestamptz,
    alive_at      timestamptz,
    done_bytes    bigint      NOT NULL DEFAULT 0,
    total_bytes   bigint      NOT NULL DEFAULT 0,
    must_repeat   boolean     NOT NULL DEFAULT false,
    sampled_at    timestamptz,
    is_damaged    boolean     NOT NULL DEFAULT false,
    mailed_at     timestamptz
);

COMMENT ON TABLE directory.backup_status IS 'At most one row: the last backups and the running one. Not in dumps';
COMMENT ON COLUMN directory.backup_status.only_one IS 'Allows only one row';
COMMENT ON COLUMN directory.backup_status.good_point IS 'Number of the last complete restore point';
COMMENT ON COLUMN directory.backup_status.good_at IS 'Moment that this point shows';
COMMENT ON COLUMN directory.backup_status.good_location IS 'Folder or bucket that has this point';
COMMENT ON COLUMN directory.backup_status.failure IS 'Why the last backup was not good; null if it was';
COMMENT ON COLUMN directory.backup_status.is_requested IS 'Whether an administrator waits for a backup to begin';
COMMENT ON COLUMN directory.backup_status.run IS 'Id of the scheduled backup that runs, or whose node has died';
COMMENT ON COLUMN directory.backup_status.started_at IS 'When the last scheduled backup began';
COMMENT ON COLUMN directory.backup_status.alive_at IS 'When its node last reported on it';
COMMENT ON COLUMN directory.backup_status.done_bytes IS 'Bytes that it has';
COMMENT ON COLUMN directory.backup_status.total_bytes IS 'About how many bytes it needs';
COMMENT ON COLUMN directory.backup_status.must_repeat IS 'Whether it has failed, and is tried again';
COMMENT ON COLUMN directory.backup_status.sampled_at IS 'When a sample was last read back and found equal';
COMMENT ON COLUMN directory.backup_status.is_damaged IS
    'Whether the last sample differed, so that the next backup verifies every byte';
COMMENT ON COLUMN directory.backup_status.mailed_at IS 'When the administrators were told of the present trouble';

CREATE TABLE directory.backup_restore (
    only_one boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    dump     bytea   NOT NULL CHECK (octet_length(dump) = 32),
    items    bigint  NOT NULL DEFAULT 0
);

COMMENT ON TABLE directory.backup_restore IS
    'One row while a backup is being restored; no node uses the directory then';
COMMENT ON COLUMN directory.backup_restore.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.backup_restore.dump IS 'SHA-256 of the dump that was loaded; it names the restore point';
COMMENT ON COLUMN directory.backup_restore.items IS
    'Contents, parts, objects and uploads whose chunks are stored again';

CREATE TABLE directory.file_restore (
    id          uuid        NOT NULL PRIMARY KEY,
    point       integer     NOT NULL,
    destination text        NOT NULL,
    started_at  timestamptz NOT NULL DEFAULT now(),
    alive_at    timestamptz NOT NULL DEFAULT now(),
    done_files  bigint      NOT NULL DEFAULT 0,
    done_bytes  bigint      NOT NULL DEFAULT 0,
    total_bytes bigint      NOT NULL DEFAULT 0,
    has_ended   boolean     NOT NULL DEFAULT false,
    failure     text
);

COMMENT ON TABLE directory.file_restore IS
    'One row per file or folder that was brought back from a backup lately. Not in dumps';
COMMENT ON COLUMN directory.file_restore.id IS 'Id of the restore';
COMMENT ON COLUMN directory.file_restore.point IS 'Number of the restore point';
COMMENT ON COLUMN directory.file_restore.destination IS 'Space and path that it writes';
COMMENT ON COLUMN directory.file_restore.started_at IS 'When it began';
COMMENT ON COLUMN directory.file_restore.alive_at IS 'When its node last reported on it';
COMMENT ON COLUMN directory.file_restore.done_files IS 'Files that are back';
COMMENT ON COLUMN directory.file_restore.done_bytes IS 'Bytes that it has read';
COMMENT ON COLUMN directory.file_restore.total_bytes IS 'Bytes of all its files';
COMMENT ON COLUMN directory.file_restore.has_ended IS 'Whether it has ended';
COMMENT ON COLUMN directory.file_restore.failure IS 'Why it has not brought back every file';

-- A directory that goes back in time may have files whose pins the nodes have released since.
CREATE TABLE directory.revived_pin (
    pin          uuid        NOT NULL PRIMARY KEY,
    lacks_copies boolean     NOT NULL DEFAULT true,
    is_lost      boolean     NOT NULL DEFAULT false,
    due_at       timestamptz NOT NULL DEFAULT 'epoch'
);

-- Finds the pins that are to be checked next.
CREATE INDEX revived_pin_by_time ON directory.revived_pin (due_at);

-- Counts the pins that lack copies or are lost, without reading the others.
CREATE INDEX revived_pin_lacking ON directory.revived_pin (is_lost) WHERE lacks_copies;

COMMENT ON TABLE directory.revived_pin IS
    'One row per pin of a restored or adopted directory that is not yet known to have all its copies';
COMMENT ON COLUMN directory.revived_pin.pin IS 'Pin of a content, a part or an object';
COMMENT ON COLUMN directory.revived_pin.lacks_copies IS
    'Whether it counts as lacking copies; false: only the answer of a node that is down is missing';
COMMENT ON COLUMN directory.revived_pin.is_lost IS 'Whether the last check found a chunk on no node';
COMMENT ON COLUMN directory.revived_pin.due_at IS 'When the pin is checked next';

-- ====================================================================================================================
-- 30. Upkeep and statistics
-- ====================================================================================================================

-- Readers wait behind DROP INDEX, so it gives up soon. The first lock delays none, and waits for a running REINDEX.
-- It waits longer than deadlock_timeout, so that it cancels an autovacuum.
CREATE FUNCTION directory.drop_unfinished_indexes() RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '500ms' AS $$
DECLARE
    unfinished record;
BEGIN
    FOR unfinished IN
        SELECT indrelid, relname FROM pg_index JOIN pg_class ON oid = indexrelid
         WHERE relnamespace = 'directory'::regnamespace AND NOT indisvalid AND relname ~ '_cc(new|old)[0-9]*$'
    LOOP
        SET LOCAL lock_timeout = '2s';
        EXECUTE format('LOCK %s IN SHARE UPDATE EXCLUSIVE MODE', unfinished.indrelid::regclass);
        SET LOCAL lock_timeout = '500ms';
        EXECUTE format('DROP INDEX IF EXISTS directory.%I', unfinished.relname);
    END LOOP;
END
$$;

REVOKE ALL ON FUNCTION directory.drop_unfinished_indexes() FROM PUBLIC;

COMMENT ON FUNCTION directory.drop_unfinished_indexes() IS
    'Drops the invalid copies that an interrupted REINDEX CONCURRENTLY has left';

-- Figures on the admin page are counted in a sample of a large table, so that the page opens quickly at any size.
CREATE FUNCTION directory.sample_percent(sampled regclass) RETURNS real LANGUAGE sql STABLE AS $$
    SELECT LEAST(100, 100.0 * 8 * 1024 * 1024 / GREATEST(1, pg_relation_size(sampled)))::real
$$;

COMMENT ON FUNCTION directory.sample_percent(regclass) IS
    'Returns the argument of TABLESAMPLE SYSTEM that reads about 8 MiB of a table; 100 if it is no larger';

CREATE FUNCTION directory.scale_sample(sampled regclass, counted bigint) RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT round(counted * 100.0 / directory.sample_percent(sampled)::numeric)::bigint
$$;

COMMENT ON FUNCTION directory.scale_sample(regclass, bigint) IS
    'Estimates a count for the whole table from the count in a sample of the size sample_percent';

-- The copies of chunks are rows of the nodes, which no statement here can read. So a job asks each node.
CREATE TABLE directory.copy_report (
    node         uuid        NOT NULL PRIMARY KEY,
    url          text        NOT NULL,
    at           timestamptz NOT NULL,
    is_reachable boolean     NOT NULL,
    is_alone     boolean     NOT NULL,
    is_complete  boolean     NOT NULL
);

COMMENT ON TABLE directory.copy_report IS 'One row per node that has reported which of its pins lack copies';
COMMENT ON COLUMN directory.copy_report.node IS 'Id of the node';
COMMENT ON COLUMN directory.copy_report.url IS 'URL of the server';
COMMENT ON COLUMN directory.copy_report.at IS 'When it first gave its present answer';
COMMENT ON COLUMN directory.copy_report.is_reachable IS 'Whether it answered the last question';
COMMENT ON COLUMN directory.copy_report.is_alone IS
    'Whether it is the only node; then it has the only copy of every pin, and reports only damage';
COMMENT ON COLUMN directory.copy_report.is_complete IS
    'False if it had more pins to report than fit into one answer, or could not read them all in 30 seconds';

CREATE TABLE directory.weak_pin (
    node       uuid     NOT NULL REFERENCES directory.copy_report ON DELETE CASCADE,
    pin        uuid     NOT NULL,
    known      smallint NOT NULL,
    wanted     smallint NOT NULL,
    is_damaged boolean  NOT NULL,
    is_sole    boolean  NOT NULL,
    PRIMARY KEY (node, pin)
);

COMMENT ON TABLE directory.weak_pin IS
    'One row per node and pin with a chunk that is damaged, lacks copies, or has only one';
COMMENT ON COLUMN directory.weak_pin.node IS 'Id of the node that reported it';
COMMENT ON COLUMN directory.weak_pin.pin IS 'Pin of a content, a part or an object';
COMMENT ON COLUMN directory.weak_pin.known IS 'Good copies on reachable nodes, of the chunk that has the fewest';
COMMENT ON COLUMN directory.weak_pin.wanted IS 'Copies that the chunks should have';
COMMENT ON COLUMN directory.weak_pin.is_damaged IS 'Whether a copy on this node is damaged';
COMMENT ON COLUMN directory.weak_pin.is_sole IS 'Whether this node has the only good copy of a chunk';

-- ====================================================================================================================
-- 31. Views for people and programs
-- ====================================================================================================================
-- They run with the rights of their owner, so a reader needs only USAGE on their schema and SELECT on the views. None
-- of them shows a key, a secret, or the hash of a secret.

-- The schema exists already if the directory is in the database of a node.
DO $$
BEGIN
    IF to_regnamespace('apidrive_view') IS NULL THEN  -- IF NOT EXISTS would put a warning into the node's log
        CREATE SCHEMA apidrive_view;
    END IF;
END
$$;

CREATE VIEW directory.entry_path AS
WITH RECURSIVE folder AS (
    SELECT space, entry, '' COLLATE "C" AS path FROM directory.entry WHERE parent IS NULL AND key = '/'
     UNION ALL
    SELECT entry.space, entry.entry, folder.path || entry.key
      FROM folder JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
     WHERE version IS NULL)
SELECT space, entry, path, NULL::integer AS version, NULL::timestamptz AS stored_at FROM folder
 UNION ALL
SELECT entry.space, entry.entry, folder.path || entry.key, entry.version, entry.stored_at
  FROM folder JOIN directory.entry ON entry.space = folder.space AND entry.parent = folder.entry
 WHERE version IS NOT NULL;

COMMENT ON VIEW directory.entry_path IS 'One row per file and folder that is not in the trash; for other views';
COMMENT ON COLUMN directory.entry_path.space IS 'Number of the space';
COMMENT ON COLUMN directory.entry_path.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.entry_path.path IS 'Path below the space';
COMMENT ON COLUMN directory.entry_path.version IS 'Number of the current version; null: a folder';
COMMENT ON COLUMN directory.entry_path.stored_at IS 'When the current version was written; null: a folder';

CREATE VIEW apidrive_view.files AS
SELECT space.name AS space, file.path, content.size,
       (SELECT count(*) FROM directory.version AS kept
         WHERE kept.space = file.space AND kept.entry = file.entry) AS versions,
       version.media_type, COALESCE(to_timestamp(version.mtime), file.stored_at) AS modified_at, file.stored_at,
       file.entry AS id, CASE WHEN multipart_tag IS NULL THEN encode(content.sha256, 'hex') END AS sha256,
       author.name::text AS author,
       ARRAY(SELECT tag::text FROM directory.entry_tag AS given
              WHERE given.space = file.space AND given.entry = file.entry ORDER BY tag) AS tags,
       version.s3_tags, version.metadata
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry, version.version) = (file.space, file.entry, file.version)
  JOIN directory.content ON content.space = version.space AND content.content = version.content
  LEFT JOIN directory.account AS author ON author.account = version.modified_by;

COMMENT ON VIEW apidrive_view.files IS 'One row per file, without those in the trash';
COMMENT ON COLUMN apidrive_view.files.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.files.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.files.size IS 'Size of the current version in bytes';
COMMENT ON COLUMN apidrive_view.files.versions IS 'Number of versions, the current one included';
COMMENT ON COLUMN apidrive_view.files.media_type IS 'Media type that the client gave for the current version';
COMMENT ON COLUMN apidrive_view.files.modified_at IS 'The client''s time of modification; without one, stored_at';
COMMENT ON COLUMN apidrive_view.files.stored_at IS 'When the current version was written';
COMMENT ON COLUMN apidrive_view.files.id IS 'Id of the file, which stays the same when it is renamed or moved';
COMMENT ON COLUMN apidrive_view.files.sha256 IS
    'SHA-256 of the current version, in hexadecimal; null: it was uploaded in parts';
COMMENT ON COLUMN apidrive_view.files.author IS
    'Name of the account that wrote the current version; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.files.tags IS 'Tags that people have given the file, sorted';
COMMENT ON COLUMN apidrive_view.files.s3_tags IS 'Tags that an S3 client gave the current version: names and values';
COMMENT ON COLUMN apidrive_view.files.metadata IS 'Metadata of the current version: names and values';

CREATE VIEW apidrive_view.versions AS
SELECT space.name::text AS space, file.path::text, file.entry AS file_id, version.version,
       version.version = file.version AS is_current, content.size,
       CASE WHEN multipart_tag IS NULL THEN encode(content.sha256, 'hex') END AS sha256, author.name::text AS author,
       version.sender, version.media_type, version.stored_at, version.replaced_at, version.s3_tags, version.metadata,
       version.retain_until, version.legal_hold IS TRUE AS has_legal_hold
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry) = (file.space, file.entry)
  JOIN directory.content ON content.space = version.space AND content.content = version.content
  LEFT JOIN directory.account AS author ON author.account = version.modified_by;

COMMENT ON VIEW apidrive_view.versions IS 'One row per version of a file, without the files in the trash';
COMMENT ON COLUMN apidrive_view.versions.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.versions.path IS 'Present path of the file below the space';
COMMENT ON COLUMN apidrive_view.versions.file_id IS 'Id of the file';
COMMENT ON COLUMN apidrive_view.versions.version IS 'Number of the version, 1 for the first';
COMMENT ON COLUMN apidrive_view.versions.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN apidrive_view.versions.size IS 'Size in bytes';
COMMENT ON COLUMN apidrive_view.versions.sha256 IS 'SHA-256 in hexadecimal; null: the version was uploaded in parts';
COMMENT ON COLUMN apidrive_view.versions.author IS
    'Name of the account that wrote it; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.versions.sender IS 'Name that the user of a link gave, which is not verified';
COMMENT ON COLUMN apidrive_view.versions.media_type IS 'Media type that the client gave';
COMMENT ON COLUMN apidrive_view.versions.stored_at IS 'When the version was written';
COMMENT ON COLUMN apidrive_view.versions.replaced_at IS 'When a newer version replaced it; null: the current version';
COMMENT ON COLUMN apidrive_view.versions.s3_tags IS 'Tags that an S3 client gave: names and values';
COMMENT ON COLUMN apidrive_view.versions.metadata IS 'Metadata that the client gave: names and values';
COMMENT ON COLUMN apidrive_view.versions.retain_until IS 'End of its retention by an object lock; null: it has none';
COMMENT ON COLUMN apidrive_view.versions.has_legal_hold IS 'Whether it is locked without an end';

-- A row appears when it has its position, so a reader that follows the positions misses none.
CREATE VIEW apidrive_view.changes AS
SELECT space.name::text AS space, change.space AS space_number, position, at AS changed_at, action, path, old_path,
       entry AS file_id, is_folder, files, actor, account.name::text AS account, change.credential AS credential_id,
       COALESCE(credential.name, session.user_agent) AS credential, change.client AS address, detail
  FROM directory.change
  JOIN directory.space ON space.space = change.space
  LEFT JOIN directory.account ON account.account = change.account
  LEFT JOIN directory.credential ON credential.id = change.credential
  LEFT JOIN directory.session ON session.id = change.credential
 WHERE position > 0;

COMMENT ON VIEW apidrive_view.changes IS
    'One row per change of a file or folder in the last year; space_number and position are a cursor';
COMMENT ON COLUMN apidrive_view.changes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.changes.space_number IS 'Number of the space, which stays the same when it is renamed';
COMMENT ON COLUMN apidrive_view.changes.position IS
    'Order in the space, without gaps; a new row always has a higher position than all that you have seen';
COMMENT ON COLUMN apidrive_view.changes.changed_at IS 'When the change was made; its row appears some seconds later';
COMMENT ON COLUMN apidrive_view.changes.action IS
    'write, touch, create, move, copy, trash, restore, delete, purge, prune, annotate, tag, configure, share, '
    'unshare; or read, if an administrator has read the file without a right of its own';
COMMENT ON COLUMN apidrive_view.changes.path IS 'Path below the space at that time; a deletion may abbreviate it';
COMMENT ON COLUMN apidrive_view.changes.old_path IS 'Path of the source of a move or copy; otherwise null';
COMMENT ON COLUMN apidrive_view.changes.file_id IS 'Id of the file or folder; null: the path had none';
COMMENT ON COLUMN apidrive_view.changes.is_folder IS 'Whether the path is that of a folder';
COMMENT ON COLUMN apidrive_view.changes.files IS
    'Files whose place or content has changed: 1 for a file, or those in a folder';
COMMENT ON COLUMN apidrive_view.changes.actor IS
    'Name of the account, token or protocol at that time; link and its id; or everybody';
COMMENT ON COLUMN apidrive_view.changes.account IS 'Present name of the account; null: none, or it has been deleted';
COMMENT ON COLUMN apidrive_view.changes.credential_id IS 'Id of the device, key or session; null: none';
COMMENT ON COLUMN apidrive_view.changes.credential IS 'Its name; for a session, the User-Agent; null: it has ended';
COMMENT ON COLUMN apidrive_view.changes.address IS 'Address of the client; for IPv6 its /64 network';
COMMENT ON COLUMN apidrive_view.changes.detail IS 'For example the recipient and rights of a share, or a tag';

CREATE VIEW apidrive_view.reads AS
SELECT read_at, space.name::text AS space, path, entry AS file_id,
       CASE WHEN file_read.account IS NOT NULL THEN COALESCE(account.name::text, actor) END AS account,
       credential AS credential_id, credential_name AS credential, link AS link_id, client AS address
  FROM directory.file_read
  LEFT JOIN directory.space ON space.space = file_read.space
  LEFT JOIN directory.account ON account.account = file_read.account;

COMMENT ON VIEW apidrive_view.reads IS 'One row per private file, reader, address and hour in which it was read';
COMMENT ON COLUMN apidrive_view.reads.read_at IS 'Time of the first read in that hour';
COMMENT ON COLUMN apidrive_view.reads.space IS 'Name of the space that contained the file; null: it was deleted';
COMMENT ON COLUMN apidrive_view.reads.path IS 'Path below the space at the time of the read';
COMMENT ON COLUMN apidrive_view.reads.file_id IS 'Id of the file, which stays the same when it is renamed or moved';
COMMENT ON COLUMN apidrive_view.reads.account IS 'Short name of the account; null: the reader had none';
COMMENT ON COLUMN apidrive_view.reads.credential_id IS 'Id of the device, key or session; null: none';
COMMENT ON COLUMN apidrive_view.reads.credential IS 'Its name at the time of the read; for a session, the User-Agent';
COMMENT ON COLUMN apidrive_view.reads.link_id IS 'Id of the link through which the file was read; null: none';
COMMENT ON COLUMN apidrive_view.reads.address IS 'Address of the client; for IPv6 its /64 network';

-- Does not count the view files, which builds the paths of all folders: the admin page reads this one often.
CREATE VIEW apidrive_view.spaces AS
SELECT name,
       (WITH RECURSIVE below AS (
            SELECT entry, version FROM directory.entry WHERE entry.space = space.space AND parent IS NULL AND key = '/'
             UNION ALL
            SELECT child.* FROM below, LATERAL (
                SELECT entry, version FROM directory.entry
                 WHERE entry.space = space.space AND parent = below.entry ORDER BY key OFFSET 0) AS child
             WHERE below.version IS NULL)
        SELECT count(version) FROM below) AS files,
       (SELECT COALESCE(sum(size), 0)::bigint FROM directory.content WHERE content.space = space.space) AS bytes,
       (SELECT count(*) FROM directory.trash WHERE trash.space = space.space AND ends_at > now()) AS in_trash
  FROM directory.space;

COMMENT ON VIEW apidrive_view.spaces IS 'One row per space';
COMMENT ON COLUMN apidrive_view.spaces.name IS 'First part of the path of each file in the space';
COMMENT ON COLUMN apidrive_view.spaces.files IS 'Number of files, without those in the trash';
COMMENT ON COLUMN apidrive_view.spaces.bytes IS
    'Bytes of all versions, those in the trash included; copies of a file count once';
COMMENT ON COLUMN apidrive_view.spaces.in_trash IS
    'Number of files and folders that were moved to the trash; the files in such a folder do not count';

CREATE VIEW apidrive_view.accounts AS
SELECT account.name::text, display_name, is_group, is_administrator, is_disabled, quota,
       COALESCE(current.files, 0) AS files, COALESCE(current.bytes, 0) AS current_bytes,
       (SELECT COALESCE(sum(size), 0)::bigint FROM directory.content WHERE content.space = space.space) AS bytes
  FROM directory.account
  LEFT JOIN directory.space USING (account)
  LEFT JOIN (SELECT space AS name, count(*) AS files, sum(size)::bigint AS bytes
               FROM apidrive_view.files GROUP BY space) AS current ON current.name = space.name;

COMMENT ON VIEW apidrive_view.accounts IS 'One row per person and group, with what its space uses';
COMMENT ON COLUMN apidrive_view.accounts.name IS 'Name of the account, and of its space';
COMMENT ON COLUMN apidrive_view.accounts.display_name IS 'Name that pages show';
COMMENT ON COLUMN apidrive_view.accounts.is_group IS 'Whether this is a group';
COMMENT ON COLUMN apidrive_view.accounts.is_administrator IS 'Whether the person may use the admin page';
COMMENT ON COLUMN apidrive_view.accounts.is_disabled IS 'Whether the person is locked out';
COMMENT ON COLUMN apidrive_view.accounts.quota IS 'Bytes that the space may use; null: no limit';
COMMENT ON COLUMN apidrive_view.accounts.files IS 'Number of files, without those in the trash';
COMMENT ON COLUMN apidrive_view.accounts.current_bytes IS 'Bytes of the current versions of these files';
COMMENT ON COLUMN apidrive_view.accounts.bytes IS
    'Bytes of all versions, those in the trash included; copies of a file count once';

CREATE VIEW apidrive_view.members AS
SELECT team.name::text AS group_name, person.name::text AS account, role, person.is_disabled
  FROM directory.membership
  JOIN directory.account AS team ON team.account = group_id
  JOIN directory.account AS person ON person.account = member;

COMMENT ON VIEW apidrive_view.members IS 'One row per member of a group';
COMMENT ON COLUMN apidrive_view.members.group_name IS 'Name of the group, and of its space';
COMMENT ON COLUMN apidrive_view.members.account IS 'Name of the person';
COMMENT ON COLUMN apidrive_view.members.role IS 'viewer, editor or manager';
COMMENT ON COLUMN apidrive_view.members.is_disabled IS 'Whether the person is locked out, and so has no rights';

-- The subject of a link is the hash of its secret, which a reader of the views has no need for.
CREATE VIEW apidrive_view.shares AS
SELECT share.id, space.name::text AS space, path::text, split_part(subject, ' ', 1)::text AS kind,
       COALESCE(recipient.name, CASE WHEN subject LIKE 'address %' THEN split_part(subject, ' ', 2) END)::text
           AS recipient,
       may_read, may_add, may_change, may_delete, share.password IS NOT NULL AS has_password, downloads,
       max_downloads, creator.name::text AS creator, share.created_at, ends_at
  FROM directory.share
  JOIN directory.right USING (space, entry, subject)
  JOIN directory.entry_path USING (space, entry)
  JOIN directory.space USING (space)
  LEFT JOIN directory.account AS recipient ON subject = 'account ' || recipient.account
  LEFT JOIN directory.account AS creator ON creator.account = share.creator
 WHERE ends_at IS NULL OR ends_at > now();

COMMENT ON VIEW apidrive_view.shares IS 'One row per link and share that has not ended, without those of the trash';
COMMENT ON COLUMN apidrive_view.shares.id IS 'Id by which clients delete the share';
COMMENT ON COLUMN apidrive_view.shares.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.shares.path IS 'Path of the shared file or folder; empty: the whole space';
COMMENT ON COLUMN apidrive_view.shares.kind IS 'link, account, address, everybody or bucket';
COMMENT ON COLUMN apidrive_view.shares.recipient IS 'Name of the person or group, or the address; otherwise null';
COMMENT ON COLUMN apidrive_view.shares.may_read IS 'Whether the recipient may read';
COMMENT ON COLUMN apidrive_view.shares.may_add IS 'Whether the recipient may add files';
COMMENT ON COLUMN apidrive_view.shares.may_change IS 'Whether the recipient may change files';
COMMENT ON COLUMN apidrive_view.shares.may_delete IS 'Whether the recipient may delete files';
COMMENT ON COLUMN apidrive_view.shares.has_password IS 'Whether the link asks for a password';
COMMENT ON COLUMN apidrive_view.shares.downloads IS 'Downloads through the link so far';
COMMENT ON COLUMN apidrive_view.shares.max_downloads IS 'The link ends after this number of downloads; null: no limit';
COMMENT ON COLUMN apidrive_view.shares.creator IS
    'Name of the account that created it; null: an administrator''s token';
COMMENT ON COLUMN apidrive_view.shares.created_at IS 'When it was created';
COMMENT ON COLUMN apidrive_view.shares.ends_at IS 'When it ends; null: never';

-- The rules are those that each request uses: account_subjects, right_in_force and grant_in_force. They call
-- functions, which in a view would run with the privileges of the reader; hence a function with those of the owner.
CREATE FUNCTION directory.list_rights()
RETURNS TABLE (kind text, account text, space text, path text, is_prefix boolean, may_see boolean, may_read boolean,
               may_add boolean, may_change boolean, may_delete boolean, reason text, group_name text, share_id uuid,
               address text, ends_at timestamptz)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET jit = off AS $$
    WITH held AS (
        SELECT person.name, person.is_administrator, subject COLLATE "C" AS subject, team.name AS group_name
          FROM directory.account AS person
         CROSS JOIN LATERAL directory.account_subjects(person.account, NULL, NULL, false)
         CROSS JOIN LATERAL unnest(subjects) AS subject
          LEFT JOIN directory.account AS team ON team.account = split_part(subject, ' ', 2)::uuid AND team.is_group
         WHERE NOT person.is_group),
    given AS (
        SELECT subject, space, path, is_recursive AND version IS NULL AS is_prefix, may_see, may_read, may_add,
               may_change, may_delete,
               CASE WHEN id IS NOT NULL THEN 'share' WHEN is_recursive THEN 'space' ELSE 'upload' END AS reason,
               id AS share_id, ends_at
          FROM directory.right_in_force
          JOIN directory.entry_path USING (space, entry)
          LEFT JOIN directory.share USING (space, entry, subject)
         WHERE subject <> 'bucket' AND (downloads >= max_downloads OR sent >= 2::bigint * max_downloads) IS NOT TRUE
         UNION ALL
        SELECT subject, granted.space, bucket.key || granted.key, is_prefix,
               actions && '{LIST_BUCKET,LIST_BUCKET_VERSIONS,GET_OBJECT,GET_OBJECT_VERSION,DELETE_OBJECT}',
               actions && '{GET_OBJECT,GET_OBJECT_VERSION}', actions && '{PUT_OBJECT}', actions && '{PUT_OBJECT}',
               actions && '{DELETE_OBJECT}', 'bucket', NULL, NULL
          FROM directory.grant_in_force AS granted
          JOIN directory.entry AS bucket ON (bucket.space, bucket.entry) = (granted.space, granted.bucket)
         WHERE file = 0 OR (granted.space, file, bucket.key || granted.key)
                           IN (SELECT space, entry, path FROM directory.entry_path))
    SELECT CASE WHEN held.name IS NOT NULL THEN 'person' WHEN subject LIKE 'secret %' THEN 'uploader'
                ELSE split_part(subject, ' ', 1) END,
           held.name, space.name, path, is_prefix, bool_or(may_see), bool_or(may_read), bool_or(may_add),
           bool_or(may_change), bool_or(may_delete), reason, group_name, share_id,
           substring(subject FROM '^address (.*)'), ends_at
      FROM given LEFT JOIN held USING (subject) JOIN directory.space USING (space)
     WHERE (may_see OR may_add) AND (held.name IS NOT NULL OR subject !~ '^(account|editor) ')
     GROUP BY 1, 2, 3, 4, 5, 11, 12, 13, 14, 15
     UNION ALL
    SELECT 'person', held.name, space.name, '', true, true, true, true, true, true, 'administrator', NULL, NULL, NULL,
           NULL
      FROM (SELECT DISTINCT name FROM held WHERE is_administrator) AS held CROSS JOIN directory.space
$$;

COMMENT ON FUNCTION directory.list_rights() IS 'Returns the rows of the view apidrive_view.rights';

CREATE VIEW apidrive_view.rights AS SELECT * FROM directory.list_rights();

COMMENT ON VIEW apidrive_view.rights IS
    'One row per holder, place and reason of a right that works now, outside the trash. Rights only add up';
COMMENT ON COLUMN apidrive_view.rights.kind IS
    'person; link; address; accounts (all who are signed in); everybody (also strangers, in a bucket or if public '
    'access is on); uploader (of a public file, without an account); or protocol (clients of SOS and dtfc)';
COMMENT ON COLUMN apidrive_view.rights.account IS 'Name of the person; null for the other kinds';
COMMENT ON COLUMN apidrive_view.rights.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.rights.path IS 'Path below the space; empty: the whole space';
COMMENT ON COLUMN apidrive_view.rights.is_prefix IS
    'Whether the right applies to all paths that begin with path; false: only to that path';
COMMENT ON COLUMN apidrive_view.rights.may_see IS 'Whether the holder may see names, sizes and times';
COMMENT ON COLUMN apidrive_view.rights.may_read IS 'Whether the holder may read files';
COMMENT ON COLUMN apidrive_view.rights.may_add IS 'Whether the holder may add files';
COMMENT ON COLUMN apidrive_view.rights.may_change IS 'Whether the holder may overwrite files';
COMMENT ON COLUMN apidrive_view.rights.may_delete IS 'Whether the holder may delete files';
COMMENT ON COLUMN apidrive_view.rights.reason IS
    'space (as its owner, as a member, or because it is public), share, bucket (its policy or an ACL), '
    'upload (of a public file), or administrator';
COMMENT ON COLUMN apidrive_view.rights.group_name IS 'Group through which the person has the right; null: none';
COMMENT ON COLUMN apidrive_view.rights.share_id IS 'Id of the link or share in the view shares; null: another reason';
COMMENT ON COLUMN apidrive_view.rights.address IS 'The address, for that kind; otherwise null';
COMMENT ON COLUMN apidrive_view.rights.ends_at IS 'When the right ends; null: never';

CREATE VIEW apidrive_view.audit AS
SELECT number, at, actor, client, action, subject, outcome, server FROM directory.audit;

COMMENT ON VIEW apidrive_view.audit IS 'One row per sign-in, change of an account, or action of an administrator';
COMMENT ON COLUMN apidrive_view.audit.server IS
    'URL of the server that did it; null for a change of the directory alone';
COMMENT ON COLUMN apidrive_view.audit.number IS 'Position in the order of the actions';
COMMENT ON COLUMN apidrive_view.audit.at IS 'When the action was done';
COMMENT ON COLUMN apidrive_view.audit.actor IS 'Name of the account or token';
COMMENT ON COLUMN apidrive_view.audit.client IS
    'Address of the client; for IPv6 its /64 network; null: the command line';
COMMENT ON COLUMN apidrive_view.audit.action IS 'What was done';
COMMENT ON COLUMN apidrive_view.audit.subject IS 'What it was done to';
COMMENT ON COLUMN apidrive_view.audit.outcome IS 'Result of the action';

CREATE VIEW apidrive_view.stores AS
SELECT store AS id, store.name::text, kind, space.name::text AS space, zone, is_draining, capacity, store.used, pieces,
       bytes, failing_since, error
  FROM directory.store LEFT JOIN directory.space USING (space),
       LATERAL (SELECT count(*) AS pieces, COALESCE(sum(size), 0) AS bytes
                  FROM directory.piece WHERE piece.store = store.store) AS sums;

COMMENT ON VIEW apidrive_view.stores IS
    'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN apidrive_view.stores.id IS 'Id of the store';
COMMENT ON COLUMN apidrive_view.stores.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN apidrive_view.stores.kind IS 'Protocol or provider';
COMMENT ON COLUMN apidrive_view.stores.space IS 'Name of the space that may use the store; null: all spaces';
COMMENT ON COLUMN apidrive_view.stores.zone IS 'Stores with the same zone may fail together; empty: a zone of its own';
COMMENT ON COLUMN apidrive_view.stores.is_draining IS 'Whether the store is being removed';
COMMENT ON COLUMN apidrive_view.stores.capacity IS 'Capacity in bytes, as the store last reported it; null: unknown';
COMMENT ON COLUMN apidrive_view.stores.used IS
    'Bytes in use, as the store last reported them; includes data of others';
COMMENT ON COLUMN apidrive_view.stores.pieces IS 'Number of pieces in the store';
COMMENT ON COLUMN apidrive_view.stores.bytes IS 'Bytes of these pieces';
COMMENT ON COLUMN apidrive_view.stores.failing_since IS 'Time of the first failed health check; null: the last passed';
COMMENT ON COLUMN apidrive_view.stores.error IS 'Why the last health check failed';

-- The two parts of the UNION each use an index, so the view reads no healthy piece. Like chunks, copies on servers are
-- complete when a small network has one on each server.
-- The pieces of a failing object store are left out: they may be many millions, and all share its state.
CREATE VIEW apidrive_view.incomplete_stripes AS
SELECT *
  FROM (SELECT space.name::text AS space, content, piece_set, stripe, data_pieces::integer AS needed,
               data_pieces + parity_pieces - count(*)::integer AS available,
               CASE WHEN location = 'servers' AND data_pieces = 1
                    THEN least(1 + parity_pieces, (SELECT greatest(1, count(*))::integer FROM directory.store
                                                    WHERE kind = 'server' AND NOT is_draining))
                    ELSE data_pieces + parity_pieces END AS wanted,
               lacking.space AS space_number
          FROM (SELECT space, piece_set, stripe FROM directory.piece WHERE is_damaged
                 UNION ALL
                SELECT piece.space, piece_set, stripe FROM directory.store JOIN directory.piece USING (store)
                 WHERE failing_since IS NOT NULL AND kind <> 'object_store' AND NOT is_damaged) AS lacking
          JOIN directory.piece_set USING (space, piece_set) JOIN directory.space USING (space)
         WHERE state = 'active'
         GROUP BY lacking.space, space.name, content, piece_set, stripe, location, data_pieces, parity_pieces)
  AS stripes
 WHERE available < wanted;

COMMENT ON VIEW apidrive_view.incomplete_stripes IS
    'One row per stripe with a damaged piece, or one in a failing store other than the object store';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.content IS 'Content that the stripe belongs to';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.piece_set IS
    'Id of the coding of the content, or of one of its parts';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.stripe IS 'Number of the stripe, from 0';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.needed IS 'Pieces that are needed to read the stripe';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.available IS 'Good pieces in stores that work';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.wanted IS 'Pieces that the stripe should have';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space_number IS 'Number of the space; the fastest filter';

CREATE VIEW directory.version_pin AS
SELECT space.name::text AS space, file.path::text, version.version, version.version = file.version AS is_current,
       stored.pin, moved.space AS space_number, moved.piece_set, moved.data_pieces
  FROM directory.entry_path AS file
  JOIN directory.space ON space.space = file.space
  JOIN directory.version ON (version.space, version.entry) = (file.space, file.entry)
  JOIN (SELECT space, content, content AS pin FROM directory.content WHERE inline IS NULL
         UNION ALL SELECT space, content, pin FROM directory.part) AS stored
    ON (stored.space, stored.content) = (version.space, version.content)
  LEFT JOIN directory.piece_set AS moved
    ON (moved.space, moved.pin) = (stored.space, stored.pin) AND state = 'active' AND release_at IS NULL;

COMMENT ON VIEW directory.version_pin IS 'One row per version of a file and pin of its bytes; for other views';
COMMENT ON COLUMN directory.version_pin.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN directory.version_pin.path IS 'Path below the space';
COMMENT ON COLUMN directory.version_pin.version IS 'Number of the version';
COMMENT ON COLUMN directory.version_pin.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN directory.version_pin.pin IS 'Pin of the content or of a part';
COMMENT ON COLUMN directory.version_pin.space_number IS
    'Number of the space if only pieces have the bytes; otherwise null';
COMMENT ON COLUMN directory.version_pin.piece_set IS 'These pieces; null: chunks have the bytes';
COMMENT ON COLUMN directory.version_pin.data_pieces IS
    'Pieces that are needed to read a stripe; null: chunks have the bytes';

CREATE VIEW apidrive_view.damaged_files AS
SELECT space, path, version, is_current,
       CASE WHEN bool_or(known < needed) THEN 'unreadable' WHEN bool_or(is_damaged) THEN 'damaged copy'
            ELSE 'missing copies' END AS state,
       min(known)::integer AS known, max(wanted)::integer AS wanted
  FROM (SELECT space, path, version, is_current, CASE WHEN is_reachable THEN known ELSE 0 END AS known, wanted,
               1 AS needed, is_damaged
          FROM directory.version_pin JOIN directory.weak_pin USING (pin) JOIN directory.copy_report USING (node)
         WHERE piece_set IS NULL AND CASE WHEN is_reachable THEN is_damaged OR known < wanted ELSE is_sole END
         UNION ALL
        SELECT file.space, path, version, is_current, available, wanted, needed,
               EXISTS (SELECT FROM directory.piece
                        WHERE (piece.space, piece.piece_set, piece.stripe)
                            = (file.space_number, file.piece_set, stripes.stripe) AND is_damaged)
          FROM directory.version_pin AS file
          JOIN apidrive_view.incomplete_stripes AS stripes USING (space_number, piece_set)) AS problems
 GROUP BY space, path, version, is_current;

COMMENT ON VIEW apidrive_view.damaged_files IS
    'One row per version of a file that is damaged or short of copies or pieces';
COMMENT ON COLUMN apidrive_view.damaged_files.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.damaged_files.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.damaged_files.version IS 'Number of the version';
COMMENT ON COLUMN apidrive_view.damaged_files.is_current IS 'Whether this is the current version';
COMMENT ON COLUMN apidrive_view.damaged_files.state IS
    'unreadable, damaged copy (the file can be read from another) or missing copies';
COMMENT ON COLUMN apidrive_view.damaged_files.known IS
    'Good copies of the weakest chunk, or good pieces of the weakest stripe';
COMMENT ON COLUMN apidrive_view.damaged_files.wanted IS 'Copies or pieces that it should have';

CREATE VIEW apidrive_view.files_at_risk AS
SELECT node AS server, url, space, path, version, is_current
  FROM directory.version_pin JOIN directory.weak_pin USING (pin) JOIN directory.copy_report USING (node)
 WHERE piece_set IS NULL AND is_sole
 UNION
SELECT node, url, space, path, version, is_current
  FROM directory.version_pin CROSS JOIN directory.copy_report
 WHERE piece_set IS NULL AND is_alone
 UNION
SELECT store, name::text, file.space, path, version, is_current
  FROM directory.version_pin AS file
  JOIN (SELECT piece.space AS space_number, piece_set, store, store.name,
               count(*) OVER (PARTITION BY piece.space, piece_set, stripe)
               - count(*) OVER (PARTITION BY piece.space, piece_set, stripe, store) AS elsewhere
          FROM directory.piece JOIN directory.store USING (store)
         WHERE NOT is_damaged AND failing_since IS NULL) AS good USING (space_number, piece_set)
 WHERE elsewhere < data_pieces;

COMMENT ON VIEW apidrive_view.files_at_risk IS
    'One row per server or store, and version of a file that would be lost with it';
COMMENT ON COLUMN apidrive_view.files_at_risk.server IS 'Id of the server or store';
COMMENT ON COLUMN apidrive_view.files_at_risk.url IS 'URL of the server, or name of the store';
COMMENT ON COLUMN apidrive_view.files_at_risk.space IS 'Name of the space that contains the file';
COMMENT ON COLUMN apidrive_view.files_at_risk.path IS 'Path below the space';
COMMENT ON COLUMN apidrive_view.files_at_risk.version IS 'Number of the version';
COMMENT ON COLUMN apidrive_view.files_at_risk.is_current IS 'Whether this is the current version';

CREATE VIEW apidrive_view.copy_reports AS
SELECT node AS server, url, at, is_reachable, is_complete FROM directory.copy_report;

COMMENT ON VIEW apidrive_view.copy_reports IS 'One row per server: its part in damaged_files and files_at_risk';
COMMENT ON COLUMN apidrive_view.copy_reports.server IS 'Id of the server';
COMMENT ON COLUMN apidrive_view.copy_reports.url IS 'URL of the server';
COMMENT ON COLUMN apidrive_view.copy_reports.at IS 'When it first gave its present answer';
COMMENT ON COLUMN apidrive_view.copy_reports.is_reachable IS 'Whether it answered the last question';
COMMENT ON COLUMN apidrive_view.copy_reports.is_complete IS
    'False if it had more pins to report than fit into one answer, or could not read them all in 30 seconds';

-- ====================================================================================================================
-- 32. The history of migrations
-- ====================================================================================================================

-- Flyway creates its own table before this file runs, without comments.
COMMENT ON TABLE directory.flyway_schema_history IS 'One row per migration of this schema; written by Flyway';
COMMENT ON COLUMN directory.flyway_schema_history.installed_rank IS 'Position in the order in which migrations ran';
COMMENT ON COLUMN directory.flyway_schema_history.version IS
    'Version of the migration; null: a repeatable migration';
COMMENT ON COLUMN directory.flyway_schema_history.description IS 'Name of the migration';
COMMENT ON COLUMN directory.flyway_schema_history.type IS 'Kind of the migration';
COMMENT ON COLUMN directory.flyway_schema_history.script IS 'File of the migration';
COMMENT ON COLUMN directory.flyway_schema_history.checksum IS 'CRC-32 of the migration''s text';
COMMENT ON COLUMN directory.flyway_schema_history.installed_by IS 'Role that ran the migration';
COMMENT ON COLUMN directory.flyway_schema_history.installed_on IS 'When the migration ran';
COMMENT ON COLUMN directory.flyway_schema_history.execution_time IS 'Milliseconds that the migration took';
COMMENT ON COLUMN directory.flyway_schema_history.success IS 'Whether the migration succeeded';
