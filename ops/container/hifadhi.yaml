# A Hifadhi shard of three nodes, each with its embedded PostgreSQL. Build the image as Containerfile says, then:
#   SHARD_KEY=a-long-random-key docker compose -f hifadhi.yaml up -d
name: hifadhi

x-instance: &instance
  image: apidrive
  sysctls: ["net.ipv4.ip_unprivileged_port_start=80"]   # Podman needs this for port 80; Docker does not
  stop_grace_period: 45s
  restart: unless-stopped
  logging: {driver: json-file, options: {max-size: 100m}}   # by default, Docker keeps the whole log

services:
  kalahari:
    <<: *instance
    environment: ["SHARD_KEY=${SHARD_KEY:?missing}", INSTANCE_NAME=kalahari]
    ports: ["127.0.0.1:8000:80"]
    volumes: ["kalahari:/var/lib/apidrive"]

  namib:
    <<: *instance
    environment: ["SHARD_KEY=${SHARD_KEY:?missing}", INSTANCE_NAME=namib, GOSSIP_INSTANCE=kalahari]
    ports: ["127.0.0.1:8001:80"]
    volumes: ["namib:/var/lib/apidrive"]

  sahara:
    <<: *instance
    environment: ["SHARD_KEY=${SHARD_KEY:?missing}", INSTANCE_NAME=sahara, GOSSIP_INSTANCE=kalahari]
    ports: ["127.0.0.1:8002:80"]
    volumes: ["sahara:/var/lib/apidrive"]

volumes:
  kalahari:
  namib:
  sahara:
