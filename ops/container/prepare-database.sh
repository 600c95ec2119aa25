#!/bin/sh
# The postgres image runs this once, on an empty database. It applies the settings of ops/postgresql, and creates the
# node's roles with the passwords from compose. Tested by ops/test/container.
set -eu
echo "include_dir = '/etc/postgresql/conf.d'" >> "$PGDATA/postgresql.conf"
OWNER_PASSWORD=$(cat /run/secrets/owner) RUNNER_PASSWORD=$(cat /run/secrets/runner) \
  psql -U "${POSTGRES_USER:-postgres}" -f /roles.sql
