-- Storage of private contents outside the chunks of the network. A content is cut into stripes, each stripe is coded
-- into pieces, and the pieces of a stripe go to different stores.

-- Like an account, a store may serve many spaces, so its key does not begin with `space`.
CREATE TABLE directory.store (
    store          uuid             NOT NULL PRIMARY KEY,
    space          integer          REFERENCES directory.space,
    name           text COLLATE "C" NOT NULL,
    kind           text             NOT NULL
        CHECK (kind IN ('server', 'member', 's3', 'webdav', 'dropbox', 'onedrive', 'google', 'box')),
    zone           text             NOT NULL,
    settings       jsonb            NOT NULL DEFAULT '{}',
    secrets        text,
    is_draining    boolean          NOT NULL DEFAULT false,
    is_suspended   boolean          NOT NULL DEFAULT false,
    capacity       bigint           CHECK (capacity >= 0),
    used           bigint           NOT NULL DEFAULT 0 CHECK (used >= 0),
    failing_since  timestamptz,
    error          text,
    created_at     timestamptz      NOT NULL DEFAULT now(),
    allows_sign_in boolean          NOT NULL DEFAULT false,
    recheck        text             NOT NULL DEFAULT 'none' CHECK (recheck IN ('none', 'due', 'running')),
    CHECK ((failing_since IS NULL) = (error IS NULL)),
    CHECK (kind <> 'server' OR space IS NULL)
);

CREATE UNIQUE INDEX store_by_name ON directory.store (COALESCE(space, 0), name)
    WHERE kind <> 'server' AND NOT is_draining;

-- A person can sign in with a cloud account that they have connected to their own space. An account at a provider
-- opens at most one account here.
CREATE UNIQUE INDEX store_by_provider_account ON directory.store (kind, (settings ->> 'Uid'))
    WHERE allows_sign_in AND NOT is_draining;

COMMENT ON TABLE directory.store IS 'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN directory.store.store IS 'Random id; for a server, the id of the node';
COMMENT ON COLUMN directory.store.space IS 'Space that may use the store; null: all spaces';
COMMENT ON COLUMN directory.store.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN directory.store.kind IS 'Protocol or provider';
COMMENT ON COLUMN directory.store.zone IS 'Failure domain: stores that may fail together; empty: a zone of its own';
COMMENT ON COLUMN directory.store.settings IS 'Settings that are not secret, such as the URL';
COMMENT ON COLUMN directory.store.secrets IS 'Keys and tokens, encrypted with the master key (JWE, RFC 7516)';
COMMENT ON COLUMN directory.store.is_draining IS 'Whether its pieces move to other stores, so that it can be removed';
COMMENT ON COLUMN directory.store.is_suspended IS
    'Whether it may belong to an intruder; it gets no pieces, and its files move to the servers';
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
    content       uuid        NOT NULL,
    pin           uuid        NOT NULL,
    root          bytea       NOT NULL CHECK (octet_length(root) = 32),
    size          bigint      CHECK (size >= 0),
    location      text        NOT NULL CHECK (location IN ('servers', 'members', 'clouds', 'external')),
    data_pieces   smallint    NOT NULL CHECK (data_pieces BETWEEN 1 AND 16),
    parity_pieces smallint    NOT NULL CHECK (parity_pieces BETWEEN 0 AND 7),
    is_fixed      boolean     NOT NULL,
    is_moved_in   boolean     NOT NULL DEFAULT false,
    state         text        NOT NULL CHECK (state IN ('writing', 'active', 'retired')),
    due_at        timestamptz,
    release_at    timestamptz,
    error         text,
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

