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

# Prints the directories of all Maven modules.
modules() { sed -n 's,.*<module>\(.*\)</module>.*,\1,p' pom.xml; }

# Prints the directory of the module that is named by its directory or by the last part of it.
module_named() {
  modules | grep -xF -e "${1%/}" || modules | awk -F/ -v name="${1%/}" '$NF == name' | grep . ||
    die "there is no module '$1'; these exist: $(modules | tr '\n' ' ')"
}

# Prints the files that differ from the upstream branch or, without one, from the last commit.
changed_files() {
  base=$(git merge-base HEAD '@{upstream}' 2>/dev/null) || base=HEAD
  git -c core.quotePath=false diff --name-only --no-renames "$base"
  git -c core.quotePath=false ls-files --others --exclude-standard
}

# Prints the changed files, and the sources that read them without a Maven dependency.
affected_files() {
  changed_files | while read -r file; do
    printf '%s\n' "$file"
    case $file in
      *.md) git grep -lF "$file\"" -- '*/src/test/java/*' || true; git ls-files '*/PagesIT.java' ;;
      openapi/openapi.yaml) echo web-console/package.json ;;
      tests/src/test/resources/kafka/*) git ls-files '*/KafkaComparisonIT.java' '*/ScenarioCoverageIT.java' ;;
      node/src/test/java/io/jofka/node/counters/*) git ls-files '*/ExampleFeatureIT.java' ;;
    esac
  done | sort -u
}

# Prints the modules that have the files on standard input. Tests in node check pages and scripts, which are in no module.
modules_of_files() {
  awk -v all="$(modules | tr '\n' ' ')" '
    BEGIN { count = split(all, module, " ") }
    $0 == "pom.xml" { for (i = 1; i <= count; i++) print module[i]; next }
    {
      found = ""
      for (i = 1; i <= count; i++) if (index($0, module[i] "/") == 1 && length(module[i]) > length(found)) found = module[i]
      print (found == "" ? "node" : found)
    }' | sort -u
}

# Prints the given modules and all that depend on them.
with_dependents() {
  names=$(for module in "$@"; do sed -n 's,^  \(<artifactId>.*</artifactId>\)$,\1,p' "$module/pom.xml"; done)
  found=$(for module in $(modules); do if grep -qF "$names" "$module/pom.xml"; then echo "$module"; fi; done)
  # shellcheck disable=SC2086 # a list of names
  if [ "$(printf '%s\n' "$found" | wc -l)" -gt $# ]; then with_dependents $found; else printf '%s\n' "$found"; fi
}

# Prints the test classes among the files on standard input, as a list for Maven.
class_list() { sed -n 's,.*/src/test/java/\(.*\)\.java$,\1,p' | paste -sd, -; }

# Prints Maven's arguments that run the unit tests and simulations of the given modules, and none of those that they need.
select_modules() {
  classes=$(for module in "$@"; do
    find "$module/src/test/java" -name '*Test.java' -o -name '*Sim.java' -o -name '*Fuzz.java' 2>/dev/null || true
  done | class_list)
  echo "-pl $(echo "$@" | tr ' ' ,) -am -Dtest=${classes:-none} -Dsurefire.failIfNoSpecifiedTests=false"
}

# Sets $selection to Maven's goal and arguments for the module $1.
select_module() {
  module=$(module_named "$1") || exit 1
  case $module in
    tests|web-console*) selection="verify $(select_modules "$module")" ;;
    *) selection="test $(select_modules "$module") -Dconsole.skip=true" ;;
  esac
}

# The same for what has changed. Of the black-box tests, it takes those that have changed and a few that use all faces.
select_changed() {
  git rev-parse HEAD >/dev/null 2>&1 || die "--changed needs a Git repository"
  changed=$(affected_files | modules_of_files)
  [ -n "$changed" ] || { say "No file has changed."; exit 0; }
  # shellcheck disable=SC2086 # a list of names
  affected=$(with_dependents $changed)
  say "Testing $(printf '%s\n' "$affected" | tr '\n' ' ')"
  boxes=$(affected_files | grep '^tests/.*IT\.java$' | class_list)
  # shellcheck disable=SC2086
  selection="verify $(select_modules $affected) -Dit.test=ClientsIT,ReadmeIT,SdkPagesIT${boxes:+,$boxes}"
}

run_tests() {
  find_java
  find_maven
  cd "$home" || exit
  # Maven runs too briefly for the C2 compiler, and its libraries would make the JVM warn of sun.misc.Unsafe
  options='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m --sun-misc-unsafe-memory-access=allow'
  # the compiler needs less processor time with a simple collector, room for its garbage and large pages
  options="$options $(collector "${MAVEN_OPTS:-}") -XX:InitialRAMPercentage=6"
  options="$options -XX:+UseTransparentHugePages -XX:+IgnoreUnrecognizedVMOptions -Xlog:pagesize=off"
  # Error Prone runs inside Maven
  for package in api file main model parser processing tree util; do
    options="$options --add-exports=jdk.compiler/com.sun.tools.javac.$package=ALL-UNNAMED"
  done
  for package in code comp; do options="$options --add-opens=jdk.compiler/com.sun.tools.javac.$package=ALL-UNNAMED"; done
  export MAVEN_OPTS="$options ${MAVEN_OPTS:-}"
  selection=verify
  case ${1:--} in
    --changed) shift; select_changed ;;
    -*) ;;
    *) select_module "$1"; shift ;;
  esac
  for argument in "$@"; do
    if [ "${previous:-}" != -pl ] && (module_named "$argument") >/dev/null 2>&1; then
      die "name one module, before all options: $me test MODULE [OPTION...]"
    fi
    previous=$argument
  done
  remove_stale_messages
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
    (watch_tests "${TEST_MINUTES:-87}" "$maven" &)
    # shellcheck disable=SC2086 # a list of arguments
    exec mvn -B -ntp -T 3 $selection -Dcompiler.fork=false -Dunit.forks=2 -Dit.forks=4 -Dpaired.forks=2 "$@"
  ) || code=$?
  print_slowest
  seconds=$(($(date +%s) - began_tests))
  if [ "$code" = 0 ]; then verdict=passed; else verdict=failed; fi
  say "The tests $verdict after $((seconds / 60)) min $((seconds % 60)) s."
  exit "$code"
}
