# Starts the test runner of a checkout, tests/runner; sourced by its launcher.

set_maven_options() {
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
}

# The runner runs from a copy, because it builds its own module too.
build_runner() {
  runner=$home/.jofka/runner
  if [ -f "$runner/stamp" ] && [ -z "$(find pom.xml tests/runner/pom.xml tests/runner/src/main -newer "$runner/stamp")" ]; then return; fi
  rm -rf "$runner"
  mkdir -p "$runner"
  run_maven "$runner/build.log" package -pl tests/runner -Ptest-class-path
  cp tests/runner/target/jofka-test-runner.jar "$(tr : '\n' <tests/runner/target/test.classpath | grep junit-platform-launcher)" "$runner"
  # that build has left out the tests of the runner
  rm tests/runner/target/test.classpath
  touch "$runner/stamp"
}

run_tests() {
  find_java
  find_maven
  cd "$home" || exit
  set_maven_options
  build_runner
  remove_stale_messages
  PATH=$home/tests/target/tools/bin:$PATH
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$runner/*" io.jofka.runner.Main "$@"
}
