-- Grants the role of the nodes the privileges that it needs, and no others. Flyway runs this file again when the name
-- of the role changes.
GRANT USAGE ON SCHEMA directory TO "${runner}";
GRANT SELECT ON directory.flyway_schema_history TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON directory.identity, directory.data_fingerprint, directory.guarded_clock TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.heartbeat TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.join_token TO "${runner}";
GRANT SELECT, UPDATE ON directory.policy, directory.brand TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.policy_setting TO "${runner}";
GRANT SELECT, INSERT ON directory.saved_master_key TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON directory.full_node TO "${runner}";
GRANT SELECT, UPDATE, DELETE ON directory.backup_restore TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.backup_plan, directory.backup_status, directory.file_restore TO
      "${runner}";
GRANT SELECT, UPDATE ON directory.job_lock TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.dump_status, directory.revived_pin TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.account, directory.membership, directory.application,
      directory.credential, directory.session, directory.sign_in_failure, directory.account_key TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.provider, directory.provider_link, directory.provider_group TO
      "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.ldap_run TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.second_factor, directory.mail_status TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.mail_server TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.device_wipe, directory.former_name TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.imported_account, directory.imported_secret TO "${runner}";
GRANT SELECT, INSERT ON directory.audit TO "${runner}";
GRANT EXECUTE ON FUNCTION directory.delete_old_audit_rows(), directory.rebuild_word_index(),
      directory.rebuild_name_index(), directory.drop_unfinished_indexes() TO "${runner}";

-- For REINDEX CONCURRENTLY, which no function can run.
DO $$
BEGIN
    IF current_setting('server_version_num')::integer >= 170000 THEN
        EXECUTE 'GRANT MAINTAIN ON ALL TABLES IN SCHEMA directory TO "${runner}"';
    END IF;
END
$$;

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.space, directory.space_key, directory.entry, directory.version,
      directory.content, directory.right, directory.share, directory.trash, directory.tag, directory.entry_tag TO
      "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.change, directory.deleted_key, directory.moved_entry TO "${runner}";
GRANT UPDATE (position, files) ON directory.change TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.file_read TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON directory.imported_entry TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.changed_entry, directory.total TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.place, directory.mount TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.former_mount_path, directory.listed_mount TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.search_name, directory.text_space, directory.text_queue,
      directory.text_file TO "${runner}";
GRANT SELECT ON directory.placement, directory.searchable_space TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.rewind, directory.rewind_step TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.bucket_name, directory.open_bucket, directory.bucket_grant,
      directory.object_acl, directory.access_control TO "${runner}";
GRANT SELECT ON directory.grant_in_force, directory.right_in_force TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.accepted_bucket TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.webhook TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.lifecycle TO "${runner}";
GRANT SELECT, INSERT ON directory.lifecycle_rule TO "${runner}";
GRANT USAGE, UPDATE ON SEQUENCE directory.entry_entry_seq TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.pending_release, directory.unknown_pin, directory.deletion_pause,
      directory.released_pin, directory.running_time TO "${runner}";
GRANT SELECT, INSERT, UPDATE ON directory.block TO "${runner}";
GRANT EXECUTE ON FUNCTION directory.claim_pin(uuid) TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.object_pin, directory.upload TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.ledger, directory.ledger_difference, directory.leased_chunks TO
      "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.ledger_detail, directory.space_history TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.changed_space TO "${runner}";

GRANT SELECT, INSERT, DELETE ON directory.dtfc_switch TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.dtfc_tombstone, directory.dtfc_name, directory.hifadhi_instance TO
      "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.multipart_upload, directory.part, directory.lock,
      directory.dead_properties, directory.bucket_setting TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.notification TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.alert, directory.alert_file, directory.alert_reader TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.alert_queue TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.favourite, directory.thumbnail TO "${runner}";
GRANT SELECT, INSERT, DELETE ON directory.imported_item TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.store, directory.storage_policy, directory.piece_set,
      directory.piece, directory.piece_deletion TO "${runner}";

GRANT SELECT, INSERT, UPDATE, DELETE ON directory.origin, directory.link_stop TO "${runner}";
GRANT SELECT, INSERT, UPDATE, DELETE ON directory.copy_report, directory.weak_pin TO "${runner}";
GRANT USAGE ON SCHEMA apidrive_view TO "${runner}";
GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO "${runner}";
