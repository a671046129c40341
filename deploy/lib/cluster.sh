# Runs a cluster of processes on this machine; sourced by the launchers. Nodes that exit are not restarted.
# State: $cluster/id, $cluster/node-N/{settings,variables,pid,node.log,data}; $cluster/supervisor if the failure lab is open.

# Only one launcher at a time changes a cluster: two would start the same nodes twice. The lock contains the pid of its
# holder, so that the lock of a killed launcher can be taken over.
lock_cluster() {
  mkdir -p "$(dirname "$cluster")"
  tries=0
  until mkdir "$cluster.lock" 2>/dev/null; do
    holder=$(cat "$cluster.lock/pid" 2>/dev/null || true)
    if [ -n "$holder" ] && ! kill -0 "$holder" 2>/dev/null; then
      rm -rf "$cluster.lock"
      continue
    fi
    tries=$((tries + 1))
    [ "$tries" -lt 50 ] || die "another launcher (pid ${holder:-unknown}) is changing the cluster in $cluster; wait for it, or delete $cluster.lock if it no longer runs"
    sleep 0.1
  done
  printf '%s\n' "$$" >"$cluster.lock/pid"
  trap 'rm -rf "$cluster.lock"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
}

# Releases the lock before waiting for other nodes, so that another launcher can start them.
unlock_cluster() {
  rm -rf "$cluster.lock"
  trap - EXIT INT TERM
}

node_folder() {
  [ -d "$cluster" ] || die "there is no cluster in $cluster; create one with $me up --nodes 3"
  case $1 in
    '') die "a node id is missing; the nodes are: $(node_ids | tr '\n' ' ')" ;;
    *[!0-9]*) die "'$1' is not a node id" ;;
  esac
  [ -f "$cluster/node-$1/settings" ] || die "there is no node $1; the nodes are: $(node_ids | tr '\n' ' ')"
  printf '%s\n' "$cluster/node-$1"
}

node_ids() {
  for folder in "$cluster"/node-*; do
    [ ! -f "$folder/settings" ] || printf '%s\n' "${folder##*/node-}"
  done | sort -n
}

# Prints the start time of a process, so that a reused pid is never signalled.
started_at() { ps -o lstart= -p "$1" 2>/dev/null | tr -s ' ' '_'; }

# Sets $pid to the process of node $1, and $process to its state as in ps; both are empty if it does not run.
find_process() {
  pid='' process=''
  [ -r "$cluster/node-$1/pid" ] || return 0
  # the file is empty if the launcher was killed or the disk was full
  read -r noted began <"$cluster/node-$1/pid" || return 0
  set -f
  # shellcheck disable=SC2046
  set -- $(ps -o stat= -o lstart= -p "$noted" 2>/dev/null || true)
  set +f
  # an exited process remains a zombie until its parent has waited for it
  case ${1:-Z} in Z*) return 0 ;; esac
  found=$1
  shift
  IFS=_
  since=$*
  unset IFS
  [ "$since" = "${began%_}" ] || return 0
  pid=$noted process=$found
}

# Prints the pid of node $1 if it is running.
node_pid() {
  find_process "$1"
  [ -z "$pid" ] || printf '%s\n' "$pid"
}

# Prints the value of the setting $2 of node $1, without starting other programs.
setting() {
  value=
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in "-D$2="*) value=${line#*=} ;; "-Dlauncher.default.$2="*) value=${value:-${line#*=}} ;; esac
  done <"$cluster/node-$1/settings"
  printf '%s\n' "$value"
}

# Prints the REST address of node $1 on this machine.
rest_address() {
  scheme=http
  [ -z "${JOFKA_TLS_DIR:-}$(setting "$1" jofka.tls.dir)" ] || scheme=https
  # a settings file may have turned on TLS
  [ -z "${JOFKA_CONFIG:-}$(setting "$1" jofka.config)" ] || ! grep -qs '^ready rest=https' "$cluster/node-$1/node.log" || scheme=https
  printf '%s://127.0.0.1:%s\n' "$scheme" "$(setting "$1" server.port)"
}

# Whether the node with this REST address reports that it is ready. Its certificate need not be valid for 127.0.0.1.
answers_ready() { curl -skf --max-time 1 -o /dev/null "$1/health/ready" 2>/dev/null; }

