#!/bin/bash
# Starts the node in the container; with the argument "health", checks whether it is ready.
# With "wait-for-keys", starts it once another container has created the key files.
set -eu

# Kubernetes sets this variable to the address of a service named apidrive.
if [[ ${APIDRIVE_PORT:-} == *://* ]]; then unset APIDRIVE_PORT; fi

# With SHARD_KEY, behave like a Hifadhi container: listen on port 80, and refuse anonymous uploads.
if [ -n "${SHARD_KEY:-}" ]; then
  export APIDRIVE_PORT=${APIDRIVE_PORT:-${HOST_PORT:-80}} APIDRIVE_PUBLIC_ACCESS=${APIDRIVE_PUBLIC_ACCESS:-read}
fi
export APIDRIVE_PORT=${APIDRIVE_PORT:-8080}

if [ "${1:-}" = wait-for-keys ]; then
  shift
  trap exit TERM
  until [ -s "$APIDRIVE_NETWORK_KEY_FILE" ] && [ -s "$APIDRIVE_MASTER_KEY_FILE" ]; do sleep 1; done
fi

if [ "${1:-}" = health ]; then
  request() { printf 'GET /health/ready HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n'; }
  exec 3<> "/dev/tcp/127.0.0.1/$APIDRIVE_PORT"  # the image need not have curl
  (request >&3) || true  # an HTTPS port may answer and close after the first line
  status=$(head -n 1 <&3)
  if [[ $status == *' 400 '* ]]; then  # the port uses HTTPS
    status=$(request | openssl s_client -quiet -connect "127.0.0.1:$APIDRIVE_PORT" 2> /dev/null | head -n 1)
  fi
  [[ $status == *' 200 '* ]]
else
  # The heap may grow to half of the container's memory; the rest is for threads, buffers and compiled code.
  exec java -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -jar /usr/share/apidrive/apidrive.war serve "$@"
fi
