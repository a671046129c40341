# Finds Java, sets the JVM options of a node, keeps the JVM's startup caches and starts nodes. The launchers of the
# checkout and of the distribution source it, and set:
#   home      the checkout, or the unpacked distribution
#   dist      the folder with jofka-node.jar and libs/
#   programs  the programs that a Java must have

need=25
newline='
'
cache='' native=''

say() { printf '%s\n' "$*" >&2; }
die() { say "jofka: $*"; exit 1; }

# Prints the major version of the Java at $1, or nothing. Reading its release file is faster than starting the JVM.
major() {
  for program in $programs; do
    [ -x "$1/bin/$program" ] || return 0
  done
  if [ -r "$1/release" ]; then
    sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" | head -n 1
    return 0
  fi
  "$1/bin/java" -version 2>&1 | sed -n 's/.*version "\([0-9]*\).*/\1/p' | head -n 1
}

find_java() {
  on_path=$(command -v "${programs##* }" 2>/dev/null || true)
  [ -z "$on_path" ] || on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  for candidate in "$home/runtime" "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* /opt/java/* /opt/jdk* \
      "${HOME:-}"/.sdkman/candidates/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    [ -n "$candidate" ] || continue
    version=$(major "$candidate")
    if [ -n "$version" ] && [ "$version" -ge "$need" ]; then
      JAVA_HOME=$candidate
      export JAVA_HOME
      find_native
      return 0
    fi
  done
  case $programs in *javac*) kind=JDK package=jdk ;; *) kind=Java package=jre ;; esac
  die "no $kind $need or newer found in JAVA_HOME, on the PATH or in the system's JVM folders.
       Install one, for example Eclipse Temurin $need (package temurin-$need-$package), or set JAVA_HOME."
}

# Prints the file for the startup cache of the program $1, which consists of the given jars; prints nothing if no folder
# can hold it. The JVM would run the old classes of a cache after a jar has changed, so the name has a checksum of all.
# It also rejects a cache for copies with new dates, so the checksum covers the date of the first jar. It must not depend
# on paths or on the locale: a release ships its caches in $home/cache.
cache_file() {
  [ -n "${JOFKA_CACHE_DIR-unset}" ] || return 0
  program=$1
  shift
  sums=$({ date -r "$1" +%s || true; cksum "$@" "$JAVA_HOME/release"; } 2>/dev/null | cut -d ' ' -f 1,2 | LC_ALL=C sort)
  name=$program-$(printf '%s\n' "$sums" | cksum | tr ' ' -).aot
  users=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
  if [ -n "${JOFKA_CACHE_DIR+set}" ]; then
    set -- "$JOFKA_CACHE_DIR"
  else
    set -- "${users:+$users/jofka}" /var/cache/jofka
  fi
  for folder in "$@" "$home/cache"; do
    if [ -n "$folder" ] && [ -r "$folder/$name" ]; then printf '%s\n' "$folder/$name"; return 0; fi
  done
  for folder in "$@"; do
    if [ -n "$folder" ] && mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ]; then
      printf '%s\n' "$folder/$name"
      return 0
    fi
  done
}

# Creates the startup cache $1 from a run of Java with the other arguments, in a scratch folder. Other launchers see only
# a complete file. The run has no settings from the environment: with them a node could join a real cluster.
make_cache() (
  name=$(basename "$1")
  cd "$(dirname "$1")" || exit 1
  shift
  scratch=$(mktemp -d "$name.XXXXXX") || exit 1
  trap 'rm -rf "$scratch"' EXIT
  # the shell reports a killed JVM, also when the reader of that output has been killed too
  trap 'exit 1' HUP INT TERM PIPE
  # Without -Xrs, the JVM would still write its cache after Ctrl-C. Adapters are machine code, which the JVM would also
  # run on a processor that lacks their instructions.
  (cd "$scratch" && exec env -i "PATH=$PATH" LC_ALL=C.UTF-8 "$JAVA_HOME/bin/java" -Xrs "-XX:AOTCacheOutput=$name" \
      -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "$@") || exit 1
  [ -s "$scratch/$name" ] && mv "$scratch/$name" . || exit 1
  # keeps the caches of two other builds, and removes what killed launchers have left
  program=${name%%-*}
  find . -name "$program-*.aot.*" -prune -mmin +60 -exec rm -rf {} +
  # shellcheck disable=SC2012
  ls -t "$program"-*.aot | tail -n +4 | while IFS= read -r old; do rm -f "$old"; done
)

