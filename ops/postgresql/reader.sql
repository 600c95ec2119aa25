-- Creates a role that can only read the views of schema apidrive_view (src/site/markdown/reference/sql-views.md).
-- Run it as a superuser in the directory's database, after a node has started once. It is safe to run again:
--   psql -d apidrive -f ops/postgresql/reader.sql
-- For other names, add: -v reader=reporting -v owner=photos_owner
-- The role has no password yet: set one (\password apidrive_reader), or use another method in pg_hba.conf.
-- Tested by ops/test/postgresql.
\set ON_ERROR_STOP on
\if :{?reader} \else \set reader apidrive_reader \endif
\if :{?owner} \else \set owner apidrive_owner \endif
SELECT format('CREATE ROLE %I LOGIN', :'reader') WHERE to_regrole(quote_ident(:'reader')) IS NULL \gexec
GRANT CONNECT ON DATABASE :"DBNAME" TO :"reader";
GRANT USAGE ON SCHEMA apidrive_view TO :"reader";
GRANT SELECT ON ALL TABLES IN SCHEMA apidrive_view TO :"reader";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA apidrive_view GRANT SELECT ON TABLES TO :"reader";
ALTER ROLE :"reader" IN DATABASE :"DBNAME" SET default_transaction_read_only = on;
ALTER ROLE :"reader" IN DATABASE :"DBNAME" SET idle_in_transaction_session_timeout = '1min';  -- it would hold up a migration
