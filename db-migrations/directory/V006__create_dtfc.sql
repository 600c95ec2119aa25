CREATE TABLE directory.dtfc_switch (
    method      text        NOT NULL PRIMARY KEY CHECK (method IN ('put', 'get', 'head', 'delete')),
    disabled_at timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.dtfc_switch IS
    'One row per HTTP method that an administrator disabled for the dtfc protocol';
COMMENT ON COLUMN directory.dtfc_switch.method IS 'The HTTP method, in lower case';
COMMENT ON COLUMN directory.dtfc_switch.disabled_at IS 'When an administrator disabled the method';

-- A tombstone belongs to the hash and not to a file: an administrator can mark bytes before they are stored.
CREATE TABLE directory.dtfc_tombstone (
    sha512    bytea       NOT NULL PRIMARY KEY CHECK (octet_length(sha512) = 64),
    status    smallint    NOT NULL CHECK (status IN (403, 404, 410)),
    marked_at timestamptz NOT NULL DEFAULT now()
);

COMMENT ON TABLE directory.dtfc_tombstone IS 'One row per SHA-512 whose bytes clients of the dtfc protocol cannot read';
COMMENT ON COLUMN directory.dtfc_tombstone.sha512 IS 'SHA-512 of the bytes';
COMMENT ON COLUMN directory.dtfc_tombstone.status IS
    '403 or 404: the status that an administrator chose to send to clients; 410: a client deleted the bytes';
COMMENT ON COLUMN directory.dtfc_tombstone.marked_at IS 'When the row was written';

CREATE TABLE directory.dtfc_name (
    name   text COLLATE "C" NOT NULL PRIMARY KEY,
    sha512 bytea            NOT NULL CHECK (octet_length(sha512) = 64)
);

-- Finds the file names of bytes that a client deletes.
CREATE INDEX dtfc_name_by_sha512 ON directory.dtfc_name (sha512);

COMMENT ON TABLE directory.dtfc_name IS 'One row per file name that clients of the dtfc protocol used';
COMMENT ON COLUMN directory.dtfc_name.name IS
    'File name as the dtfc protocol writes it: in lower case, without accents';
COMMENT ON COLUMN directory.dtfc_name.sha512 IS 'SHA-512 of the bytes that were last stored under this name';