# Sets $native to the folder with the codecs' libraries for this machine, if the distribution has them.
find_native() {
  native=''
  # they need glibc
  for musl in /lib/ld-musl-*; do [ ! -e "$musl" ] || return 0; done
  case $(uname -sm) in
    'Linux x86_64') native=$dist/native/linux-x64 ;;
    'Linux aarch64') native=$dist/native/linux-arm64 ;;
  esac
  [ -d "$native" ] || native=''
}

# Options that load the codecs' libraries from $native. Otherwise they are unpacked into the temporary folder, from where
# a hardened machine does not load them.
native_options() {
  [ -n "$native" ] || return 0
  set -- "-Djava.library.path=$native" -Dorg.xerial.snappy.use.systemlib=true "-DZstdNativePath=$native/libzstd-jni.so"
  printf '%s\n' "$@"
}

# Prints the option for the garbage collector $2, by default the serial one, unless $1 or a variable of the JVM selects one: the JVM refuses two.
collector() {
  for option in ${1:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}; do
    case $option in -XX:+Use*GC) return 0 ;; esac
  done
  printf '%s\n' "-XX:+Use${2:-Serial}GC"
}

# Prints JOFKA_HEAP in MiB, or as a percentage.
heap_size() {
  printf '%s\n' "${JOFKA_HEAP:-1g}" | LC_ALL=C awk '
    /^[0-9]+(\.[0-9]+)?%$/ && $0 + 0 > 0 && $0 + 0 <= 100 { print; exit }
    {
      unit = tolower($0)
      if (!sub(/^[0-9]+(\.[0-9]+)? ?/, "", unit) || unit !~ /^([kmgt](i|ib|b)?)?$/) exit 1
      size = ($0 + 0) * (unit ~ /^.b$/ ? 1000 : 1024) ^ (unit == "" ? 0 : index("kmgt", substr(unit, 1, 1))) / 1048576
      if (size < 32) exit 1
      printf "%d\n", size
    }' || die "JOFKA_HEAP=$JOFKA_HEAP must be a size of at least 32 MiB such as 512m, 2Gi or 1.5GB, or a share such as 40%"
}

# Names the variables of other launchers, which people expect to count.
note_other_variables() {
  for name in KAFKA_HEAP_OPTS KAFKA_OPTS JAVA_OPTS; do
    [ -z "$(printenv "$name")" ] || say "note: $name has no effect; use JOFKA_HEAP and JOFKA_OPTS"
  done
}

# Prints the maximum heap of a JVM with the option $1 and JOFKA_OPTS. Only the JVM knows the memory of which it gets a share.
max_heap_mib() {
  sizes=$(printf '%s\n' "${JOFKA_OPTS:-} ${_JAVA_OPTIONS:-}" | tr ' ' '\n' | grep -E '^-(Xmx|XX:MaxHeapSize=|XX:MaxRAM)' || true)
  case $sizes:$1 in
    :-Xmx*) printf '%s\n' "$1" | tr -dc 0-9 ;;
    *) printf '%s\n' "$1" "$sizes" -XX:+PrintFlagsFinal -version | xargs env -i "$JAVA_HOME/bin/java" 2>/dev/null |
      awk '$2 == "MaxHeapSize" { bytes = $4 } END { printf "%d\n", bytes / 1048576 }' ;;
  esac
}

