-- Grants the role of the node the privileges that it needs, and no others. Flyway runs this file again when the name
-- of the role changes.
GRANT USAGE ON SCHEMA apidrive TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.chunk, apidrive.client_usage TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.chunk_data, apidrive.chunk_data_0, apidrive.piece_data TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.heal, apidrive.block_list TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.deferred_delete, apidrive.unreachable_owner, apidrive.unknown_pin
    TO "${runner}";
GRANT SELECT, UPDATE ON apidrive.slot_shard TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.pin, apidrive.released_pin, apidrive.pending_release TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.account, apidrive.membership, apidrive.credential, apidrive.session,
      apidrive.sign_in_failure, apidrive.application TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.client_limit TO "${runner}";
GRANT SELECT, INSERT ON apidrive.audit TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.dtfc_switch TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.dtfc_tombstone, apidrive.dtfc_name TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.hifadhi_instance TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON apidrive.running_period, apidrive.scrub_cursor TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON apidrive.replication_status TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.replication_status_copies, apidrive.replication_status_risk,
      apidrive.replication_status_partitions, apidrive.replication_status_comparison TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.object, apidrive.object_pin, apidrive.upload TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.space, apidrive.share TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.tag, apidrive.entry_tag TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.entry, apidrive.version, apidrive.content, apidrive.right,
      apidrive.trash TO "${runner}";
GRANT SELECT, INSERT, DELETE ON apidrive.change, apidrive.directory_dump, apidrive.deleted_key TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.lock, apidrive.dead_properties TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.multipart_upload, apidrive.part TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.store, apidrive.storage_policy, apidrive.piece_set, apidrive.piece,
      apidrive.piece_deletion TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.account_key, apidrive.space_key TO "${runner}";
GRANT USAGE ON SEQUENCE apidrive.entry_entry_seq TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON apidrive.peer TO "${runner}";
GRANT UPDATE (sequence, declared, started_at, directory) ON apidrive.node TO "${runner}";
GRANT EXECUTE ON FUNCTION apidrive.init_node_key(bytea, uuid) TO "${runner}";
GRANT USAGE ON SCHEMA apidrive_view TO "${runner}";
GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO "${runner}";
GRANT SELECT ON apidrive.expiry_partition, apidrive.node, apidrive.flyway_schema_history TO "${runner}";
GRANT EXECUTE ON FUNCTION apidrive.create_expiry_partition(timestamptz, timestamptz),
      apidrive.drop_expiry_partition(integer) TO "${runner}";

-- Expiry partitions that were created for an earlier role. New ones get the privileges of chunk_data.
DO $$
DECLARE
    number integer;
BEGIN
    FOR number IN SELECT expiry_partition FROM apidrive.expiry_partition LOOP
        EXECUTE format('GRANT SELECT, INSERT, DELETE ON apidrive.chunk_data_%s TO "${runner}"', number);
    END LOOP;
END
$$;
