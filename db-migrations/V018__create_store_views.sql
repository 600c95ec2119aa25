-- The stores and the stripes that lack pieces. The views have rows only in the database of the directory.
CREATE VIEW apidrive_view.stores AS
SELECT store AS id, store.name::text, kind, space.name::text AS space, zone, is_draining, capacity, store.used, pieces,
       bytes, failing_since, error
  FROM apidrive.store LEFT JOIN apidrive.space USING (space),
       LATERAL (SELECT count(*) AS pieces, COALESCE(sum(size), 0) AS bytes
                  FROM apidrive.piece WHERE piece.store = store.store) AS sums;

COMMENT ON VIEW apidrive_view.stores IS 'One row per place for pieces: a server, desktop member, bucket or cloud account';
COMMENT ON COLUMN apidrive_view.stores.id IS 'Id of the store';
COMMENT ON COLUMN apidrive_view.stores.name IS 'Name that its owner chose; for a server, the URL';
COMMENT ON COLUMN apidrive_view.stores.kind IS 'Protocol or provider';
COMMENT ON COLUMN apidrive_view.stores.space IS 'Name of the space that may use the store; null: all spaces';
COMMENT ON COLUMN apidrive_view.stores.zone IS 'Stores with the same zone may fail together; empty: a zone of its own';
COMMENT ON COLUMN apidrive_view.stores.is_draining IS 'Whether the store is being removed';
COMMENT ON COLUMN apidrive_view.stores.capacity IS 'Capacity in bytes, as the store last reported it; null: unknown';
COMMENT ON COLUMN apidrive_view.stores.used IS 'Bytes in use, as the store last reported them; includes data of others';
COMMENT ON COLUMN apidrive_view.stores.pieces IS 'Number of pieces in the store';
COMMENT ON COLUMN apidrive_view.stores.bytes IS 'Bytes of these pieces';
COMMENT ON COLUMN apidrive_view.stores.failing_since IS 'Time of the first failed health check; null: the last passed';
COMMENT ON COLUMN apidrive_view.stores.error IS 'Why the last health check failed';

-- The two parts of the UNION each use an index, so the view reads no healthy piece. Like chunks, copies on servers are
-- complete when a small network has one on each server.
CREATE VIEW apidrive_view.incomplete_stripes AS
SELECT *
  FROM (SELECT space.name::text AS space, content, piece_set, stripe, data_pieces::integer AS needed,
               data_pieces + parity_pieces - count(*)::integer AS available,
               CASE WHEN location = 'servers' AND data_pieces = 1
                    THEN least(1 + parity_pieces, (SELECT greatest(1, count(*))::integer FROM apidrive.store
                                                    WHERE kind = 'server' AND NOT is_draining))
                    ELSE data_pieces + parity_pieces END AS wanted,
               lacking.space AS space_number
          FROM (SELECT space, piece_set, stripe FROM apidrive.piece WHERE is_damaged
                 UNION ALL
                SELECT piece.space, piece_set, stripe FROM apidrive.store JOIN apidrive.piece USING (store)
                 WHERE failing_since IS NOT NULL AND NOT is_damaged) AS lacking
          JOIN apidrive.piece_set USING (space, piece_set) JOIN apidrive.space USING (space)
         WHERE state = 'active'
         GROUP BY lacking.space, space.name, content, piece_set, stripe, location, data_pieces, parity_pieces) AS stripes
 WHERE available < wanted;

COMMENT ON VIEW apidrive_view.incomplete_stripes IS 'One row per stripe with a damaged piece, or one in a failing store';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space IS 'Name of the space';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.content IS 'Content that the stripe belongs to';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.piece_set IS 'Id of the coding of the content, or of one of its parts';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.stripe IS 'Number of the stripe, from 0';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.needed IS 'Pieces that are needed to read the stripe';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.available IS 'Good pieces in stores that work';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.wanted IS 'Pieces that the stripe should have';
COMMENT ON COLUMN apidrive_view.incomplete_stripes.space_number IS 'Number of the space; the fastest filter';
