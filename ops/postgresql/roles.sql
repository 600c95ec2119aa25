-- Creates the database and the two roles of a node, on PostgreSQL 13 or newer. Run it as a superuser, for example:
--   OWNER_PASSWORD=... RUNNER_PASSWORD=... psql -f ops/postgresql/roles.sql
-- The passwords come from the environment, so that they appear neither in the process list nor in the server's log.
-- Run it again to change them.
--
-- For another node on the same server, choose other names:
--   psql -v database=photos -v owner=photos_owner -v runner=photos -f ops/postgresql/roles.sql
--
-- owner   owns the tables and migrates them when a newer WAR starts (APIDRIVE_JDBC_OWNER)
-- runner  reads and writes rows, and runs DDL only through a few functions; the node runs as this role (APIDRIVE_JDBC_USER)
--
-- Other databases of the server let every role connect unless a DBA revokes that: REVOKE CONNECT ON DATABASE ... FROM PUBLIC.
-- Tested by ops/test/postgresql, ops/test/tomcat and ops/test/jetty.
\set ON_ERROR_STOP on
\if :{?database} \else \set database apidrive \endif
\if :{?owner} \else \set owner apidrive_owner \endif
\if :{?runner} \else \set runner apidrive \endif
\set owner_password `printenv OWNER_PASSWORD`
\set runner_password `printenv RUNNER_PASSWORD`
SELECT :'owner_password' <> '' AND :'runner_password' <> '' AS has_passwords \gset
\if :has_passwords
\else
  \warn 'OWNER_PASSWORD and RUNNER_PASSWORD must be set in the environment'
  DO $$ BEGIN RAISE EXCEPTION 'no password'; END $$;
\endif

-- No statement with a password is logged or counted from here on.
SET log_statement = 'none';
SET log_min_duration_statement = -1;
SET log_min_error_statement = 'panic';
SET pg_stat_statements.track_utility = off;
SET password_encryption = 'scram-sha-256';  -- the default of PostgreSQL 13 is md5

SELECT format('CREATE ROLE %I LOGIN', role) FROM (VALUES (:'owner'), (:'runner')) AS wanted (role)
 WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = role) \gexec
ALTER ROLE :"owner" PASSWORD :'owner_password';
ALTER ROLE :"runner" PASSWORD :'runner_password';
SELECT format('CREATE DATABASE %I OWNER %I ENCODING ''UTF8'' TEMPLATE template0', :'database', :'owner')
 WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') \gexec
REVOKE ALL ON DATABASE :"database" FROM PUBLIC;
GRANT CONNECT ON DATABASE :"database" TO :"runner";

-- These settings apply only to the node's roles and database, not to other users of the server.
ALTER ROLE :"owner" IN DATABASE :"database" SET lock_timeout = '60s';             -- a waiting migration blocks other sessions
ALTER ROLE :"runner" IN DATABASE :"database" SET statement_timeout = '60s';       -- by then the client has already received a 503
-- A backup sorts up to 200 bytes for each file, so raise the next limit for a drive of over 50 million files.
ALTER ROLE :"runner" IN DATABASE :"database" SET temp_file_limit = '10GB';        -- no single request can fill the disk
ALTER ROLE :"runner" IN DATABASE :"database" SET jit = off;                       -- no statement runs long enough to benefit from JIT
ALTER ROLE :"runner" IN DATABASE :"database" SET random_page_cost = 1.1;          -- for SSDs; on spinning disks: 4
ALTER ROLE :"runner" IN DATABASE :"database" SET idle_in_transaction_session_timeout = '5min';  -- transactions take seconds
ALTER ROLE :"runner" IN DATABASE :"database" SET log_parameter_max_length = 0;    -- parameters are bytes and ids of chunks
ALTER ROLE :"runner" IN DATABASE :"database" SET log_parameter_max_length_on_error = 0;
ALTER ROLE :"runner" IN DATABASE :"database" SET client_min_messages = warning;   -- only a warning reveals that no standby has a commit

-- Before PostgreSQL 15, every role could create tables in the schema public.
\connect :"database"
REVOKE CREATE ON SCHEMA public FROM PUBLIC;
GRANT CREATE ON SCHEMA public TO :"owner";
