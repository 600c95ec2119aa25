-- Sums of the chunks in each range of ids, so that nodes compare and count chunks without reading them. Triggers append
-- each change to chunk_change, where no writer waits for another, and a job adds those rows to chunk_sum. In every
-- snapshot, the two tables together describe exactly the undamaged rows of chunk.

-- Returns the first 16 bits of an id, as a number from 0 to 65,535.
CREATE FUNCTION apidrive.id_prefix(id uuid) RETURNS integer LANGUAGE sql IMMUTABLE AS $$
    SELECT (get_byte(uuid_send(id), 0) << 8) | get_byte(uuid_send(id), 1)
$$;

-- Each chunk is in two rows: a coarse one, to compare all chunks, and a fine one, to locate a difference. The
-- fillfactor keeps the updates HOT.
CREATE TABLE apidrive.chunk_sum (
    bits     smallint NOT NULL CHECK (bits IN (10, 16)),
    copies   smallint NOT NULL,
    prefix   integer  NOT NULL,
    chunks   bigint   NOT NULL,
    checksum bigint   NOT NULL,
    PRIMARY KEY (bits, prefix, copies)
) WITH (fillfactor = 70);

COMMENT ON TABLE apidrive.chunk_sum IS 'One row per range of ids and number of copies: the undamaged chunks in it';
COMMENT ON COLUMN apidrive.chunk_sum.bits IS 'Number of leading bits that the ids of the range have in common';
COMMENT ON COLUMN apidrive.chunk_sum.copies IS 'Copies that the network should have of these chunks';
COMMENT ON COLUMN apidrive.chunk_sum.prefix IS 'First 16 bits of the lowest id of the range';
COMMENT ON COLUMN apidrive.chunk_sum.chunks IS 'Number of chunks';
COMMENT ON COLUMN apidrive.chunk_sum.checksum IS 'XOR of uuid_hash_extended(id, pins) over these chunks';

CREATE TABLE apidrive.chunk_change (
    prefix   integer  NOT NULL,
    copies   smallint NOT NULL,
    chunks   bigint   NOT NULL,
    checksum bigint   NOT NULL
) WITH (autovacuum_vacuum_cost_limit = 1000);

-- The table has no key, which would slow each write. Without this, a DBA's publication would forbid deletions.
ALTER TABLE apidrive.chunk_change REPLICA IDENTITY FULL;

COMMENT ON TABLE apidrive.chunk_change IS 'One row per change of the chunks in a range that chunk_sum does not have yet';
COMMENT ON COLUMN apidrive.chunk_change.prefix IS 'First 16 bits of the ids';
COMMENT ON COLUMN apidrive.chunk_change.copies IS 'Copies that the network should have of these chunks';
COMMENT ON COLUMN apidrive.chunk_change.chunks IS 'Number of chunks that were added; negative: removed';
COMMENT ON COLUMN apidrive.chunk_change.checksum IS 'XOR of uuid_hash_extended(id, pins) over these chunks';

-- Records the rows that a statement has inserted (argument 1) or deleted (argument -1).
CREATE FUNCTION apidrive.record_chunk_rows() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
    SELECT apidrive.id_prefix(id), copies, count(*) * TG_ARGV[0]::integer,
           apidrive.bit_xor(uuid_hash_extended(id, pins))
      FROM changed WHERE damaged_at IS NULL
     GROUP BY 1, 2;
    RETURN NULL;
END
$$;

-- Records an update as the removal of the old row and the addition of the new one.
CREATE FUNCTION apidrive.record_chunk_update() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
    SELECT apidrive.id_prefix(id), copies, chunks, uuid_hash_extended(id, pins)
      FROM (VALUES (OLD.id, OLD.copies, OLD.pins, OLD.damaged_at, -1),
                   (NEW.id, NEW.copies, NEW.pins, NEW.damaged_at, 1)) AS changed (id, copies, pins, damaged_at, chunks)
     WHERE damaged_at IS NULL;
    RETURN NULL;
END
$$;

CREATE TRIGGER record_insert AFTER INSERT ON apidrive.chunk REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION apidrive.record_chunk_rows('1');
CREATE TRIGGER record_delete AFTER DELETE ON apidrive.chunk REFERENCING OLD TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION apidrive.record_chunk_rows('-1');
CREATE TRIGGER record_update AFTER UPDATE OF id, copies, pins, damaged_at ON apidrive.chunk FOR EACH ROW
    WHEN ((OLD.id, OLD.copies, OLD.pins, OLD.damaged_at IS NULL)
          <> (NEW.id, NEW.copies, NEW.pins, NEW.damaged_at IS NULL))
    EXECUTE FUNCTION apidrive.record_chunk_update();

-- The sums also stay right when a session loads rows with session_replication_role = replica.
ALTER TABLE apidrive.chunk ENABLE ALWAYS TRIGGER record_insert, ENABLE ALWAYS TRIGGER record_delete,
    ENABLE ALWAYS TRIGGER record_update;

-- Reads the existing rows once, without their bytes.
INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
SELECT apidrive.id_prefix(id), copies, count(*), apidrive.bit_xor(uuid_hash_extended(id, pins))
  FROM apidrive.chunk WHERE damaged_at IS NULL
 GROUP BY 1, 2;

-- Finds the damaged chunks, and the copies that could not be made. Both are rare.
CREATE INDEX chunk_damaged ON apidrive.chunk (id) WHERE damaged_at IS NOT NULL;
CREATE INDEX heal_failing ON apidrive.heal (chunk, node) WHERE last_error IS NOT NULL;
