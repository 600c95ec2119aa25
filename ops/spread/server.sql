-- Registers a remote PostgreSQL server under a name. Run it as a superuser in the node's database:
--   psql -X -v ON_ERROR_STOP=1 -d "CONNINFO" -v name=db2 -v host=db2.example.org -v port=5432 \
--     -v runner_password="$(cat runner.password)" -f ops/spread/server.sql
-- fetch_size is enough for one read. batch_size lets reWriteBatchedInserts (see README) send rows together. The
-- timeouts detect a lost server before the node gives up (socketTimeout, 90 s). Tested by ops/test/spread.
SET client_min_messages = warning;
CREATE EXTENSION IF NOT EXISTS postgres_fdw;
CREATE SERVER :"name" FOREIGN DATA WRAPPER postgres_fdw OPTIONS (
    host :'host', port :'port', dbname 'apidrive', connect_timeout '3', tcp_user_timeout '15000', keepalives_idle '15',
    fetch_size '64', batch_size '16');
CREATE USER MAPPING FOR apidrive SERVER :"name" OPTIONS (user 'apidrive', password :'runner_password');
