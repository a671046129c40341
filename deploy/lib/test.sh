# Runs the tests of a checkout; sourced by its launcher.

# Prints the ids of all processes below $1.
descendants() {
  ps -A -o pid= -o ppid= | awk -v root="$1" '
    { parent[$1] = $2 }
    END { for (pid in parent) for (up = parent[pid]; up > 1; up = parent[up]) if (up == root) { print pid; break } }'
}

# After $1 minutes, prints the threads of all JVMs below the process $2 and ends them. Returns when $2 has ended.
watch_tests() {
  deadline=$(($(date +%s) + $1 * 60))
  while [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
    kill -0 "$2" 2>/dev/null || return 0
  done
  say "jofka: the tests have not ended within $1 minutes (TEST_MINUTES). These threads were running:"
  victims=$(descendants "$2")
  dump=$(mktemp)
  for pid in $victims; do
    case $(ps -o comm= -p "$pid") in *java*) ;; *) continue ;; esac
    say "--- process $pid: $(ps -o args= -p "$pid" | tail -c 200)"
    : >"$dump"
    # unlike Thread.print, this includes virtual threads
    "$JAVA_HOME/bin/jcmd" "$pid" Thread.dump_to_file -overwrite "$dump" >/dev/null 2>&1 || say "it does not respond"
    cat "$dump" >&2
  done
  rm -f "$dump"
  # shellcheck disable=SC2086 # a list of numbers
  kill -KILL $victims "$2" 2>/dev/null || true
}

report_folders() {
  find "$home" -name node_modules -prune -o -type d \( -name surefire-reports -o -name failsafe-reports \) -print -prune
}

print_slowest() {
  say "The slowest test classes:"
  report_folders | while read -r folder; do
    cat "$folder"/*.txt 2>/dev/null | sed -n 's/^Tests run: .*Time elapsed: \([0-9.,]*\) s.* in io\.jofka\.\(.*\)/\1 \2/p'
  done | tr -d , | sort -rn | head -n 20 | awk '{ printf "  %5.0f s  %s\n", $1, $2 }' >&2
}

run_tests() {
  find_java
  find_maven
  cd "$home" || exit
  # Maven runs too briefly for the C2 compiler, and its libraries would make the JVM warn of sun.misc.Unsafe
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m --sun-misc-unsafe-memory-access=allow ${MAVEN_OPTS:-}"
  began_tests=$(date +%s)
  if [ "${1:-}" = --all ]; then
    shift
    set -- -Pall "$@"
    tests/prepare
    # without its list of sources, Maven compiles again, and so lints, what a quick build has compiled
    find "$home" -name node_modules -prune -o -path '*/target/maven-status/*' -name inputFiles.lst -exec rm {} +
  else
    set -- -Pquick -Dseeds.percent=20 "$@"
  fi
  PATH=$home/tests/target/tools/bin:$PATH
  report_folders | while read -r folder; do rm -rf "$folder"; done
  code=0
  # Maven stays in the foreground, where Ctrl-C reaches it. Unit tests keep their cores busy; black-box tests often wait.
  (
    maven=$(exec sh -c 'echo $PPID')
    (watch_tests "${TEST_MINUTES:-80}" "$maven" &)
    exec mvn -B -ntp -T 3 verify -Dprotobuf.compiler.incremental=false -Dunit.forks=2 -Dit.forks=4 "$@"
  ) || code=$?
  print_slowest
  seconds=$(($(date +%s) - began_tests))
  if [ "$code" = 0 ]; then verdict=passed; else verdict=failed; fi
  say "The tests $verdict after $((seconds / 60)) min $((seconds % 60)) s."
  exit "$code"
}
