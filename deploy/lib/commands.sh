# The commands of both launchers; sourced by them. They set $me, the launcher as users type it, and define prepare and
# prepare_cli, which see to the jars and caches, own_commands, the help for their other commands, and print_version.

usage() {
  cat <<TXT
usage: $me COMMAND

  up [key=value ...]   start a node in the foreground; Ctrl-C stops it
                       for example: $me up server.port=8081 jofka.data-dir=/tmp/jofka
  up --nodes N         start a cluster of N processes in the background and return when all are ready
                       (or --controllers N --brokers M); key=value applies to every node
                       --rest-port 8080, --kafka-port 9092, --peer-port 9190: ports of the first node;
                       each further node adds 10
                       --lab opens the failure lab (docs/operate/lab.md)
                       run it again to start the nodes that are down
  up --secure          with or without --nodes: clients use TLS and log in; prints how (docs/operate/security.md)
  status               show the nodes of that cluster
  stop [NODE]          stop one node, or all, gracefully
  start|restart NODE   start or restart a node; key=value changes its settings
  kill NODE            kill a node immediately (kill -9)
  pause|resume NODE    suspend or resume a node's process
  down [--wipe]        stop the cluster; --wipe also deletes its data
  config check         print the settings that "up" would use, their sources and the warnings;
                       takes key=value and --secure
  raft recover         make a stopped node the only voter after most have lost their disks; --help shows more
  certs FOLDER NODE... create certificates for nodes, so that clients use TLS; --help shows more
  import kafka         copy ACLs and quotas from Apache Kafka; --help shows more
  import registry      copy the schemas of another schema registry; --help shows more
$(own_commands)
  options              print the JVM options of a cluster's nodes, one per line
  version              print the versions of Java and of Jofka
  help                 show this help

Work with a running node or cluster (docs/use/cli.md; each command has --help):
  topic, group, node, raft, config    show and change them, for example: $me topic list
  produce, consume                    write and read records
  search, get                         find records by their content, and the newest record of a key
  schema                              register, inspect and delete schemas
  queue                               create and inspect queues, and run a program for each record
  schedule                            produce a record for a queue at the times of a cron expression
  transaction                         show transactions, and abort those of producers that are gone
  streams                             show running stream-processing applications and their rows
  user, acl, quota                    manage users, what they may do, and how much
  events                              show the events of the cluster
  backup, restore                     back up the cluster, and restore topics, queues, groups, users or all
  tier                                show the state of tiered storage
  link                                copy topics from Kafka or another cluster, and promote the copies
  perf                                measure write and read performance
  completion                          print a shell completion script

Every cluster command accepts --dir FOLDER, where the cluster is stored (default $default_cluster,
or JOFKA_CLUSTER).

docs/reference/config.md describes all keys. A single node also reads them from jofka.yaml in the current folder.
Environment: JAVA_HOME (version $need or newer), JOFKA_OPTS (extra JVM options), JOFKA_HEAP (maximum heap, default 1g, or a
share of the memory such as 40%), JOFKA_CACHE_DIR (folder for the JVM's startup caches; empty: none).
TXT
}

# Replaces the shell with the class $1 of the node's jar with the JVM options in $2, one per line; the rest are its arguments.
run_tool() {
  name_files_in_utf8
  class=$1 properties=$2
  shift 2
  set -f
  IFS=$newline
  # shellcheck disable=SC2046,SC2086
  set -- $(collector '') -XX:TieredStopAtLevel=1 $properties -cp "$dist/jofka-node.jar" "io.jofka.node.$class" "$@"
  unset IFS
  set +f
  exec "$JAVA_HOME/bin/java" "$@"
}

options=''
run_launcher() { run_tool boot.launcher.Launcher "$options" "$self" "$me" "$cluster" "$@"; }

# Sets $options to what a single node gets as system properties: those of JOFKA_OPTS, and the arguments from $2 on.
# For the argument --secure, the command $1 of run_launcher adds its own.
settings_options() {
  secure_command=$1 secure=''
  shift
  options=$(set -f; for option in ${JOFKA_OPTS:-}; do case $option in -D*) printf '%s\n' "$option" ;; esac; done)
  for argument in "$@"; do
    case $secure_command:$argument in
      secure-node:--secure|secure-options:--secure) secure=yes ;;
      "$secure_command":[!-=]*=*) options=$options$newline-D$argument ;;
      *) usage >&2; die "'$argument' is not of the form key=value" ;;
    esac
  done
  find_java
  if [ "$secure_command" = secure-node ] || [ ! -f "$home/VERSION" ]; then prepare; fi
  note_other_variables
  heap_size >/dev/null
  [ -n "$secure" ] || return 0
  printed=$(run_launcher "$secure_command")
  options=$options$newline$(printf '%s\n' "$printed" | grep '^-D')
}