# Prints the garbage collector for a heap of $1 MiB.
node_collector() {
  cores=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1)
  if [ "$1" -gt 1024 ] || { [ "$1" -eq 1024 ] && [ "$cores" -gt 2 ]; }; then echo G1; else echo Serial; fi
}

# docs/internals/decisions/0016-jvm-options.md has the reasons for these options.
jvm_options() {
  size=$(heap_size) || exit 1
  case $size in
    *%) heap=-XX:MaxRAMPercentage=${size%?} ;;
    *) heap=-Xmx${size}m ;;
  esac
  # the JVM does not start if its initial heap exceeds the maximum
  case "${JOFKA_OPTS:-} ${_JAVA_OPTIONS:-}" in
    *-Xmx* | *MaxHeapSize=*) initial=32m ;;
    *) case $size in *% | ???*) initial=96m ;; *) initial=32m ;; esac ;;
  esac
  # the JVM prints a warning if it is asked for large pages that the system does not have
  case $(cat /sys/kernel/mm/transparent_hugepage/enabled 2>/dev/null) in
    *'[always]'* | *'[madvise]'*) pages=-XX:+UseTransparentHugePages ;;
    *) pages='' ;;
  esac
  mib=$(max_heap_mib "$heap")
  gc=$(collector "${JOFKA_OPTS:-}" "$(node_collector "$mib")")
  [ "$gc" != -XX:+UseSerialGC ] || [ "$mib" -lt 200 ] || printf '%s\n' "-XX:MaxNewSize=$((mib / 8))m"
  set -- ${gc:+"$gc"} "-Xms$initial" "$heap" ${pages:+"$pages"} -XX:InlineSmallCode=1000 -XX:+ExitOnOutOfMemoryError \
      -XX:+UnlockDiagnosticVMOptions -XX:TrimNativeHeapInterval=10000 \
      --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true
  printf '%s\n' "$@"
}

# JVM options of a node. The cache is mapped at its original address, so that the nodes of one machine share its pages.
run_options() {
  jvm_options
  native_options
  # a larger heap has no compressed pointers, which the cache needs
  [ -f "$cache" ] && [ "$mib" -le $((31 * 1024)) ] || return 0
  set -- "-XX:AOTCache=$cache" -Xlog:disable -Xlog:all=error:stderr -XX:ArchiveRelocationMode=0
  printf '%s\n' "$@"
}

find_cache() { cache=$(cache_file node "$dist/jofka-node.jar" "$dist"/libs/*.jar); }

# Runs the node once, as a cluster of one, to create the startup cache, which halves the startup time.
train() (
  # the cache serves all heaps that can use one, and the JVM cannot write it with a larger heap
  unset JOFKA_HEAP JOFKA_OPTS
  set -f
  IFS=$newline
  # shellcheck disable=SC2046
  set -- $(jvm_options; native_options) -Djofka.data-dir=data -Dserver.port=0 -Djofka.kafka.port=0 \
      -Djofka.cluster.id=training -Djofka.peer.port=0 -Djofka.boot.train=true -Djofka.boot.train-time=10s -jar "$dist/jofka-node.jar"
  unset IFS
  set +f
  make_cache "$cache" "$@"
)

# The JVM decodes file names with the locale, which cron, systemd and containers do not set or have not installed.
name_files_in_utf8() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}/$(locale charmap 2>/dev/null) in
    C/*|POSIX/*|*/ANSI_X3.4-1968) LC_ALL=C.UTF-8; export LC_ALL ;;
  esac
}

# Replaces the shell with a node. $1 has further JVM options, one per line; they may contain spaces.
exec_node() {
  name_files_in_utf8
  set -f
  # shellcheck disable=SC2086
  all=$(run_options; printf '%s\n' ${JOFKA_OPTS:-} "$1")
  # the launcher's own variable is no setting of a node
  unset JOFKA_CACHE_DIR
  IFS=$newline
  # shellcheck disable=SC2086
  exec "$JAVA_HOME/bin/java" $all -jar "$dist/jofka-node.jar"
}
