# Builds the node and the command line tool of a checkout; sourced by its launcher.

find_maven() {
  command -v mvn >/dev/null 2>&1 || die "building requires Maven 3.10 or newer, from maven.apache.org"
}

stale() {
  [ -f "$dist/stamp" ] || return 0
  [ -n "$(find "$home/pom.xml" "$home/api" "$home/openapi" "$home/web-console" "$home/node" \
      \( -name node_modules -o -name target -o -name e2e -o -path '*/src/test' \) -prune \
      -o -type f -newer "$dist/stamp" -print 2>/dev/null | head -n 1)" ]
}

cli_stale() {
  [ -f "$cli/stamp" ] || return 0
  [ -n "$(find "$home/pom.xml" "$home/api" "$home/sdk-java" -type f -newer "$cli/stamp" \
      -not -path '*/target/*' -not -path '*/src/test/*' -not -path '*/examples/*' -print 2>/dev/null | head -n 1)" ]
}

# The generator of protobuf classes skips files that have not changed, but keeps the classes of deleted messages.
remove_stale_messages() {
  for sources in "$home"/node/*/src/main/protobuf; do
    target=${sources%/src/*}/target
    [ -d "$sources" ] || continue
    if [ ! -f "$target/protobuf.stamp" ] || [ -n "$(find "$sources" -newer "$target/protobuf.stamp")" ]; then
      rm -rf "$target/generated-sources/protobuf" "$target/protobuf-maven-plugin"
      mkdir -p "$target"
      touch "$target/protobuf.stamp"
    fi
  done
}

# Runs Maven without tests and linters and prints its steps. $1 is the log file, the rest are Maven's arguments.
run_maven() {
  log=$1
  shift
  began=$(date +%s)
  remove_stale_messages
  {
    code=0
    (cd "$home" && MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m ${MAVEN_OPTS:-}" \
      mvn -B -T 2 -Pquick -Dmaven.test.skip=true -Dcompiler.fork=false "$@" 2>&1) || code=$?
    printf '\nexit code %s\n' "$code"
  } | tee "$log" | awk -v began="$began" '
    function told(text) { "date +%s" | getline now; close("date +%s"); printf "  %3d s  %s\n", now - began, text; fflush() }
    /^\[INFO\] Building Jofka / { sub(/^\[INFO\] Building /, ""); sub(/ [0-9].*/, ""); told($0) }
    /^(\[INFO\] )?Downloaded from / { if (++fetched % 100 == 0) told(fetched " files downloaded") }' >&2
  [ "$(tail -n 1 "$log")" = 'exit code 0' ] || {
    grep -v '^Progress\|^Download' "$log" | tail -n 40 >&2
    die "the build failed; see the full output in $log"
  }
}

build() {
  find_maven
  say "Building the node; the first build also downloads libraries, which takes most of the time ..."
  run_maven "$home/.jofka/build.log" package -pl node -am
  rm -rf "$dist.new"
  mkdir -p "$dist.new"
  cp "$home/node/target/jofka-node.jar" "$dist.new/"
  cp -r "$home/node/target/libs" "$dist.new/libs"
  [ ! -d "$home/.jofka/manual" ] || "$JAVA_HOME/bin/jar" --update --file "$dist.new/jofka-node.jar" -C "$home/.jofka" manual
  touch "$dist.new/stamp"
  rm -rf "$dist"
  mv "$dist.new" "$dist"
  find_cache
  [ -n "$cache" ] || return 0
  say "Creating the startup cache ..."
  train >"$home/.jofka/train.log" 2>&1 ||
    say "note: the startup cache could not be created (see .jofka/train.log); the node starts without it"
}

# The next build of the node, and all later ones, contain these pages.
build_manual() {
  say "Building the manual ..."
  "$home/deploy/site/build" "$home/.jofka/manual"
  rm -f "$dist/stamp"
}

build_cli() {
  find_maven
  mkdir -p "$home/.jofka"
  say "Building the command line tool ..."
  run_maven "$home/.jofka/build-cli.log" package -pl sdk-java/cli -am
  rm -rf "$cli"
  mkdir -p "$cli"
  cp "$home/sdk-java/cli/target/jofka-cli.jar" "$cli/"
  cp -r "$home/sdk-java/cli/target/libs" "$cli/libs"
  touch "$cli/stamp"
  find_cli_cache
  [ -z "$cli_cache" ] || train_cli >"$home/.jofka/train-cli.log" 2>&1 || true
}

install_sdk() {
  find_maven
  mkdir -p "$home/.jofka"
  say "Installing the Java SDK and the library for tests into the local Maven repository ..."
  run_maven "$home/.jofka/install.log" install -pl sdk-java/slim,sdk-java/streams,sdk-java/messaging,sdk-java/spring,sdk-java/test -am "$@"
  say "Installed io.jofka:jofka-sdk:$(print_version | sed 's/.* //'), jofka-sdk-slim, jofka-streams, jofka-messaging, jofka-spring-boot-starter and jofka-test"
}

# With JOFKA_AS_BUILT set, stale classes are not built again: the failure lab restarts nodes as they are.
prepare() {
  find_java
  mkdir -p "$home/.jofka"
  if [ -z "${JOFKA_AS_BUILT:-}" ] && stale; then build; fi
  find_cache
}

prepare_cli() {
  find_java
  if [ -z "${JOFKA_AS_BUILT:-}" ] && cli_stale; then build_cli; fi
  find_cli_cache
}