recover_quorum() {
  accept='' attempt='' node='' typed="$me raft recover"
  for argument in "$@"; do
    shift
    [ "$attempt" != --attempt ] || argument=--attempt=$argument
    case $argument in
      --accept-loss) accept=$argument ;;
      --attempt|--attempt=*) attempt=$argument ;;
      --help|-h) cat <<TXT
usage: $me raft recover [--accept-loss] [key=value ...]
       $me raft recover NODE [--accept-loss] [--dir FOLDER]

The last resort when half or more of the voters have lost their disks: makes this node the only voter.
Stop all nodes first. Give it the settings of this node, as to "up", or name a NODE of a cluster of "up --nodes".
Without --accept-loss, it changes nothing. Each run says what to do next; docs/operate/lost-controllers.md has the steps.
TXT
        exit ;;
      *)
        case $argument in *=*) ;; [0-9]*) node=yes ;; esac
        case $argument in
          *[!A-Za-z0-9_./=:,@-]*) typed="$typed '$(printf %s "$argument" | sed "s/'/'\\\\''/g")'" ;;
          *) typed="$typed $argument" ;;
        esac
        set -- "$@" "$argument" ;;
    esac
  done
  if [ -n "$node" ]; then
    prepare
    run_launcher recover "$@" ${accept:+"$accept"} ${attempt:+"$attempt"}
  fi
  settings_options '' "$@"
  run_tool boot.RecoverCommand "--sun-misc-unsafe-memory-access=allow$newline-Dlauncher.recover=$typed$newline$options" \
    ${accept:+"$accept"} ${attempt:+"$attempt"}
}

is_cli_command() {
  case $1 in
    topic|produce|consume|search|get|schema|group|queue|schedule|transaction|transactions|streams|node|raft|config|user|acl|quota|events|perf|completion|backup|restore|tier|link|import) return 0 ;;
  esac
  return 1
}

run_command() {
  case "${1:-} ${2:-}" in
    'certs '*) shift; prepare; run_tool boot.CertificateCommand '' "$@" ;;
    'import kafka') shift; prepare; run_tool kafka.migration.ImportCommand '' "$@" ;;
    'config check') shift 2; set -- config-check "$@" ;;
    'raft recover') shift 2; recover_quorum "$@" ;;
    '--version '|'-V ') set -- version ;;
    '--dir '*) if [ $# -gt 2 ]; then first=$2 command=$3; shift 3; set -- "$command" --dir "$first" "$@"; fi ;;
    # options of the command line may come before its command
    -*) for argument in "$@"; do ! is_cli_command "$argument" || run_cli "$@"; done ;;
  esac
  ! is_cli_command "${1:-}" || run_cli "$@"
  command=${1:-help} scope=node
  [ $# -eq 0 ] || shift
  for argument in "$@"; do
    case $argument in --help|-h) command=help ;; --secure) ;; --*) scope=cluster ;; esac
  done
  case $command/$#/${1:-} in */0/|*/2/--dir|*/1/--dir=*) ;; options/*|version/*) die "$command takes no arguments" ;; esac
  case $command/$scope in
    up/node) settings_options secure-node "$@"; exec_node "$options" ;;
    config-check/*) settings_options secure-options "$@"; run_tool boot.ConfigCheckCommand "$options" ;;
    up/*|start/*|restart/*) heap_size >/dev/null; prepare; note_other_variables; run_launcher "$command" "$@" ;;
    # these work even if the sources of a checkout do not compile now
    status/*|stop/*|kill/*|pause/*|resume/*|down/*)
      find_java
      grep -qs boot/launcher/Launcher "$dist/jofka-node.jar" || prepare
      run_launcher "$command" "$@" ;;
    # run_launcher starts each node of a cluster this way, and sends a line once it has noted the pid
    run-node/*) read -r _; find_java; find_cache; JOFKA_HEAP=${JOFKA_HEAP:-512m}; exec_node "$(cat "$1")" </dev/null ;;
    options/*) find_java; find_cache; JOFKA_HEAP=${JOFKA_HEAP:-512m}; run_options ;;
    version/*) find_java; "$JAVA_HOME/bin/java" -version; print_version ;;
    help/*|-h/*|--help/*) usage ;;
    *) usage >&2; die "unknown command '$command'" ;;
  esac
}
