ALTER TABLE apidrive.node ADD last_checked_pin uuid NOT NULL DEFAULT '00000000-0000-0000-0000-000000000000';

COMMENT ON COLUMN apidrive.node.last_checked_pin IS
    'An interrupted check of the pins goes on after this one; zeros: no check is unfinished';

-- Each part of the UNION uses an index, so the view reads no chunk of a file.
CREATE OR REPLACE VIEW apidrive_view.expiry_calendar AS
SELECT ((leased_until + (SELECT apidrive.real_time(now()) - now())) AT TIME ZONE 'UTC')::date AS day,
       count(*) AS chunks, sum(size)::bigint AS bytes, sum(apidrive.chunk_room(expiry_partition, size)) AS room
  FROM (SELECT leased_until, size, expiry_partition FROM apidrive.chunk WHERE expiry_partition > 0 AND NOT is_pinned
         UNION ALL
        SELECT leased_until, size, expiry_partition FROM apidrive.chunk WHERE expiry_partition <= 0 AND NOT is_pinned)
       AS leased
 GROUP BY 1;
