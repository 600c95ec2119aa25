# A node and a separate PostgreSQL. In this folder, after mvn package: docker compose -f postgresql.yaml up
# ops/test/container tries this file. Create the three passwords first:
#   mkdir -m 700 secrets; for name in postgres owner runner; do (umask 077; head -c 18 /dev/urandom | base64 > secrets/$name); done
#   chmod 644 secrets/*      the folder keeps others out, and the containers' users can read them
name: apidrive-postgresql

services:
  postgresql:
    image: docker.io/library/postgres:15
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres
      POSTGRES_INITDB_ARGS: --data-checksums --auth-host=scram-sha-256
    secrets: [postgres, owner, runner]
    volumes:
      - database:/var/lib/postgresql/data
      - ../postgresql/apidrive.conf:/etc/postgresql/conf.d/apidrive.conf:ro
      - ../postgresql/roles.sql:/roles.sql:ro
      - ./prepare-database.sh:/docker-entrypoint-initdb.d/prepare-database.sh:ro
    shm_size: 256m
    healthcheck:
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres", "-d", "apidrive"]
      interval: 5s
      timeout: 5s
      retries: 24
    stop_grace_period: 60s
    restart: unless-stopped
    logging: {driver: json-file, options: {max-size: 100m}}   # by default, Docker keeps the whole log

  node:
    image: apidrive
    build:
      context: ../..
      dockerfile: ops/container/Containerfile
    depends_on:
      postgresql: {condition: service_healthy}
    environment:
      APIDRIVE_URL: http://localhost:8080
      APIDRIVE_JDBC_URL: jdbc:postgresql://postgresql:5432/apidrive
      APIDRIVE_JDBC_PASSWORD_FILE: /run/secrets/runner
      APIDRIVE_JDBC_OWNER: apidrive_owner
      APIDRIVE_JDBC_OWNER_PASSWORD_FILE: /run/secrets/owner
    secrets: [owner, runner]
    ports: ["127.0.0.1:8080:8080"]   # this machine only; put ops/nginx in front
    volumes:
      - node:/var/lib/apidrive   # the keys: the database cannot be used without them
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    shm_size: 256m   # for the files of parser processes
    mem_limit: 3g
    pids_limit: 8192   # each running request has a thread
    stop_grace_period: 45s
    restart: unless-stopped
    logging: {driver: json-file, options: {max-size: 100m}}   # by default, Docker keeps the whole log

volumes:
  database:
  node:

secrets:
  postgres: {file: ./secrets/postgres}
  owner: {file: ./secrets/owner}
  runner: {file: ./secrets/runner}
