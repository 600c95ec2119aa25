-- Creates the directory's database and its two roles. Run it once, as a superuser of the primary:
--   OWNER_PASSWORD=... RUNNER_PASSWORD=... psql -f ops/patroni/directory.sql
-- It needs ../postgresql/roles.sql, and nothing of Patroni: use it for any server that has only the directory.
-- Tested by ops/test/patroni and ops/test/pgbouncer.
\set database directory
\set owner directory_owner
\set runner directory
\ir ../postgresql/roles.sql

-- A node that is frozen in a transaction must not keep its locks. Nodes set this for their sessions too, but behind
-- PgBouncer in transaction mode only the role's settings reach every connection.
ALTER ROLE :"runner" IN DATABASE :"database" SET idle_in_transaction_session_timeout = '10s';
-- Lets the admin page count the standbys. The role can then also read the statements of other sessions.
GRANT pg_read_all_stats TO :"runner";
