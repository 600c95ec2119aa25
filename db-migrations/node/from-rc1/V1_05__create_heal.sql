-- The heal queue, the block list and the position of the scrub.

-- The transaction that stores a chunk also records here which replicas still lack it, so these hints survive a crash.
-- By default, autovacuum waits until a fifth of a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.heal (
    chunk      uuid        NOT NULL,
    node       uuid        NOT NULL,
    sources    uuid[]      NOT NULL DEFAULT '{}',
    attempts   integer     NOT NULL DEFAULT 0,
    created_at timestamptz NOT NULL,
    due_at     timestamptz NOT NULL,
    last_error text,
    PRIMARY KEY (chunk, node)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the next copies to make: chunks with the fewest known copies first, then those that have been due longest.
CREATE INDEX heal_by_urgency ON apidrive.heal (LEAST(cardinality(sources), 8), due_at);

COMMENT ON TABLE apidrive.heal IS 'One row per missing copy: the node lacks the chunk';
COMMENT ON COLUMN apidrive.heal.chunk IS 'Id of the chunk';
COMMENT ON COLUMN apidrive.heal.node IS 'Id of the node that lacks the chunk; may be this node';
COMMENT ON COLUMN apidrive.heal.sources IS 'Other nodes known to have the chunk';
COMMENT ON COLUMN apidrive.heal.attempts IS 'Number of attempts to make the copy';
COMMENT ON COLUMN apidrive.heal.created_at IS 'When the missing copy was recorded';
COMMENT ON COLUMN apidrive.heal.due_at IS 'When the next attempt may start; a running attempt postpones it';
COMMENT ON COLUMN apidrive.heal.last_error IS 'Why the last attempt failed; null: none has failed';

CREATE TABLE apidrive.block_list (
    chunk      uuid        NOT NULL PRIMARY KEY,
    version    bigint      NOT NULL CHECK (version >= 0),
    is_blocked boolean     NOT NULL,
    changed_at timestamptz NOT NULL,
    has_bytes  boolean     NOT NULL DEFAULT true,
    epoch      bigint      NOT NULL DEFAULT 0,
    signature  bytea       NOT NULL DEFAULT ''
);

COMMENT ON TABLE apidrive.block_list IS 'One row per chunk that an administrator blocked, or blocked and unblocked';
COMMENT ON COLUMN apidrive.block_list.chunk IS 'Id of the chunk; this node need not have it';
COMMENT ON COLUMN apidrive.block_list.version IS
    'Microseconds since 1970; if nodes disagree about a chunk, the highest version wins';
COMMENT ON COLUMN apidrive.block_list.is_blocked IS 'False after the chunk was unblocked';
COMMENT ON COLUMN apidrive.block_list.changed_at IS 'When this node learned of the change';
COMMENT ON COLUMN apidrive.block_list.has_bytes IS
    'Whether this node still has to delete the bytes if the chunk is blocked';
COMMENT ON COLUMN apidrive.block_list.epoch IS 'Epoch in which the directory signed the entry; 0 in an open network';
COMMENT ON COLUMN apidrive.block_list.signature IS
    'Public key, epoch and signature of the directory; empty in an open network';

CREATE TABLE apidrive.scrub_cursor (
    only_one boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    after    uuid        NOT NULL,
    began    timestamptz NOT NULL
) WITH (fillfactor = 10);

COMMENT ON TABLE apidrive.scrub_cursor IS 'At most one row: where the scrub continues after a restart';
COMMENT ON COLUMN apidrive.scrub_cursor.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.scrub_cursor.after IS 'Id of the last chunk that was verified';
COMMENT ON COLUMN apidrive.scrub_cursor.began IS 'When the scrub started with the first chunk';
