-- The object store of the drive, which keeps the large private files. It is one more kind of store, whose pieces are
-- large and are written while an upload arrives.

ALTER TABLE directory.store
    DROP CONSTRAINT store_kind_check,
    ADD CONSTRAINT store_kind_check
        CHECK (kind IN ('server', 'member', 'object_store', 's3', 'webdav', 'dropbox', 'onedrive', 'google', 'box')),
    ADD CONSTRAINT object_store_is_shared CHECK (kind <> 'object_store' OR space IS NULL);

-- A drive has at most one.
CREATE UNIQUE INDEX store_of_large_files ON directory.store (kind) WHERE kind = 'object_store';

ALTER TABLE directory.piece_set
    DROP CONSTRAINT piece_set_location_check,
    ADD CONSTRAINT piece_set_location_check
        CHECK (location IN ('servers', 'members', 'clouds', 'external', 'object_store')),
    ALTER content DROP NOT NULL;

COMMENT ON COLUMN directory.piece_set.content IS
    'Content that the bytes belong to; null for a part of an unfinished upload';
COMMENT ON COLUMN directory.piece_set.location IS
    'Kinds of stores that get the pieces; external: members and clouds; object_store: that of the drive';

-- Finds the sets of a content or part, also the retired ones, for a backup.
CREATE INDEX piece_set_of_pin ON directory.piece_set (pin);

ALTER TABLE directory.piece
    ADD block_hashes bytea NOT NULL DEFAULT '',
    DROP CONSTRAINT piece_size_check,
    ADD CONSTRAINT piece_size_check CHECK (size BETWEEN 1 AND 1048576 * greatest(1, octet_length(block_hashes) / 32));

COMMENT ON COLUMN directory.piece.block_hashes IS
    'In the object store, 32 bytes for each MiB: the SHA-256 of the SHA-256s of its 64 KiB leaves; otherwise empty';
COMMENT ON COLUMN directory.piece.sha256 IS 'SHA-256 of the piece; in the object store, that of block_hashes';
COMMENT ON COLUMN directory.piece.stripe IS
    'Number of the stripe, from 0; a full stripe has data_pieces MiB, or 256 MiB in the object store';

-- As before, but a part counts only once it belongs to a content, as it does in the category "object".
CREATE OR REPLACE FUNCTION directory.detail_of(directory.piece_set)
RETURNS TABLE (payer text, category text, size_bits smallint, bytes bigint, units bigint) LANGUAGE sql STABLE AS $$
    SELECT 'space ' || $1.space,
           concat_ws(' ', CASE WHEN $1.is_fixed THEN 'fixed' ELSE 'moved' END, $1.location, $1.data_pieces,
                     $1.parity_pieces),
           directory.size_bits(size), size, directory.chunks_for(size)
      FROM (SELECT COALESCE($1.plain_size, $1.size)) AS plain (size)
     WHERE $1.state = 'active' AND $1.content IS NOT NULL
$$;

DROP TRIGGER count_detail ON directory.piece_set;
CREATE TRIGGER count_detail
    AFTER INSERT OR DELETE
       OR UPDATE OF space, content, size, plain_size, location, data_pieces, parity_pieces, is_fixed, state
    ON directory.piece_set FOR EACH ROW EXECUTE FUNCTION directory.count_detail();
