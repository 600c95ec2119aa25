-- The directory itself, the nodes that use it, and the lock of its jobs. No statement on this schema touches the
-- tables of a node, so the directory can be in a database of its own.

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

-- The number is a key, so that a job's row lock (FOR KEY SHARE) delays a takeover, but not a renewal.
CREATE TABLE directory.job_lock (
    only_one boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    number   bigint      NOT NULL UNIQUE DEFAULT 0,
    node     uuid,
    ends_at  timestamptz NOT NULL DEFAULT 'epoch'
);

INSERT INTO directory.job_lock DEFAULT VALUES;

COMMENT ON TABLE directory.job_lock IS 'One row: the node that runs the jobs of the directory';
COMMENT ON COLUMN directory.job_lock.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.job_lock.number IS 'Raised at each takeover; a job commits only with the current number';
COMMENT ON COLUMN directory.job_lock.node IS 'Id of the node that took the lock last; null: none yet';
COMMENT ON COLUMN directory.job_lock.ends_at IS 'When another node may take the lock, unless its holder renews it';

CREATE TABLE directory.dump_status (
    only_one    boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    number      bigint      NOT NULL DEFAULT 0,
    fingerprint text        NOT NULL DEFAULT '',
    dumped_at   timestamptz,
    copies      integer     NOT NULL DEFAULT 0,
    changed_at  timestamptz
);

COMMENT ON TABLE directory.dump_status IS 'At most one row: the last dump of the directory in this epoch';
COMMENT ON COLUMN directory.dump_status.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN directory.dump_status.number IS 'Raised before each dump; orders the dumps without a clock';
COMMENT ON COLUMN directory.dump_status.fingerprint IS 'Hash of the rows in the last dump; tells whether they changed';
COMMENT ON COLUMN directory.dump_status.dumped_at IS 'When the last dump began; null: there is none yet';
COMMENT ON COLUMN directory.dump_status.copies IS 'Number of nodes that are known to have the last dump';
COMMENT ON COLUMN directory.dump_status.changed_at IS
    'When a change was first noticed that is in no dump; null: the last dump has all changes';

-- A directory that goes back in time may have files whose pins the nodes have released since.
CREATE TABLE directory.revived_pin (
    pin          uuid        NOT NULL PRIMARY KEY,
    lacks_copies boolean     NOT NULL DEFAULT true,
    is_lost      boolean     NOT NULL DEFAULT false,
    due_at       timestamptz NOT NULL DEFAULT 'epoch'
);

-- Finds the pins that are to be checked next.
CREATE INDEX revived_pin_by_time ON directory.revived_pin (due_at);

COMMENT ON TABLE directory.revived_pin IS
    'One row per pin of a restored or adopted directory that is not yet known to have all its copies';
COMMENT ON COLUMN directory.revived_pin.pin IS 'Pin of a content, a part or an object';
COMMENT ON COLUMN directory.revived_pin.lacks_copies IS
    'Whether it counts as lacking copies; false: only the answer of a node that is down is missing';
COMMENT ON COLUMN directory.revived_pin.is_lost IS 'Whether the last check found a chunk on no node';
COMMENT ON COLUMN directory.revived_pin.due_at IS 'When the pin is checked next';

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

-- Any node can announce that it is a full node, but only one that uses this database can write a row here.
CREATE TABLE directory.full_node (
    node        uuid NOT NULL PRIMARY KEY,
    member_urls text NOT NULL
);

COMMENT ON TABLE directory.full_node IS 'One row per node that has used this directory, written by that node';
COMMENT ON COLUMN directory.full_node.node IS 'Id of the node';
COMMENT ON COLUMN directory.full_node.member_urls IS 'Its addresses for desktop members, separated by spaces';