# Prints the state of the running node with this REST address. A busy node may take seconds to answer.
reported_state() {
  case $(curl -sk --max-time 20 -w ' %{http_code}' "$1/health/ready" 2>/dev/null || printf ' exit-%s' "$?") in
    *' 20'?) printf 'ready\n' ;;
    *' exit-28') printf 'no-answer\n' ;;
    *'"name":"quorum","status":"DOWN"'*)
      if curl -skf --max-time 20 -o /dev/null "$1/health/started" 2>/dev/null; then printf 'no-quorum\n'
      else printf 'starting\n'; fi ;;
    *) printf 'starting\n' ;;
  esac
}

# Prints the state of node $1, whose process $pid and $process describe.
node_state() {
  case $process in
    '') printf 'down\n' ;;
    T*) printf 'paused\n' ;;
    *) reported_state "$(rest_address "$1")" ;;
  esac
}

start_node() {
  folder=$(node_folder "$1") || exit 1
  [ -z "$(node_pid "$1")" ] || die "node $1 is already running (pid $(node_pid "$1"))"
  remember_variables "$1"
  # redirects the whole subshell: a node that kept the launcher's output open would keep the end of a pipeline waiting
  (cd "$folder" && exec_node 'setsid nohup' "$folder/settings") >>"$folder/node.log" 2>&1 </dev/null &
  pid=$!
  printf '%s %s\n' "$pid" "$(started_at "$pid")" >"$folder/pid.new"
  # other launchers read it without the lock
  mv "$folder/pid.new" "$folder/pid"
}

# Whether a process listens on a port of this machine (7: the connection was refused).
port_taken() {
  code=0
  curl -s --max-time 1 -o /dev/null "http://127.0.0.1:$1/" 2>/dev/null || code=$?
  [ "$code" -ne 7 ]
}

# Fails before anything is started if another program uses one of the ports.
check_ports() {
  taken=$(
    for id in "$@"; do
      peer=$(setting "$id" jofka.peer.port)
      for port in "$(setting "$id" server.port)" "$(setting "$id" jofka.kafka.port)" "$peer" $((peer + 1)); do
        { ! port_taken "$port" || printf ' %s (node %s)' "$port" "$id"; } &
      done
    done
    wait
  )
  [ -n "$taken" ] || return 0
  [ -z "$fresh" ] || forget_cluster
  die "these ports are taken by other programs:$taken.
       Choose others with --rest-port, --kafka-port and --peer-port, the first node's ports; each further node adds 10."
}

# Lists the nodes that are down: a node is not ready until a majority of the controllers is running.
say_missing() {
  missing=
  for other in $(node_ids); do [ -n "$(node_pid "$other")" ] || missing="$missing $other"; done
  [ -z "$missing" ] || printf 'not ready yet; these nodes are down:%s (run %s start NODE in another terminal)\n' "$missing" "$me" >&2
}

# Removes a new cluster if none of its nodes became ready, for example because of a misspelled setting.
give_up_start() {
  for other in "$@"; do ! answers_ready "$(rest_address "$other")" || return 0; done
  for other in "$@"; do [ -z "$(node_pid "$other")" ] || signal_node KILL "$other"; done
  forget_cluster
  die "the cluster could not start, for the reason above, and was removed"
}

# Waits until all given nodes are ready; fails with the end of the log if one exits. To leave the CPU to the nodes, it
# checks only once a second whether a process is alive, which costs ten times as much as the readiness check.
await_ready() {
  tries=0
  for id in "$@"; do
    until answers_ready "$(rest_address "$id")" && [ -n "$(node_pid "$id")" ]; do
      [ $((tries % 5)) -ne 0 ] || [ -n "$(node_pid "$id")" ] || {
        tail -n 5 "$cluster/node-$id/node.log" >&2
        [ -z "${fresh:-}" ] || give_up_start "$@"
        die "node $id has exited; see its log $cluster/node-$id/node.log"
      }
      tries=$((tries + 1))
      [ "$tries" -ne 30 ] || say_missing
      [ "$tries" -lt 900 ] || die "node $id is not ready after three minutes; see $cluster/node-$id/node.log"
      sleep 0.2
    done
  done
}

# Shows what the nodes have logged about their settings since their last start.
print_warnings() {
  for id in $(node_ids); do
    awk '/non-default settings: / { shown = found; found = "" }
      sub(/.*Setting: /, "") { found = found "warning: " $0 "\n" }
      END { printf "%s", shown }' "$cluster/node-$id/node.log"
  done | awk '!seen[$0]++' >&2
}

signal_node() {
  pid=$(node_pid "$2")
  [ -n "$pid" ] || die "node $2 does not run"
  kill -"$1" "$pid" || die "node $2 (pid $pid) cannot be signalled"
}

