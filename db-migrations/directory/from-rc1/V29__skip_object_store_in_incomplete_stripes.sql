-- As before, but without the pieces of a failing object store: they may be many millions, and all share its state.
CREATE OR REPLACE VIEW apidrive_view.incomplete_stripes AS
SELECT *
  FROM (SELECT space.name::text AS space, content, piece_set, stripe, data_pieces::integer AS needed,
               data_pieces + parity_pieces - count(*)::integer AS available,
               CASE WHEN location = 'servers' AND data_pieces = 1
                    THEN least(1 + parity_pieces, (SELECT greatest(1, count(*))::integer FROM directory.store
                                                    WHERE kind = 'server' AND NOT is_draining))
                    ELSE data_pieces + parity_pieces END AS wanted,
               lacking.space AS space_number
          FROM (SELECT space, piece_set, stripe FROM directory.piece WHERE is_damaged
                 UNION ALL
                SELECT piece.space, piece_set, stripe FROM directory.store JOIN directory.piece USING (store)
                 WHERE failing_since IS NOT NULL AND kind <> 'object_store' AND NOT is_damaged) AS lacking
          JOIN directory.piece_set USING (space, piece_set) JOIN directory.space USING (space)
         WHERE state = 'active'
         GROUP BY lacking.space, space.name, content, piece_set, stripe, location, data_pieces, parity_pieces) AS stripes
 WHERE available < wanted;

COMMENT ON VIEW apidrive_view.incomplete_stripes IS
    'One row per stripe with a damaged piece, or one in a failing store other than the object store';
