-- Checks that a node's database is consistent: every chunk has its partition and, unless it is marked as damaged,
-- bytes with the right SHA-256; chunks and pins agree; the slot count is right. Fails with a list of the problems.
-- Reads every byte and writes nothing; a node may be running on the database:
--   psql -X -d "CONNINFO options='-c role=apidrive'" -v ON_ERROR_STOP=1 -f ops/backup/check.sql
-- (The node's role is needed only if ops/spread has moved partitions to other servers.)
-- Tested by ops/test/backup, ops/test/failover and ops/test/spread.
BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
DO $$
DECLARE
    number integer;
    name text;
    -- The partitions for pinned chunks: 0 is chunk_data_0, -1 is chunk_data_0_1, and so on.
    pinned integer[] := 0 || ARRAY(SELECT -substring(tablename FROM '[0-9]+$')::integer FROM pg_tables
                                    WHERE schemaname = 'apidrive' AND tablename ~ '^chunk_data_0_[0-9]+$');
    affected bigint;
    wrong_bytes bigint;
    orphans bigint;
    faults text[] := '{}';
    chunks bigint;
    needed bigint;
    counted bigint;
BEGIN
    SELECT count(*), COALESCE(sum(apidrive.chunk_room(expiry_partition, size)), 0) INTO chunks, needed FROM apidrive.chunk;
    needed := needed + (SELECT COALESCE(sum(apidrive.room(size)), 0) FROM apidrive.piece_data);
    SELECT sum(room) INTO counted FROM apidrive.slot_shard;
    IF needed <> counted THEN
        faults := faults || format('chunks and pieces use %s bytes of the slots, but %s are counted', needed, counted);
    END IF;
    SELECT count(*) INTO affected FROM apidrive.chunk
     WHERE damaged_at IS NULL AND expiry_partition <> ALL (pinned) AND expiry_partition NOT IN (SELECT expiry_partition FROM apidrive.expiry_partition);
    IF affected > 0 THEN
        faults := faults || format('%s chunks refer to a missing expiry partition', affected);
    END IF;
    SELECT count(*) INTO affected FROM apidrive.chunk
     WHERE is_pinned <> EXISTS (SELECT FROM apidrive.pin WHERE pin.chunk = chunk.id);
    IF affected > 0 THEN
        faults := faults || format('%s chunks have a wrong is_pinned flag', affected);
    END IF;
    FOR number IN SELECT unnest(pinned) UNION ALL SELECT expiry_partition FROM apidrive.expiry_partition ORDER BY 1 LOOP
        name := 'chunk_data_' || replace(number::text, '-', '0_');
        EXECUTE format('SELECT count(*) FILTER (WHERE bytes.id IS NULL),
                               count(*) FILTER (WHERE bytes.id IS NOT NULL AND sha256(bytes.data) <> chunk.digest)
                          FROM apidrive.chunk LEFT JOIN apidrive.%I AS bytes USING (id)
                         WHERE chunk.expiry_partition = %s AND chunk.damaged_at IS NULL', name, number)
           INTO affected, wrong_bytes;
        IF affected > 0 OR wrong_bytes > 0 THEN
            faults := faults || format('partition %s: %s chunks have no bytes, %s have wrong bytes', number, affected, wrong_bytes);
        END IF;
        EXECUTE format('SELECT count(*) FROM apidrive.%I AS bytes
                         WHERE NOT EXISTS (SELECT FROM apidrive.chunk WHERE chunk.id = bytes.id)
                           AND NOT EXISTS (SELECT FROM apidrive.deferred_delete WHERE deferred_delete.id = bytes.id)', name) INTO orphans;
        IF orphans > 0 THEN
            RAISE NOTICE 'partition %: % data rows belong to no chunk and are unused', number, orphans;
        END IF;
    END LOOP;
    IF faults <> '{}' THEN
        RAISE EXCEPTION 'inconsistent: %', array_to_string(faults, '; ');
    END IF;
    RAISE NOTICE 'consistent: % chunks; the slot count and all digests match', chunks;
END
$$;
COMMIT;
