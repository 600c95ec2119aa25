# One drive on three nodes, any one of which may stop. In this folder, after mvn package:
#   docker compose -f three-nodes.yaml up
# The log has a link to the admin page. ops/test/container tries this file.
#
# The nodes need no join token, because they share a volume in which node1 creates the keys.
# Each URL works from both sides: browsers and curl send names below .localhost to this machine, and the containers
# know them as the names of the services. Other programs use localhost with the node's port.
name: apidrive-three

x-settings: &settings
  # An empty node that is first in this list starts a new drive. Before you replace the volume of node1, move it back.
  APIDRIVE_JOIN: http://node1.localhost:8081,http://node2.localhost:8082,http://node3.localhost:8083
  APIDRIVE_NETWORK_KEY_FILE: /var/lib/apidrive-keys/network.key
  APIDRIVE_MASTER_KEY_FILE: /var/lib/apidrive-keys/master.key

x-node: &node
  image: apidrive
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  shm_size: 256m   # for the files of parser processes
  mem_limit: 2g
  stop_grace_period: 45s
  restart: unless-stopped
  logging: {driver: json-file, options: {max-size: 100m}}   # by default, Docker keeps the whole log

# No node waits for the health of another: after a restart, none is healthy alone.
services:
  node1.localhost:
    <<: *node
    build:
      context: ../..
      dockerfile: ops/container/Containerfile
    environment:
      <<: *settings
      APIDRIVE_URL: http://node1.localhost:8081
      APIDRIVE_PORT: "8081"
    ports: ["127.0.0.1:8081:8081"]
    volumes: ["node1:/var/lib/apidrive", "keys:/var/lib/apidrive-keys"]

  node2.localhost:
    <<: *node
    command: [wait-for-keys]
    environment:
      <<: *settings
      APIDRIVE_URL: http://node2.localhost:8082
      APIDRIVE_PORT: "8082"
    ports: ["127.0.0.1:8082:8082"]
    volumes: ["node2:/var/lib/apidrive", "keys:/var/lib/apidrive-keys"]

  node3.localhost:
    <<: *node
    command: [wait-for-keys]
    environment:
      <<: *settings
      APIDRIVE_URL: http://node3.localhost:8083
      APIDRIVE_PORT: "8083"
    ports: ["127.0.0.1:8083:8083"]
    volumes: ["node3:/var/lib/apidrive", "keys:/var/lib/apidrive-keys"]

volumes:
  keys:
  node1:
  node2:
  node3:
