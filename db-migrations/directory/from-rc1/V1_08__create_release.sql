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
COMMENT ON COLUMN directory.pending_release.payer IS
    'Against whose deleted data the row counts: account ID, address CIDR, operator, or space NAME; null: none';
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

-- Only the job that releases pins writes here, so no client waits for a row.
CREATE TABLE directory.release_count (
    payer text COLLATE "C" NOT NULL,
    day   date             NOT NULL,
    pins  bigint           NOT NULL,
    bytes bigint           NOT NULL DEFAULT 0,
    at    timestamptz      NOT NULL DEFAULT now(),
    PRIMARY KEY (payer, day)
);

COMMENT ON TABLE directory.release_count IS 'One row per payer and day on which its pins were released';
COMMENT ON COLUMN directory.release_count.payer IS 'space NAME, account ID, address CIDR, or operator';
COMMENT ON COLUMN directory.release_count.day IS 'Date of the releases; the row is deleted 60 days later';
COMMENT ON COLUMN directory.release_count.pins IS 'Number of rows that they added to released_pin';
COMMENT ON COLUMN directory.release_count.bytes IS 'Their bytes that probably waited for vacuum at the last release';
COMMENT ON COLUMN directory.release_count.at IS 'Time of the last release';

-- Autovacuum usually needs two minutes. The exponent has a bound, because exp fails on an underflow.
CREATE FUNCTION directory.unvacuumed(bytes bigint, age interval) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
    SELECT (bytes * exp(-least(abs(date_part('epoch', age)) / 120, 50)))::bigint
$$;

COMMENT ON FUNCTION directory.unvacuumed(bigint, interval) IS
    'Estimates how many released bytes of this age still take room on disk';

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
