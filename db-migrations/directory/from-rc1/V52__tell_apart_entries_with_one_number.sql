-- An entry in another space can have the same number. So the address of a file gets its space, and a copy gets a mark.
-- Also removes a column that nothing reads, and corrects comments that describe mechanisms which are gone.

DELETE FROM directory.session WHERE kind = 'file';
ALTER TABLE directory.session ADD file_space integer;

COMMENT ON COLUMN directory.session.file_space IS 'Space of that entry; null for other kinds';

ALTER TABLE directory.entry ADD copy_mark bigint;

COMMENT ON COLUMN directory.entry.copy_mark IS
    'Tells a copy apart from the entry with its number in another space, for sync apps; null: never needed';

DROP FUNCTION directory.describe_entry;

CREATE FUNCTION directory.describe_entry(of_space integer, of_entry bigint)
RETURNS TABLE (created_at timestamptz, stored_at timestamptz, copy_mark bigint, properties text, total_bytes bigint,
               total_files bigint, total_tag bigint, total_changed_at timestamptz, is_behind boolean)
LANGUAGE plpgsql STABLE STRICT ROWS 1
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
    SELECT created_at, stored_at, copy_mark,
           COALESCE((SELECT properties::text FROM directory.dead_properties
                      WHERE space = of_space AND entry = of_entry), '{}'),
           total.*, version IS NULL AND directory.has_waiting_rows(of_space)
      FROM directory.entry
      LEFT JOIN LATERAL (SELECT bytes, files, tag, changed_at FROM directory.total
                          WHERE version IS NULL AND space = of_space AND entry = of_entry LIMIT 1) AS total ON true
     WHERE space = of_space AND entry = of_entry;
END
$$;

COMMENT ON FUNCTION directory.describe_entry(integer, bigint) IS
    'Returns the times and WebDAV properties of an entry; for a folder also its total, and whether that is behind';

ALTER TABLE directory.dtfc_switch DROP disabled_at;

COMMENT ON COLUMN directory.trash.owner IS
    'Who put it there in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON COLUMN directory.dead_properties.owner IS
    'Who last set them in a public space: account ID, address CIDR, or operator; null: a private space';
COMMENT ON VIEW directory.grant_in_force IS
    'What policies and ACLs allow, unless a public access block or the administrators prevent it';
