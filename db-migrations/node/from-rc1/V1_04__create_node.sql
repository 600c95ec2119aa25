-- This node and its peers.

CREATE TABLE apidrive.node (
    only_one   boolean     NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    id         uuid        NOT NULL DEFAULT gen_random_uuid(),
    created_at timestamptz NOT NULL DEFAULT now(),
    started_at timestamptz NOT NULL DEFAULT now(),
    key        bytea       CHECK (octet_length(key) = 64),
    sequence   bigint      NOT NULL DEFAULT 0 CHECK (sequence >= 0),
    role       text        CHECK (role IN ('full', 'storage')),
    called_as  uuid,
    declared   text        NOT NULL DEFAULT 'active' CHECK (declared IN ('active', 'read-only', 'draining', 'left'))
);

INSERT INTO apidrive.node DEFAULT VALUES;

COMMENT ON TABLE apidrive.node IS 'One row: the identity of this node, shared by all servers that use this database';
COMMENT ON COLUMN apidrive.node.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.node.id IS 'Id of this node: a hash of its public key, random until the node first starts';
COMMENT ON COLUMN apidrive.node.created_at IS 'When the row was created';
COMMENT ON COLUMN apidrive.node.started_at IS
    'When a server last started on this database; distinguishes it from a copy that is in use at the same time';
COMMENT ON COLUMN apidrive.node.key IS 'Secret: Ed25519 seed and public key; null until the node first starts';
COMMENT ON COLUMN apidrive.node.sequence IS 'Number of the last announcement of this node';
COMMENT ON COLUMN apidrive.node.role IS
    'full: the node has the master key, and does not start without it; storage: it has not; null until it first starts';
COMMENT ON COLUMN apidrive.node.called_as IS
    'Id of the node that peers expect at this address while its drive is empty, a sign of a wiped disk; null: none';
COMMENT ON COLUMN apidrive.node.declared IS 'What an administrator set: active, read-only, draining or left';

-- Sets the key and id of this node if it has none. The role of the node may not update these columns, so that it can
-- never turn this node into another one.
CREATE FUNCTION apidrive.init_node_key(new_key bytea, new_id uuid) RETURNS void
    LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
    AS 'UPDATE apidrive.node SET key = new_key, id = new_id WHERE key IS NULL';

REVOKE ALL ON FUNCTION apidrive.init_node_key(bytea, uuid) FROM PUBLIC;

-- A node that starts joins the network through these peers. Rows are written in batches and can be some seconds old.
CREATE TABLE apidrive.peer (
    id           uuid        NOT NULL PRIMARY KEY,
    network      text        NOT NULL,
    announcement bytea       NOT NULL CHECK (octet_length(announcement) <= 768),
    sequence     bigint      NOT NULL,
    observed     text        NOT NULL CHECK (observed IN ('alive', 'suspect', 'dead')),
    since        timestamptz NOT NULL,
    url          text        NOT NULL,
    zone         text        NOT NULL,
    group_name   text        NOT NULL,
    declared     text        NOT NULL CHECK (declared IN ('active', 'read-only', 'draining', 'left')),
    slots        bigint      NOT NULL,
    weight       bigint      NOT NULL,
    preferred    boolean     NOT NULL,
    version      text        NOT NULL,
    directory    uuid,
    is_lost      boolean     NOT NULL DEFAULT false
);

CREATE INDEX peer_lost ON apidrive.peer (id) WHERE is_lost;

COMMENT ON TABLE apidrive.peer IS 'One row per node of the network, this node included';
COMMENT ON COLUMN apidrive.peer.id IS 'Id of the node';
COMMENT ON COLUMN apidrive.peer.network IS 'Name of the network (APIDRIVE_NETWORK)';
COMMENT ON COLUMN apidrive.peer.announcement IS
    'The last announcement, signed by the node; url and the columns after it are copied from it';
COMMENT ON COLUMN apidrive.peer.sequence IS 'Number of the last announcement';
COMMENT ON COLUMN apidrive.peer.observed IS 'Whether the node answers: alive, suspect or dead';
COMMENT ON COLUMN apidrive.peer.since IS 'Start of the observed state, by the clock of this database';
COMMENT ON COLUMN apidrive.peer.url IS 'URL at which other nodes reach the node';
COMMENT ON COLUMN apidrive.peer.zone IS 'Zone of the node; copies of a chunk are spread over zones';
COMMENT ON COLUMN apidrive.peer.group_name IS 'Group under which the node is listed (APIDRIVE_GROUP)';
COMMENT ON COLUMN apidrive.peer.declared IS 'What its administrator set: active, read-only, draining or left';
COMMENT ON COLUMN apidrive.peer.slots IS 'Number of slots of the node';
COMMENT ON COLUMN apidrive.peer.weight IS 'Share of the network''s chunks, relative to the weights of other nodes';
COMMENT ON COLUMN apidrive.peer.preferred IS 'Whether clients should ask this node first';
COMMENT ON COLUMN apidrive.peer.version IS 'Version of API Drive that the node runs';
COMMENT ON COLUMN apidrive.peer.directory IS 'Id of the directory that the node serves; null for a storage node';
COMMENT ON COLUMN apidrive.peer.is_lost IS
    'Whether an operator has given the node up: it is forgotten once it is dead, unless it announces itself again';

-- A node compares the directory with this row before it uses it, and so notices an empty, foreign or restored database.
CREATE TABLE apidrive.known_directory (
    only_one  boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (only_one),
    id        uuid    NOT NULL,
    epoch     bigint  NOT NULL,
    heartbeat bigint  NOT NULL
);

COMMENT ON TABLE apidrive.known_directory IS 'At most one row: the directory of the drive that this node belongs to';
COMMENT ON COLUMN apidrive.known_directory.only_one IS 'Always true, so that the table has at most one row';
COMMENT ON COLUMN apidrive.known_directory.id IS 'Id of the directory';
COMMENT ON COLUMN apidrive.known_directory.epoch IS 'Highest epoch that this node has seen';
COMMENT ON COLUMN apidrive.known_directory.heartbeat IS
    'Last heartbeat of this node that the directory confirmed in that epoch';

CREATE TABLE apidrive.admin_session (
    id      uuid        NOT NULL PRIMARY KEY,
    hash    text        NOT NULL,
    is_link boolean     NOT NULL,
    ends_at timestamptz NOT NULL
);

COMMENT ON TABLE apidrive.admin_session IS
    'Links from ''apidrive admin-link'', and the sessions that they opened without the directory';
COMMENT ON COLUMN apidrive.admin_session.id IS 'The public part of the token';
COMMENT ON COLUMN apidrive.admin_session.hash IS 'SHA-256 of the secret part of the token';
COMMENT ON COLUMN apidrive.admin_session.is_link IS 'True for a link, which works once; false for a session';
COMMENT ON COLUMN apidrive.admin_session.ends_at IS 'When the link or session stops working';
