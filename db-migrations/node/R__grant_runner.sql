-- Grants the role of the node the privileges that it needs, and no others. Flyway runs this file again when the name
-- of the role changes.
GRANT USAGE ON SCHEMA apidrive TO "${runner}";
GRANT SELECT ON apidrive.expiry_partition, apidrive.table_part, apidrive.node, apidrive.flyway_schema_history TO
      "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.chunk, apidrive.deferred_delete, apidrive.object TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.chunk_data, apidrive.chunk_data_0, apidrive.piece_data TO "${runner}";
GRANT SELECT, UPDATE ON apidrive.slot_shard TO "${runner}";
GRANT EXECUTE ON FUNCTION apidrive.create_expiry_partition(timestamptz, timestamptz),
      apidrive.drop_expiry_partition(integer), apidrive.create_table_part(text, integer) TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.pin, apidrive.released_pin, apidrive.unreachable_owner TO
      "${runner}";
GRANT SELECT, INSERT, UPDATE ON apidrive.directory_epoch TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.client_usage, apidrive.client_limit TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.lease_owner TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.peer TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.known_directory, apidrive.known_policy TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON apidrive.known_brand TO "${runner}";
GRANT UPDATE (role, called_as, sequence, declared, started_at, last_checked_pin) ON apidrive.node TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.admin_session TO "${runner}";
GRANT EXECUTE ON FUNCTION apidrive.init_node_key(bytea, uuid) TO "${runner}";

GRANT SELECT, INSERT, UPDATE ON apidrive.chunk_sum TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.chunk_change TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.heal, apidrive.block_list TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON apidrive.running_period, apidrive.scrub_cursor, apidrive.replication_status TO
      "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.replication_status_copies, apidrive.replication_status_risk,
      apidrive.replication_status_partitions, apidrive.replication_status_comparison TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.directory_dump, apidrive.directory_dump_part TO "${runner}";

GRANT USAGE ON SCHEMA apidrive_view TO "${runner}";
GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO "${runner}";

-- Expiry partitions and parts that were created for an earlier role. New ones copy the privileges from above.
DO $$
DECLARE
    name text;
BEGIN
    FOR name IN
        SELECT 'chunk_data_' || expiry_partition FROM apidrive.expiry_partition
        UNION ALL SELECT first_table || '_' || part FROM apidrive.table_part WHERE part > 0
    LOOP
        EXECUTE format('GRANT SELECT, INSERT, DELETE ON apidrive.%I TO "${runner}"', name);
    END LOOP;
END
$$;
