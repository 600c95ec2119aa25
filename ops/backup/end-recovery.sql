-- Removes the settings of ops/backup/restore-to. Run it as a superuser once the server accepts writes, and restart.
-- A standby that copied the recovery target would reach it at once, and promote itself. Tested by ops/test/backup.
\set ON_ERROR_STOP on
DO $$ BEGIN ASSERT NOT pg_is_in_recovery(), 'the recovery has not ended yet'; END $$;
ALTER SYSTEM RESET recovery_target_time;
ALTER SYSTEM RESET recovery_target_action;
ALTER SYSTEM RESET restore_command;
ALTER SYSTEM RESET archive_mode;
