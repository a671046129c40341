# Which files in the folder of a cluster are the launcher's, and what it remembers there; sourced by the launchers.

# Whether the folder has a cluster. Another program's file may be named id, too.
has_cluster() { grep -qs '^local-' "$cluster/id"; }

# Prints the existing files that have the names of the launcher's own, one per line.
own_files() {
  for file in id supervisor security/ca.crt security/ca.p12 security/next-ca.p12 security/ca.password security/admin.password \
      security/users security/mode security/protect-typed-topics security/profile security/client.properties security/kcat.conf; do
    [ ! -e "$cluster/$file" ] || printf '%s\n' "$cluster/$file"
  done
  for id in "$@"; do
    for file in "node-$id/data" "node-$id/pid" "node-$id/node.log" "node-$id/settings" "node-$id/variables" \
        "security/node-$id/tls.p12" "security/node-$id/tls.password"; do
      [ ! -e "$cluster/$file" ] || printf '%s\n' "$cluster/$file"
    done
  done
}

# Deletes what the launcher has made, and nothing else.
forget_cluster() {
  ids=$(node_ids)
  # only --secure makes this file; without it, the certificates are the user's
  secured=''
  [ ! -f "$cluster/security/kcat.conf" ] || secured=yes
  # shellcheck disable=SC2086
  own_files $ids | while IFS= read -r file; do
    case $secured/$file in "/$cluster/security/"*) ;; *) rm -rf "$file" ;; esac
  done
  for id in $ids; do rmdir "$cluster/node-$id" "$cluster/security/node-$id" 2>/dev/null || true; done
  rmdir "$cluster/security" 2>/dev/null || true
  rmdir "$cluster" 2>/dev/null || say "note: $cluster has other files, which are kept"
}

# A new cluster must not take over files that are there: down --wipe would delete them.
require_free_names() {
  # shellcheck disable=SC2046
  used=$(own_files $(node_ids) $(seq 1 $((nodes + brokers))) 101 102 103 104 105 | sed -n 1p)
  [ -z "$used" ] || die "$used exists, but is not part of a cluster; choose another folder with --dir"
}

# Turns options such as -Dlog.retention.ms=1, one per line, into the names of their variables.
variable_names() { sed -n 's/^-D\([^=]*\)=..*/\1/p' | tr '[:lower:].-' '[:upper:]__'; }

# Prints the JVM options in the environment, one per line, also those in argument files (@FILE).
environment_options() {
  printf '%s\n' "${JOFKA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" | tr '[:space:]' '\n' |
    while IFS= read -r word; do
      case $word in @*) sed 's/^[[:space:]]*#.*//' "${word#@}" 2>/dev/null || true; echo ;; *) printf '%s\n' "$word" ;; esac
    done | tr -d "\"'" | tr '[:space:]' '\n'
}

# Prints the names of the variables that have a value, and those that stand for these options.
set_variables() {
  env | sed -n 's/^\([A-Za-z0-9_]*\)=..*/\1/p'
  environment_options | variable_names
}

# Prints the settings in the environment without which a node may be open, delete records or use another store, as names of variables.
critical_variables() {
  set_variables | grep -Ex -e 'JOFKA_(CONFIG|REST_(ALLOWED|TRUSTED)_[A-Z_]*|PEER_TLS[A-Z_]*|(SECURITY|TLS|OAUTH|TIER)_[A-Z_]*)' \
    -e '(JOFKA|LOG|OFFSETS)_[A-Z_]*RETENTION[A-Z_]*|LOG_CLEAN(UP|ER)_[A-Z_]*|DELETE_TOPIC_ENABLE' || true
}

# Prints the options of node $1: those that are stored, or their replacements among the new options $2.
node_options() {
  printf '%s\n' "${2:-}" | cat "$cluster/node-$1/settings" - |
    awk -F= '{ last[$1] = $0 } END { for (key in last) print last[key] }'
}

# Prints the variables to which the settings of a node refer, as in ${NAME:default}. Arguments as above.
referenced_variables() {
  file=$({ environment_options; node_options "$@"; } | sed -n 's/^-Djofka\.config=//p' | tail -n 1)
  {
    node_options "$@"
    environment_options
    env | grep -E '^(JOFKA|LOG|OFFSETS|DELETE)_' || true
    sed -E 's/(^|[[:space:]])#.*//' "${file:-${JOFKA_CONFIG:-/dev/null}}" 2>/dev/null || true
  } | grep -o '[$][{][A-Za-z0-9_]*' | cut -c 3- || true
}

# Notes what node $1 takes from the environment. A referenced variable may be the value of any setting.
remember_variables() {
  {
    critical_variables
    for name in $(referenced_variables "$1"); do
      if set_variables | grep -qxF "$name"; then printf '$%s\n' "$name"; fi
    done
  } >"$cluster/node-$1/variables"
}

# Fails if node $1 was last started with such a variable, and neither the environment nor an option has it now.
# $2: new options.
require_same_variables() {
  [ -s "$cluster/node-$1/variables" ] || return 0
  while IFS= read -r name; do
    case $name in
      \$*)
        advice='to which its settings refer. Set it again'
        ! referenced_variables "$@" | grep -qxF "${name#?}" || set_variables | grep -qxF "${name#?}" ;;
      *)
        advice='or its option in a variable such as JOFKA_OPTS. Set it again, give the setting as an argument'
        { critical_variables; node_options "$@" | variable_names; } | grep -qxF "$name" ;;
    esac || die "node $1 was last started with the variable ${name#\$}, $advice or, to start without it, delete $cluster/node-$1/variables"
  done <"$cluster/node-$1/variables"
}