stop_node() {
  pid=$(node_pid "$1")
  if [ -z "$pid" ]; then say "node $1 does not run"; return 0; fi
  kill -CONT "$pid" 2>/dev/null || true
  kill -TERM "$pid" 2>/dev/null || true
  tries=0
  while [ -n "$(node_pid "$1")" ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 300 ] || die "node $1 (pid $pid) does not stop; kill it with $me kill $1, which loses no acknowledged records"
    sleep 0.1
  done
}

print_status() {
  printf '%-5s %-11s %-9s %-8s %-24s %s\n' node role state pid rest kafka
  for id in $(node_ids); do
    find_process "$id"
    printf '%-5s %-11s %-9s %-8s %-24s %s\n' "$id" "$(setting "$id" server.roles)" "$(node_state "$id")" "${pid:--}" \
        "$(rest_address "$id")" "127.0.0.1:$(setting "$id" jofka.kafka.port)"
  done
}

# Writes the settings of a node. Arguments: id, role, index (for the ports), peers, further settings.
write_node() {
  folder="$cluster/node-$1"
  mkdir -p "$folder"
  # settings may include the keys of a store
  (umask 077 && : >"$folder/settings")
  {
    printf -- '-Dserver.node-id=%s\n-Dserver.roles=%s\n' "$1" "$2"
    printf -- '-Dserver.port=%s\n' $((base + 10 * $3))
    printf -- '-Djofka.kafka.port=%s\n' $((kafka_base + 10 * $3))
    printf -- '-Djofka.peer.port=%s\n' $((peer_base + 10 * $3))
    printf -- '-Dserver.cluster.peers=%s\n-Djofka.cluster.id=%s\n' "$4" "$(cat "$cluster/id")"
    printf -- '-Djofka.data-dir=%s/data\n' "$folder"
    [ -z "$5" ] || printf '%s\n' "$5"
  } >"$folder/settings"
}

# Sets options, one per line in $2, in the settings of node $1; replaces those with the same keys.
change_settings() {
  file="$cluster/node-$1/settings"
  printf '%s\n' "$2" | while IFS= read -r option; do
    key=${option%%=*}
    (umask 077 && : >"$file.new")
    { grep -vF -- "$key=" "$file" || true; printf '%s\n' "$option"; } >"$file.new"
    mv "$file.new" "$file"
  done
}

# Prints the lowest port of an existing cluster for the setting $1.
first_port() {
  for id in $(node_ids); do setting "$id" "$1"; done | sort -n | head -n 1
}

# Moves the ports of the setting $1 so that they start at $2 and keep their distances.
move_ports() {
  from=$(first_port "$1")
  for id in $(node_ids); do
    change_settings "$id" "-D$1=$(($(setting "$id" "$1") - from + $2))"
  done
  [ "$1" = jofka.peer.port ] || return 0
  peers=
  for peer in $(setting "$(node_ids | head -n 1)" server.cluster.peers | tr ',' ' '); do
    peers="$peers${peers:+,}${peer%:*}:$((${peer##*:} - from + $2))"
  done
  for id in $(node_ids); do change_settings "$id" "-Dserver.cluster.peers=$peers"; done
}

# Applies the options and ports of this start to an existing cluster. Running nodes keep their old settings.
change_cluster() {
  running=
  for id in $(node_ids); do [ -z "$(node_pid "$id")" ] || running="$running $id"; done
  # the ports that the cluster has may be given again
  [ "$base" != "$(first_port server.port)" ] || base=
  [ "$kafka_base" != "$(first_port jofka.kafka.port)" ] || kafka_base=
  [ "$peer_base" != "$(first_port jofka.peer.port)" ] || peer_base=
  ports="$base$kafka_base$peer_base"
  if [ -n "$ports" ] && [ -n "$running" ]; then
    die "ports can be changed only while all nodes are down; still running:$running (stop them with $me down)"
  fi
  [ -z "$base" ] || move_ports server.port "$base"
  [ -z "$kafka_base" ] || move_ports jofka.kafka.port "$kafka_base"
  [ -z "$peer_base" ] || move_ports jofka.peer.port "$peer_base"
  [ -n "$1" ] || return 0
  for id in $(node_ids); do change_settings "$id" "$1"; done
  [ -z "$running" ] || say "note: these nodes keep their old settings until you restart them ($me restart NODE):$running"
}

