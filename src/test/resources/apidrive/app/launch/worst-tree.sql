-- The worst legal tree, for WorstTreeIT. A control character takes six bytes in JSON. The spaces ada, public, sos and
-- hifadhi each have one file, whose content all new files share.

CREATE FUNCTION pg_temp.item(number integer, bytes integer, filler text DEFAULT chr(1)) RETURNS text
    RETURN rpad('item' || to_char(number, 'FM0000'), bytes, filler);

CREATE FUNCTION pg_temp.top(space_name text, top_key text DEFAULT '/') RETURNS directory.entry LANGUAGE sql AS $$
    SELECT entry.* FROM directory.space JOIN directory.entry USING (space)
     WHERE name = space_name AND parent IS NULL AND key = top_key $$;

CREATE FUNCTION pg_temp.folder(above directory.entry, name text) RETURNS directory.entry LANGUAGE sql AS $$
    INSERT INTO directory.entry (space, parent, key, stored_at) VALUES (above.space, above.entry, name || '/', now())
    RETURNING * $$;

-- Adds a file with the largest metadata, headers, attributes and dead properties.
CREATE FUNCTION pg_temp.file(folder directory.entry, name text) RETURNS directory.entry LANGUAGE sql AS $$
    WITH file AS (
        INSERT INTO directory.entry (space, parent, key, version, stored_at, attributes)
        VALUES (folder.space, folder.entry, name, 1, now(), ('{"a":[' || repeat('{},', 670) || '{}]}')::json)
        RETURNING *),
    version AS (
        INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, stored_at)
        SELECT space, entry, 1, content, rpad('a/', 255, 'a'),
               (SELECT jsonb_object_agg(header, repeat('"', 2048))
                  FROM unnest('{Cache-Control,Content-Disposition,Content-Language,Expires}'::text[]) AS header),
               jsonb_build_object('a', repeat(chr(1), 4095)), now()
          FROM file JOIN directory.content USING (space)),
    properties AS (
        INSERT INTO directory.dead_properties (space, entry, properties)
        SELECT space, entry, jsonb_build_object('{a:}a', '<a xmlns="a:">' || repeat('a', 16300) || '</a>') FROM file)
    SELECT * FROM file $$;

DO $$
DECLARE
    ada directory.entry := pg_temp.top('ada');
    bucket directory.entry := pg_temp.folder(ada, 'bkt');
    private_folder directory.entry := bucket;
    private_path text := 'bkt/' || repeat(repeat(chr(1), 1023) || '/', 3);
    public_folder directory.entry := pg_temp.folder(pg_temp.top('public'), 'bkt');
    comb directory.entry := pg_temp.folder(ada, 'comb');
    many_versions directory.entry := pg_temp.file(ada, 'versions' || repeat('"', 1000));
    instance directory.entry := (SELECT entry.*::directory.entry FROM directory.entry WHERE key = 'K/');
    bob text := (SELECT 'account ' || account FROM directory.account WHERE name = 'bob');
    file directory.entry;
BEGIN
    FOR level IN 1..3 LOOP
        private_folder := pg_temp.folder(private_folder, repeat(chr(1), 1023));
        public_folder := pg_temp.folder(public_folder, repeat('&', 1023));
    END LOOP;
    FOR n IN 1..:items LOOP
        INSERT INTO directory.tag (space, tag) VALUES (ada.space, pg_temp.item(n, 8));

        -- Paths of exactly 4,096 bytes
        PERFORM pg_temp.file(public_folder, pg_temp.item(n, 1020));
        file := pg_temp.file(private_folder, pg_temp.item(n, 1020));
        INSERT INTO directory.entry_tag (space, entry, tag) VALUES (ada.space, file.entry, pg_temp.item(1, 8));
        INSERT INTO directory.right
               (space, entry, subject, is_recursive, may_see, may_read, may_add, may_change, may_delete)
        VALUES (ada.space, file.entry, bob, true, true, true, false, false, false);
        INSERT INTO directory.share (space, entry, subject, id, created_at)
        VALUES (ada.space, file.entry, bob, gen_random_uuid(), now());
        INSERT INTO directory.change (space, at, logged_at, actor, client, action, entry, path, folders, old_path)
        VALUES (ada.space, now(), now(), 'ada', '::/64', 'move', file.entry, private_path || file.key,
                ARRAY[ada.entry], private_path || file.key);
        file := pg_temp.folder(pg_temp.top('ada', 'trash/'), n::text);
        INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at)
        VALUES (ada.space, file.entry, repeat(repeat(chr(1), 1023) || '/', 3) || pg_temp.item(n, 1024) || '/', now(),
                now() + interval '30 days');

        -- 100 levels. The way down sorts first, so a walk has entries left on each level.
        PERFORM pg_temp.folder(comb, pg_temp.item(n, 1024));
        IF n % 6 = 0 AND n <= 6 * 98 THEN
            comb := pg_temp.folder(comb, 'a');
        END IF;

        INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, stored_at)
        SELECT space, entry, n + 1, content, 'a/' || pg_temp.item(n, 250, 'a'), headers, metadata, now()
          FROM directory.version WHERE (space, entry, version) = (ada.space, many_versions.entry, 1);
        PERFORM pg_temp.folder(ada, pg_temp.item(n, 255, 'a'));
        INSERT INTO directory.deleted_key (space, bucket, key, number, marker, deleted_at)
        VALUES (ada.space, bucket.entry, pg_temp.item(n, 1024), 1, gen_random_uuid(), now());
        INSERT INTO directory.multipart_upload (space, upload, bucket, key, media_type, headers, metadata, tags,
                                                is_full_checksum, created_at, ends_at)
        VALUES (ada.space, gen_random_uuid(), 'bkt', pg_temp.item(n, 1024), 'a/a', '{}', '{}', '{}', false, now(),
                now() + interval '1 day');
        PERFORM pg_temp.file(pg_temp.top('sos'), pg_temp.item(n, 1024, 'a'));
        PERFORM pg_temp.file(instance, pg_temp.item(n, 255, '<'));
        INSERT INTO directory.account (name, display_name, is_group, is_administrator)
        VALUES (pg_temp.item(n, 64, 'a'), repeat('"', 64), false, false);
    END LOOP;
    UPDATE directory.entry SET version = :items + 1 WHERE (space, entry) = (ada.space, many_versions.entry);
END $$;

ANALYZE directory.entry, directory.version, directory.share, directory.right;
