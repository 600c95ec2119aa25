-- What the protocols of dtfc and Hifadhi store besides files.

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
    marked_at timestamptz NOT NULL DEFAULT now(),
    owner     text COLLATE "C"
);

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

COMMENT ON TABLE directory.dtfc_name IS 'One row per file name that clients of the dtfc protocol used';
COMMENT ON COLUMN directory.dtfc_name.name IS
    'File name as the dtfc protocol writes it: in lower case, without accents';
COMMENT ON COLUMN directory.dtfc_name.sha512 IS 'SHA-512 of the bytes that were last stored under this name';
COMMENT ON COLUMN directory.dtfc_name.owner IS
    'The row counts against this account ID, address CIDR, or the operator; null: against its space only';

-- The other instances of a Hifadhi shard. Hifadhi's files, signatures and grants are entries and shares of a space.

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
