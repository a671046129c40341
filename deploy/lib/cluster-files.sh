# Which files in the folder of a cluster are the launcher's, and what it remembers there; sourced by the launchers.

# Whether the folder has a cluster. Another program's file may be named id, too.
has_cluster() { grep -qs '^local-' "$cluster/id"; }

# Prints the existing files that have the names of the launcher's own, one per line.
own_files() {
  for file in id supervisor security/ca.crt security/ca.p12 security/next-ca.p12 security/ca.password security/admin.password \
      security/users security/mode security/profile security/client.properties security/kcat.conf; do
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

# Prints the names of the variables without which a node may be open or delete records.
critical_variables() {
  env | sed -nE \
      -e 's/^(JOFKA_(CONFIG|REST_ALLOWED_HOSTS|PEER_TLS[A-Z_]*|(SECURITY|TLS|OAUTH)_[A-Z_]*))=.+/\1/p' \
      -e 's/^((JOFKA|LOG|OFFSETS)_[A-Z_]*RETENTION[A-Z_]*|LOG_CLEANUP_POLICY|DELETE_TOPIC_ENABLE)=.+/\1/p' \
      -e 's/^(JOFKA_OPTS|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS)=.*-D(jofka\.(config=|security\.|tls\.|oauth\.|peer\.tls|rest\.allowed-hosts)|[a-z.-]*retention|log\.cleanup\.|delete\.topic\.).*/\1/p'
}

# Fails if one of the given nodes was last started with such a variable, and it is missing now.
require_same_variables() {
  for id in "$@"; do
    [ -s "$cluster/node-$id/variables" ] || continue
    while IFS= read -r name; do
      critical_variables | grep -qxF "$name" ||
        die "node $id was last started with the variable $name. Set it again or, to start without it, delete $cluster/node-$id/variables"
    done <"$cluster/node-$id/variables"
  done
}
