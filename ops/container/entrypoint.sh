#!/bin/bash
# Starts the node in the container; with the argument "health", checks whether it is ready.
set -eu

# Kubernetes sets this variable to the address of a service named apidrive.
if [[ ${APIDRIVE_PORT:-} == *://* ]]; then unset APIDRIVE_PORT; fi

# With SHARD_KEY, behave like a Hifadhi container: listen on port 80, and refuse anonymous uploads.
if [ -n "${SHARD_KEY:-}" ]; then
  export APIDRIVE_PORT=${APIDRIVE_PORT:-${HOST_PORT:-80}} APIDRIVE_PUBLIC_ACCESS=${APIDRIVE_PUBLIC_ACCESS:-read}
fi
export APIDRIVE_PORT=${APIDRIVE_PORT:-8080}

if [ "${1:-}" = health ]; then
  exec 3<> "/dev/tcp/127.0.0.1/$APIDRIVE_PORT"  # the image need not have curl
  printf 'GET /health/ready HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
  head -n 1 <&3 | grep -q ' 200 '
else
  # The heap gets half of the container's memory; the rest is for threads, buffers and compiled code.
  exec java -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError -jar /usr/share/apidrive/apidrive.war serve "$@"
fi
