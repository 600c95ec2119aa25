-- A pin is a random id that stands for one stored object. Its rows keep the chunks of the object on this node until
-- the pin is released. They have no expiry, and nothing renews them.

-- The foreign key makes it impossible to delete a chunk that has a pin. By default, autovacuum waits until a fifth of
-- a table is dead rows, which is too late for millions of rows.
CREATE TABLE apidrive.pin (
    pin   uuid NOT NULL,
    chunk uuid NOT NULL REFERENCES apidrive.chunk,
    PRIMARY KEY (pin, chunk)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05,
        autovacuum_analyze_scale_factor = 0.02, autovacuum_vacuum_cost_limit = 1000);

-- Finds the other pins of a chunk when one of them is released.
CREATE INDEX pin_by_chunk ON apidrive.pin (chunk);

COMMENT ON TABLE apidrive.pin IS
    'One row per pin and chunk: the chunk is kept for the file or object that has the pin';
COMMENT ON COLUMN apidrive.pin.pin IS
    'Id of a stored file or object; its first 8 bytes match the id of the owner node, which may release it';
COMMENT ON COLUMN apidrive.pin.chunk IS 'Id of the chunk';

-- A release is final. Rows are deleted after 60 days: until then the node refuses chunks that arrive late.
CREATE TABLE apidrive.released_pin (
    pin         uuid        NOT NULL PRIMARY KEY,
    released_at timestamptz NOT NULL,
    search_at   timestamptz NOT NULL,
    is_settled  boolean     NOT NULL DEFAULT false,
    is_sent     boolean     NOT NULL
);

-- Finds the pins whose chunks are to be deleted next.
CREATE INDEX released_pin_by_search ON apidrive.released_pin (search_at) WHERE NOT is_settled;

-- Finds the pins that the node no longer has to remember.
CREATE INDEX released_pin_by_age ON apidrive.released_pin (released_at) WHERE is_settled;

-- Finds the pins that are still to be sent to other nodes.
CREATE INDEX released_pin_unsent ON apidrive.released_pin (released_at) WHERE NOT is_sent;

COMMENT ON TABLE apidrive.released_pin IS
    'One row per released pin: this node deletes its rows and accepts no new ones';
COMMENT ON COLUMN apidrive.released_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN apidrive.released_pin.released_at IS 'When this node learned of the release';
COMMENT ON COLUMN apidrive.released_pin.search_at IS 'When this node next searches for rows of the pin';
COMMENT ON COLUMN apidrive.released_pin.is_settled IS
    'Whether the search has ended: no transaction that began before the release can add a row';
COMMENT ON COLUMN apidrive.released_pin.is_sent IS 'False while this node has to send the release to other nodes';

-- The transaction that deletes the last version of a file adds the row. The release is delayed so that the file's
-- chunks still exist if the database is restored from a recent backup.
CREATE TABLE apidrive.pending_release (
    pin    uuid        NOT NULL PRIMARY KEY,
    due_at timestamptz NOT NULL
);

-- Finds the pins that are to be released now.
CREATE INDEX pending_release_by_time ON apidrive.pending_release (due_at);

COMMENT ON TABLE apidrive.pending_release IS
    'One row per pin whose file or object was deleted on this node; its chunks stay until due_at';
COMMENT ON COLUMN apidrive.pending_release.pin IS 'Id of the pin';
COMMENT ON COLUMN apidrive.pending_release.due_at IS
    'When this node releases the pin, so that all nodes delete its chunks';

-- Other nodes ask this one about the pins that begin with its id. A pin is unknown if its upload is unfinished or was
-- interrupted by a crash, or if the database was restored from a backup that is older than the file.
CREATE TABLE apidrive.unknown_pin (
    pin   uuid        NOT NULL PRIMARY KEY,
    since timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.unknown_pin IS
    'One row per pin that a node asked about and this node does not know; it is released after 30 days';
COMMENT ON COLUMN apidrive.unknown_pin.pin IS 'Id of the pin';
COMMENT ON COLUMN apidrive.unknown_pin.since IS 'Running time at which a node first asked about the pin';

-- In an open network, any node can store chunks and leave forever. So a node there deletes the chunks of an owner that
-- has not answered for 60 days; in a closed network it keeps them.
CREATE TABLE apidrive.unreachable_owner (
    owner uuid        NOT NULL PRIMARY KEY,
    since timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.unreachable_owner IS
    'One row per unreachable node that owns pins on chunks stored here';
COMMENT ON COLUMN apidrive.unreachable_owner.owner IS
    'Id of the node; only the first 8 bytes are known if it has left the network';
COMMENT ON COLUMN apidrive.unreachable_owner.since IS 'Running time at which it first failed to answer';
