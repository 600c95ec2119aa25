# What the scripts ops/*/install have in common. They run in the top folder, and prepare their files in the folder $new.
# shellcheck shell=bash disable=SC2034,SC2154

war=/usr/share/apidrive/apidrive.war
start_seconds=300  # a migration can take minutes

fail() { echo "$0: $*" >&2; exit 1; }

# Prints the script's first comment for --help. Otherwise changes to the top folder, and creates $new.
begin() {  # ARGUMENT…
  case " $* " in *' --help '* | *' -h '*) sed -n '2,/^set /s/^# \?//p' "$0"; exit ;; esac
  cd "$(dirname "$0")/../.." || exit
  [ "$(id -u)" = 0 ] || fail "run this script as root."
  umask 022
  new=$(mktemp -d)
  trap 'rm -rf "$new"' EXIT
}

require_war() { [ -f target/apidrive.war ] || fail "first build target/apidrive.war: mvn package -Dmaven.test.skip"; }

# Sets $java_home. A service finds the command java only in the system's folders, whatever the PATH of this shell is.
require_java() {
  local java
  java=$(PATH=/usr/local/bin:/usr/bin command -v java) && "$java" -jar target/apidrive.war --help > /dev/null \
    || fail "${java:-java} cannot run API Drive. Install Java 25 or newer, and link /usr/local/bin/java to it."
  java=$(readlink -f "$java")
  java_home=${java%/bin/java}
}

# Saves the server's address in $new/settings; without one, keeps the saved address. Sets $url, the $host and $port on
# which the node should listen, and the array $options with the remaining arguments.
save_url() {  # [URL] [OPTION…]
  local saved
  saved=$(setting url)
  if [[ ${1:--} = -* ]]; then set -- "$saved" "$@"; fi
  [[ $1 =~ ^(https?)://([A-Za-z0-9.-]+)(:([0-9]+))?/?$ ]] \
    || fail "begin with the address of the drive, without a path, as in https://drive.example.org. See --help."
  url=${1%/} host=0.0.0.0 port=${BASH_REMATCH[4]:-80} options=("${@:2}")
  case ${BASH_REMATCH[2]} in localhost | 127.0.0.1) host=127.0.0.1 ;; esac
  [[ $url != "$(setting public-url)" || $url = "${saved%/}" ]] \
    || fail "$url is the address that all servers share. Leave it out, and this server keeps its own: $saved"
  save_setting url "$url"
  if [[ $url = https:* ]]; then
    host=127.0.0.1 port=8080
    save_setting trusted-proxies "$(setting trusted-proxies 127.0.0.1)"
  fi
}

save_option() {  # --NAME VALUE [FURTHER ARGUMENTS…]
  [[ $1 =~ ^--[a-z0-9-]+$ && $# -ge 2 ]] || fail "write each setting as in --slots 500GiB. See --help."
  grep -qr "^| .APIDRIVE_$(tr a-z- A-Z_ <<< "${1#--}"). " src/site/markdown/reference || fail "$1 is not a setting."
  [[ ! $1 =~ ^--(url|data|config)$ ]] || fail "this script chooses $1 itself."
  save_setting "${1#--}" "$2"
}

setting() { sed -n "s/^$1 *= *//p" "$new/settings" | grep . || echo "${2:-}"; }  # KEY [DEFAULT]

save_setting() {  # KEY VALUE
  if [ "$(setting "$1")" = "$2" ]; then return; fi
  printf '%s\n' "$(sed "/^$1 *=/d" "$new/settings")" "$1 = $2" > "$new/next"
  mv "$new/next" "$new/settings"
}

check_address() {
  [[ $host:$port =~ ^[A-Za-z0-9.-]+:[1-9][0-9]{0,4}$ && $port -le 65535 ]] \
    || fail "--host needs a name or an IPv4 address, and the port must be from 1 to 65535."
}

is_listening() { (: < "/dev/tcp/$1/$2") 2> /dev/null; }  # HOST PORT

check_port() {
  if is_listening "$host" "$port"; then
    fail "another program uses the port $port. Stop it or choose another port, and run this script again."
  fi
}

# Creates the folders of the setting backup-folders, and writes $new/backup.conf, which lets a service write to them.
prepare_backup_folders() {  # USER
  local folder folders
  IFS=', ' read -ra folders <<< "$(setting backup-folders)"
  echo '[Service]' > "$new/backup.conf"
  for folder in "${folders[@]}"; do
    [[ $folder = /* ]] || fail "name each backup folder by its whole path, as in /backup/drive."
    if [ -z "$(ls -A "$folder" 2> /dev/null)" ]; then install -d -m 700 -o "$1" "$folder"; fi
    runuser -u "$1" -- test -w "$folder" || fail "the user $1 cannot write to $folder. Give it to that user, or choose another."
    echo "ReadWritePaths=-$folder" >> "$new/backup.conf"  # with the dash, the service also starts without that disk
  done
}

# Puts the command apidrive on the PATH.
install_command() {
  install -CD -m 644 target/apidrive.war $war
  install -C ops/apidrive "${war%/*}"
  ln -sf "${war%/*}/apidrive" /usr/local/bin
}

print_next_steps() {  # ADMIN-LINK DATA-FOLDER
  printf '\nAPI Drive listens on %s.\n' "$host:$port"
  [[ $url:80 =~ ^http://[^:]+:$port(:|$) ]] || echo "A proxy must pass $url on to it; ops/nginx/install sets one up."
  echo "Anyone who can reach a new drive can upload until you create your account."
  echo "This link opens the admin page once: $1"
  echo "Save a copy of the master key, by default $2/master.key, on another machine: backups need it."
}
