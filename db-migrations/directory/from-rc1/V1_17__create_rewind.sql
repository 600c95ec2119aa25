-- Looking back at a private space, and rewinding it. The times are those of the nodes' clocks.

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

CREATE TABLE directory.rewind (
    space      integer     NOT NULL PRIMARY KEY REFERENCES directory.space ON DELETE CASCADE,
    id         uuid        NOT NULL DEFAULT gen_random_uuid(),
    path       text        NOT NULL,
    new_path   text        NOT NULL,
    moment     timestamptz NOT NULL,
    started_at timestamptz NOT NULL,
    actor      text        NOT NULL,
    client     text        NOT NULL,
    account    uuid,
    steps      integer     NOT NULL DEFAULT 0,
    done       integer     NOT NULL DEFAULT 0,
    skipped    integer     NOT NULL DEFAULT 0,
    batch_size integer     NOT NULL DEFAULT 1000
);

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