COMMENT ON TABLE directory.piece_set IS 'One row per coding of a content or part into pieces';
COMMENT ON COLUMN directory.piece_set.space IS 'Space of the content';
COMMENT ON COLUMN directory.piece_set.piece_set IS 'Random id';
COMMENT ON COLUMN directory.piece_set.content IS 'Content that the bytes belong to';
COMMENT ON COLUMN directory.piece_set.pin IS 'Pin of the chunks: that of the content, or of one of its parts';
COMMENT ON COLUMN directory.piece_set.root IS 'SHA-256 of the root chunk, which identifies the encrypted bytes';
COMMENT ON COLUMN directory.piece_set.size IS 'Number of encrypted bytes; null until all pieces are written';
COMMENT ON COLUMN directory.piece_set.location IS 'Kinds of stores that get the pieces; external: all but servers';
COMMENT ON COLUMN directory.piece_set.data_pieces IS 'Pieces that are needed to read a stripe; 1: plain copies';
COMMENT ON COLUMN directory.piece_set.parity_pieces IS 'Further pieces of each stripe';
COMMENT ON COLUMN directory.piece_set.is_fixed IS 'Whether a client chose the layout, which overrides the policy';
COMMENT ON COLUMN directory.piece_set.is_moved_in IS
    'Whether the set came with a move from another space, whose set may have the same pieces in its own stores';
COMMENT ON COLUMN directory.piece_set.state IS 'writing: incomplete; active: complete; retired: to be deleted';
COMMENT ON COLUMN directory.piece_set.due_at IS 'When another writer may take over, or a retired set is deleted';
COMMENT ON COLUMN directory.piece_set.release_at IS 'When the chunks are released; until then they serve the reads';
COMMENT ON COLUMN directory.piece_set.error IS 'Why the last attempt to write pieces failed';

CREATE TABLE directory.piece (
    space       integer     NOT NULL,
    piece_set   uuid        NOT NULL,
    stripe      integer     NOT NULL CHECK (stripe >= 0),
    number      smallint    NOT NULL CHECK (number >= 0),
    size        integer     NOT NULL CHECK (size BETWEEN 1 AND 1048576),
    sha256      bytea       NOT NULL CHECK (octet_length(sha256) = 32),
    store       uuid        REFERENCES directory.store,
    key         uuid,
    is_damaged  boolean     NOT NULL DEFAULT false,
    verified_at timestamptz NOT NULL,
    PRIMARY KEY (space, piece_set, stripe, number),
    FOREIGN KEY (space, piece_set) REFERENCES directory.piece_set,
    CHECK ((store IS NULL) = (key IS NULL)),
    CHECK (store IS NOT NULL OR is_damaged)
);

-- Find the pieces of a store, the pieces to verify next, and the pieces to repair.
CREATE INDEX piece_by_key ON directory.piece (store, key);
CREATE INDEX piece_by_verification ON directory.piece (store, verified_at);
CREATE INDEX piece_by_stripe ON directory.piece (store, space, piece_set, stripe);
CREATE INDEX piece_damaged ON directory.piece (space, piece_set, stripe) WHERE is_damaged;

COMMENT ON TABLE directory.piece IS 'One row per piece: where it is stored, and its hash';
COMMENT ON COLUMN directory.piece.space IS 'Space of the content';
COMMENT ON COLUMN directory.piece.piece_set IS 'Set that the piece belongs to';
COMMENT ON COLUMN directory.piece.stripe IS 'Number of the stripe, from 0; a full stripe has data_pieces MiB';
COMMENT ON COLUMN directory.piece.number IS 'Number in the stripe, from 0; data pieces come before parity pieces';
COMMENT ON COLUMN directory.piece.size IS 'Size in bytes';
COMMENT ON COLUMN directory.piece.sha256 IS 'SHA-256 of the piece';
COMMENT ON COLUMN directory.piece.store IS 'Store that has the piece; null: there was no store for it';
COMMENT ON COLUMN directory.piece.key IS 'Random key in the store; never used again';
COMMENT ON COLUMN directory.piece.is_damaged IS 'Whether the piece is missing or has other bytes, and awaits repair';
COMMENT ON COLUMN directory.piece.verified_at IS 'When the piece was last read to compare it with its hash';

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
