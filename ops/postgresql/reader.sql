-- Creates a role that can only read the views of schema apidrive_view (src/site/markdown/reference/sql-views.md).
-- Run it as a superuser in the node's database, after a node has started once. It is safe to run again:
--   psql -d apidrive -v reader=reporting -v owner=apidrive_owner -f ops/postgresql/reader.sql
-- The role has no password yet: set one (ALTER ROLE reporting PASSWORD ...), or use another method in pg_hba.conf.
-- Tested by ops/test/postgresql.
SELECT format('CREATE ROLE %I LOGIN', :'reader') WHERE to_regrole(quote_ident(:'reader')) IS NULL \gexec
GRANT CONNECT ON DATABASE :"DBNAME" TO :"reader";
GRANT USAGE ON SCHEMA apidrive_view TO :"reader";
GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO :"reader";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA apidrive_view GRANT SELECT ON TABLES TO :"reader";