# Nodes run in their own folders, where they would look for the settings file.
find_settings_file() {
  case ${JOFKA_CONFIG:-/} in /*) ;; *) JOFKA_CONFIG=$PWD/$JOFKA_CONFIG ;; esac
  if [ -f jofka.yaml ] && [ -z "${JOFKA_CONFIG:-}$(setting "$(node_ids | head -n 1)" jofka.config)" ]; then
    say "note: nodes of a cluster do not read jofka.yaml in the current folder; to use it, add jofka.config=$PWD/jofka.yaml"
  fi
}

# Creates the nodes of a new cluster: $1 nodes with both roles, or $2 controllers and $3 brokers.
make_cluster() {
  mkdir -p "$cluster"
  printf 'local-%s\n' "$(od -An -N6 -tx1 /dev/urandom | tr -d ' \n')" >"$cluster/id"
  voters=$1
  first=1
  role=both
  if [ "$1" = 0 ]; then voters=$2 first=101 role=controller; fi
  peers=
  place=0
  while [ "$place" -lt "$voters" ]; do
    peers="$peers${peers:+,}$((first + place))@127.0.0.1:$((peer_base + 10 * place))"
    place=$((place + 1))
  done
  place=0
  while [ "$place" -lt "$voters" ]; do
    write_node $((first + place)) "$role" "$place" "$peers" "$4"
    place=$((place + 1))
  done
  broker=1
  while [ "$1" = 0 ] && [ "$broker" -le "$3" ]; do
    write_node "$broker" broker "$place" "$peers" "$4"
    place=$((place + 1)) broker=$((broker + 1))
  done
}

# Writes the script that the failure lab runs to resume or restart a node, which no process can do to itself.
write_supervisor() {
  mkdir -p "$cluster"
  cat >"$cluster/supervisor" <<SH
#!/bin/sh
# Written by the launcher; run by the nodes' failure lab as: supervisor resume|restart NODE
JOFKA_AS_BUILT=1 exec "$self" "\$@" --dir "$cluster"
SH
  chmod +x "$cluster/supervisor"
}

# Prints the option for an argument key=value. Nodes run in their own folders.
as_option() {
  case $1 in jofka.config=[!/]*) set -- "jofka.config=$PWD/${1#*=}" ;; esac
  printf -- '-D%s\n' "$1"
}

up_cluster() {
  nodes=0 controllers=0 brokers=0 more='' lab='' fresh='' seen=''
  base='' kafka_base='' peer_base=''
  while [ $# -gt 0 ]; do
    case $1 in --*) case $seen in *" $1 "*) die "$1 is given twice" ;; esac; seen="$seen $1 " ;; esac
    case $1 in
      --nodes|--controllers|--brokers)
        case ${2:-} in ''|*[!0-9]*|0) die "$1 needs a number" ;; esac
        case $1 in --nodes) nodes=$2 ;; --controllers) controllers=$2 ;; --brokers) brokers=$2 ;; esac
        shift 2 ;;
      --rest-port|--kafka-port|--peer-port)
        case ${2:-} in ''|*[!0-9]*|0) die "$1 needs a port" ;; esac
        [ "$2" -le 65000 ] || die "$1 must be at most 65000, since each further node adds 10"
        case $1 in --rest-port) base=$2 ;; --kafka-port) kafka_base=$2 ;; --peer-port) peer_base=$2 ;; esac
        shift 2 ;;
      --lab) lab=yes; shift ;;
      *=*) more="$more${more:+$newline}$(as_option "$1")"; shift ;;
      *) usage >&2; die "'$1' is neither an option nor of the form key=value" ;;
    esac
  done
  if [ "$nodes" -gt 0 ] && [ $((controllers + brokers)) -gt 0 ]; then die "--nodes cannot be combined with --controllers or --brokers"; fi
  if [ $((nodes + controllers + brokers)) = 0 ]; then
    die "these options are for a cluster: add --nodes N. A single node takes its port as a key: $me up server.port=8081"
  fi
  if [ "$nodes" = 0 ] && { [ "$controllers" = 0 ] || [ "$brokers" = 0 ]; }; then die "--controllers and --brokers must be given together"; fi
  case ${controllers}_$nodes in [135]_0|0_[135]) ;; *) die "a cluster has 1, 3 or 5 controllers, not $((controllers + nodes))" ;; esac
  heap_size >/dev/null
  prepare
  note_other_variables
  lock_cluster
  has_cluster || require_free_names
  if [ -n "$lab" ]; then
    write_supervisor
    more="$more${more:+$newline}-Djofka.lab.enabled=true$newline-Djofka.lab.supervisor=$cluster/supervisor"
  fi
  if has_cluster; then
    have=$(node_ids | wc -l)
    want=$((nodes + controllers + brokers))
    [ "$have" -eq "$want" ] || die "the cluster in $cluster has $have nodes, not $want; remove it with $me down --wipe"
    for id in $(node_ids); do [ -n "$(node_pid "$id")" ] || require_same_variables "$id" "$more"; done
    change_cluster "$more"
  else
    fresh=yes
    base=${base:-8080} kafka_base=${kafka_base:-9092} peer_base=${peer_base:-9190}
    make_cluster "$nodes" "$controllers" "$brokers" "$more"
  fi
  kafka_port=$(first_port jofka.kafka.port)
  if [ -n "$secure" ]; then
    for id in $(node_ids); do
      [ -n "$(node_pid "$id")" ] || continue
      case $(setting "$id" jofka.security.mode):$(setting "$id" jofka.tls.dir) in
        enforce:?*|authenticated:?*) ;;
        *) die "node $id runs without TLS or logins; stop the cluster first ($me down)" ;;
      esac
    done
    # shellcheck disable=SC2046
    make_security "$cluster/security" $(node_ids) --cluster "$(cat "$cluster/id")"
    for id in $(node_ids); do change_settings "$id" "$(security_options "$id")$newline-Dlauncher.default.jofka.peer.tls=true"; done
  fi
  find_settings_file
  JOFKA_HEAP=${JOFKA_HEAP:-512m}
  missing=
  for id in $(node_ids); do [ -n "$(node_pid "$id")" ] || missing="$missing $id"; done
  # shellcheck disable=SC2086
  check_ports $missing
  for id in $missing; do start_node "$id"; done
  # shellcheck disable=SC2046
  await_ready $(node_ids)
  print_warnings
  print_status
  [ -z "$secure" ] || print_connections "$(first_port server.port)"
}

down_cluster() {
  case "$*" in ''|--wipe) ;; *) die "'$*' is not an option of down" ;; esac
  has_cluster || die "there is no cluster in $cluster"
  # signals all nodes first: the last one would have no node to hand its leadership over to
  for id in $(node_ids); do
    pid=$(node_pid "$id")
    [ -z "$pid" ] || { kill -CONT "$pid"; kill -TERM "$pid"; } 2>/dev/null || true
  done
  for id in $(node_ids); do [ -z "$(node_pid "$id")" ] || stop_node "$id"; done
  [ $# -eq 0 ] || forget_cluster
}

# Starts or restarts ($1) the node $2; the rest are new settings for it.
start_again() {
  how=$1 node=${2:-}
  node_folder "$node" >/dev/null
  shift 2
  require_settings "$@"
  heap_size >/dev/null
  case ${JOFKA_CONFIG:-/} in /*) ;; *) JOFKA_CONFIG=$PWD/$JOFKA_CONFIG ;; esac
  [ "$how" = restart ] || [ -z "$(node_pid "$node")" ] || die "node $node is already running (pid $(node_pid "$node"))"
  more=$(for argument in "$@"; do as_option "$argument"; done)
  require_same_variables "$node" "$more"
  # a mistake must neither stop a node that runs nor be stored
  if [ -n "$more$(node_pid "$node")" ]; then
    problems=$(cd "$cluster/node-$node" && run_tool boot.ConfigCheckCommand "$(cat settings)$newline$more" 2>&1 >/dev/null) ||
      { say "$problems"; exit 1; }
  fi
  [ -z "$more" ] || change_settings "$node" "$more"
  [ "$how" = start ] || stop_node "$node"
  start_node "$node"
  unlock_cluster
  await_ready "$node"
  print_warnings
}

cluster_command() {
  verb=$1
  shift
  case $verb/$# in
    status/[!0]*|stop/[!01]*|kill/[!01]*|pause/[!01]*|resume/[!01]*) die "$verb has too many arguments: $*" ;;
  esac
  [ "$verb" = status ] || lock_cluster
  case $verb in
    status) has_cluster || die "there is no cluster in $cluster; create one with $me up --nodes 3"; print_status ;;
    down) down_cluster "$@" ;;
    stop)
      if [ $# -eq 0 ]; then down_cluster; else node_folder "$1" >/dev/null; stop_node "$1"; fi ;;
    start|restart) start_again "$verb" "$@" ;;
    kill) node_folder "${1:-}" >/dev/null; signal_node KILL "$1" ;;
    pause) node_folder "${1:-}" >/dev/null; signal_node STOP "$1" ;;
    resume) node_folder "${1:-}" >/dev/null; signal_node CONT "$1" ;;
  esac
}
