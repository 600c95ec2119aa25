# Patroni 3.0 or newer on each of three PostgreSQL servers that keep the directory of API Drive. The steps are in
# operate/patroni.md of the documentation. Tested by ops/test/patroni, with Debian 12's Patroni 3.0.2.
#
# Copy to /etc/patroni/config.yml, and let only the user postgres read it. Replace THIS_NAME with db1, db2 or db3,
# example.org with your domain, 10.0.0.0/24 with the network of your servers, and the four words that end in _SECRET
# with random passwords, the same on all three servers.
scope: apidrive
name: THIS_NAME

# The three Patronis elect the leader among themselves, so no etcd is needed. Two of them must be running. Patroni's
# makers call this section deprecated; if you have an etcd, use the section etcd3 instead.
raft:
  self_addr: THIS_NAME.example.org:2222
  partner_addrs: [db1.example.org:2222, db2.example.org:2222, db3.example.org:2222]
  data_dir: /var/lib/postgresql/raft
  password: RAFT_SECRET  # encrypts the messages; without it, any client of this port can run code as postgres

# Before a failover, the Patronis ask each other here how much of the write-ahead log they have.
restapi:
  listen: THIS_NAME.example.org:8008
  connect_address: THIS_NAME.example.org:8008
  certfile: /etc/patroni/server.crt
  keyfile: /etc/patroni/server.key
  authentication: {username: patroni, password: API_SECRET}  # for requests that change something
ctl:
  cacert: /etc/patroni/ca.crt

# Read once, when the cluster is created. Later, change these values with `patronictl edit-config`.
bootstrap:
  dcs:
    # A commit waits until one standby has it on disk, and only that standby can become the primary.
    synchronous_mode: true
    # Without a standby, commits wait. Otherwise the primary would confirm them alone.
    synchronous_mode_strict: true
    # A failover begins when the leader has been silent for ttl seconds; 20 is the least that Patroni supports.
    # loop_wait + 2 * retry_timeout must not exceed it. Commits pause for up to loop_wait when the standby dies.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    postgresql:
      use_pg_rewind: true  # a former primary returns as a standby without a full copy
      parameters:
        max_connections: 100  # each node needs APIDRIVE_DIRECTORY_POOL (8) + 3
        max_slot_wal_keep_size: 4GB  # an absent standby must not fill the disk of the primary
  initdb: [data-checksums, encoding: UTF8, locale: C.UTF-8]

postgresql:
  listen: THIS_NAME.example.org:5432
  connect_address: THIS_NAME.example.org:5432
  data_dir: /var/lib/postgresql/15/directory
  bin_dir: /usr/lib/postgresql/15/bin
  pgpass: /var/lib/postgresql/patroni.pgpass
  # Patroni reaches its own server through the socket, and the others with TLS.
  use_unix_socket: true
  use_unix_socket_repl: true
  # A former primary that cannot be rewound is copied again.
  remove_data_directory_on_rewind_failure: true
  remove_data_directory_on_diverged_timelines: true
  authentication:
    superuser: {username: postgres, password: SUPERUSER_SECRET, sslmode: verify-full, sslrootcert: /etc/patroni/ca.crt}
    replication: {username: standby, password: STANDBY_SECRET, sslmode: verify-full, sslrootcert: /etc/patroni/ca.crt}
  parameters:
    unix_socket_directories: /var/run/postgresql
    ssl: 'on'
    ssl_cert_file: /etc/patroni/server.crt
    ssl_key_file: /etc/patroni/server.key
  pg_hba:
    - local all postgres peer
    - local replication standby scram-sha-256
    - hostssl all all 10.0.0.0/24 scram-sha-256
    - hostssl replication standby 10.0.0.0/24 scram-sha-256
