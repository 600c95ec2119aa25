# One node with its embedded PostgreSQL. In this folder, after mvn package:
#   docker compose up
# The log has a link to the admin page. Tested by ops/test/container.
name: apidrive

services:
  node:
    image: apidrive
    pull_policy: never
    build:
      context: ../..
      dockerfile: ops/container/Containerfile
    environment:
      APIDRIVE_URL: http://localhost:8080
      # For HTTPS, enable the three lines with /tls, set the URL to https://YOUR-NAME, and publish "443:8080".
      # APIDRIVE_TLS_CERTIFICATE_FILE: /tls/fullchain.pem
      # APIDRIVE_TLS_KEY_FILE: /tls/privkey.pem
    ports: ["127.0.0.1:8080:8080"]   # this machine only
    volumes:
      - node:/var/lib/apidrive   # all files and the keys
      # - ./tls:/tls:ro   # a folder, so that renewed files arrive; user 10001 must be able to read them
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    shm_size: 256m   # for the files of parser processes
    mem_limit: 3g
    stop_grace_period: 45s
    restart: unless-stopped
    logging: {driver: json-file, options: {max-size: 100m}}   # by default, Docker keeps the whole log

volumes:
  node:
