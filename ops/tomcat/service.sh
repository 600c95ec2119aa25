# A part of ops/tomcat/install: starts and stops Debian's Tomcat, also in a container without systemd.
# shellcheck shell=bash disable=SC2154

pid_file=/run/tomcat10.pid

has_systemd() { [ -d /run/systemd/system ]; }

# Without systemd, a process that has ended may remain as a zombie.
is_running() {
  if has_systemd; then systemctl -q is-active tomcat10; return; fi
  [ -s $pid_file ] && grep -qsPz "(?s)State:\t[^Z].*\nUid:\t$(id -u tomcat)\t" "/proc/$(< $pid_file)/status"
}

stop_tomcat() {
  if is_running; then
    echo "Stopping Tomcat"
    rm -f "$state/ready"
    if has_systemd; then systemctl stop tomcat10; else kill "$(< $pid_file)"; fi
    while is_running; do sleep 0.2; done
  fi
}

start_tomcat() {
  if [ -e "$state/ROOT.xml" ]; then start_postgresql; fi
  if has_systemd; then
    echo "Starting Tomcat"
    systemctl daemon-reload
    systemctl start tomcat10
    return
  fi
  echo "Starting Tomcat without systemd. Run this script again after a reboot. To stop it: kill \$(cat $pid_file)"
  local variables
  mapfile -t variables < <(sed -z 's/\\\n//g' /lib/systemd/system/tomcat10.service "${drop_in%/*}"/*.conf \
    | tr '\0' '\n' | sed -n 's/^Environment=//p' | xargs printf '%s\n')
  env -i PATH=/usr/bin:/bin LANG=C.UTF-8 "${variables[@]}" /sbin/start-stop-daemon --start --background \
    --chuid tomcat --make-pidfile --pidfile $pid_file --exec /bin/sh -- \
    -c 'exec sh /usr/libexec/tomcat10/tomcat-start.sh >> /var/log/tomcat10/catalina.out 2>&1'
}

await_node() {
  local answer has_hinted='' deadline=$((SECONDS + start_seconds))
  until answer=$(curl -s --noproxy '*' -m 10 --fail-with-body "http://$host:$port/health/ready"); do
    sleep 1
    if [[ $answer = *'"Directory":"down"'* && -z $has_hinted ]]; then
      echo "Waiting for the directory. If this lasts, read src/site/markdown/start/three-servers.md."
      grep -oP '"(Reason|Advice)":"\K[^"]+' <<< "$answer" || true
      has_hinted=yes
    fi
    if [[ $answer = *'could not start'* ]] || ((SECONDS > deadline)) || ! is_running; then
      echo "${answer:-Tomcat does not answer.}" >&2
      tail -n 5 "/var/log/tomcat10/apidrive.$(date +%F).log" >&2 || true
      fail "the node is not ready. Its log is in /var/log/tomcat10, its settings in $data/apidrive.properties."
    fi
  done
  touch "$state/ready"
}
