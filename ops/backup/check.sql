-- Checks that a node's database is whole: every chunk has its partition and, unless it is known to be damaged, its bytes with
-- the right SHA-256; chunks and pins agree; and the count of slots is right. Fails with a list of what is wrong.
-- Reads every byte and writes nothing; a node may be running on the database:
--   psql -X -d "CONNINFO options='-c role=apidrive'" -v ON_ERROR_STOP=1 -f ops/backup/check.sql
-- (The role that the node runs as is needed only where ops/spread laid partitions out on other servers.)
-- Tried by ops/backup/try, ops/failover/try and ops/spread/try.
BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
DO $$
DECLARE
    number integer;
    lacking bigint;
    false_bytes bigint;
    astray bigint;
    faults text[] := '{}';
    chunks bigint;
    counted bigint;
BEGIN
    SELECT count(*) INTO chunks FROM apidrive.chunk;
    SELECT sum(used) INTO counted FROM apidrive.slot_shard;
    IF chunks <> counted THEN
        faults := faults || format('%s chunks, but %s slots are counted', chunks, counted);
    END IF;
    SELECT count(*) INTO lacking FROM apidrive.chunk
     WHERE damaged_at IS NULL AND expiry_partition <> 0 AND expiry_partition NOT IN (SELECT expiry_partition FROM apidrive.expiry_partition);
    IF lacking > 0 THEN
        faults := faults || format('%s chunks name an expiry_partition that is not there', lacking);
    END IF;
    SELECT count(*) INTO lacking FROM apidrive.chunk
     WHERE is_pinned <> EXISTS (SELECT FROM apidrive.pin WHERE pin.chunk = chunk.id);
    IF lacking > 0 THEN
        faults := faults || format('%s chunks are not marked as their pins say', lacking);
    END IF;
    -- The partition 0 has the bytes of pinned chunks.
    FOR number IN SELECT 0 UNION ALL SELECT expiry_partition FROM apidrive.expiry_partition ORDER BY 1 LOOP
        EXECUTE format('SELECT count(*) FILTER (WHERE bytes.id IS NULL),
                               count(*) FILTER (WHERE bytes.id IS NOT NULL AND sha256(bytes.data) <> chunk.digest)
                          FROM apidrive.chunk LEFT JOIN apidrive.chunk_data_%s AS bytes USING (id)
                         WHERE chunk.expiry_partition = %s AND chunk.damaged_at IS NULL', number, number)
           INTO lacking, false_bytes;
        IF lacking > 0 OR false_bytes > 0 THEN
            faults := faults || format('expiry_partition %s: %s chunks lack their bytes, %s have others', number, lacking, false_bytes);
        END IF;
        EXECUTE format('SELECT count(*) FROM apidrive.chunk_data_%s AS bytes
                         WHERE NOT EXISTS (SELECT FROM apidrive.chunk WHERE chunk.id = bytes.id)
                           AND NOT EXISTS (SELECT FROM apidrive.deferred_delete WHERE deferred_delete.id = bytes.id)', number) INTO astray;
        IF astray > 0 THEN
            RAISE NOTICE 'expiry_partition %: % bytes rows belong to no chunk; they are of no use', number, astray;
        END IF;
    END LOOP;
    IF faults <> '{}' THEN
        RAISE EXCEPTION 'not whole: %', array_to_string(faults, '; ');
    END IF;
    RAISE NOTICE 'whole: % chunks, as many slots counted, all bytes as their digests say', chunks;
END
$$;
COMMIT;
