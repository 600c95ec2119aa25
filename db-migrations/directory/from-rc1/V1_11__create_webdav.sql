-- What WebDAV (RFC 4918) adds to the directory.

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
    PRIMARY KEY (space, token)
);

COMMENT ON TABLE directory.lock IS 'One row per WebDAV lock; it stops the writes of other clients in all protocols';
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
COMMENT ON COLUMN directory.lock.ends_at IS 'When the lock ends; the next lock in the space then deletes the row';

CREATE TABLE directory.dead_properties (
    space      integer NOT NULL,
    entry      bigint  NOT NULL,
    properties jsonb   NOT NULL,
    owner      text COLLATE "C",
    PRIMARY KEY (space, entry),
    FOREIGN KEY (space, entry) REFERENCES directory.entry (space, entry) ON DELETE CASCADE
);

COMMENT ON TABLE directory.dead_properties IS 'One row per file or folder on which a WebDAV client has set properties';
COMMENT ON COLUMN directory.dead_properties.space IS 'Space that contains the entry';
COMMENT ON COLUMN directory.dead_properties.entry IS 'Number of the entry';
COMMENT ON COLUMN directory.dead_properties.properties IS 'The XML element of each property, by {namespace}name';
COMMENT ON COLUMN directory.dead_properties.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- No foreign key leads to `entry`: an entry keeps its number when it moves to another space, but not its row.
CREATE TABLE directory.favourite (
    account uuid   NOT NULL REFERENCES directory.account ON DELETE CASCADE,
    entry   bigint NOT NULL,
    PRIMARY KEY (account, entry)
);

COMMENT ON TABLE directory.favourite IS 'One row per file or folder that a person has marked with a star';
COMMENT ON COLUMN directory.favourite.account IS 'The person';
COMMENT ON COLUMN directory.favourite.entry IS 'Number of the entry, which may have been deleted';
