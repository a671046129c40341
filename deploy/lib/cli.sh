# Runs the command line tool (sdk-java/cli); sourced by the launchers, which set $cli, the folder with jofka-cli.jar and
# libs/.

# The names of other libraries contain their versions, so only our own jars need a checksum.
find_cli_cache() { cli_cache=$(cache_file cli "$cli/jofka-cli.jar" "$cli"/libs/jofka-*.jar); }

# A cache with the loaded classes of a short run saves most of the startup time.
train_cli() {
  make_cache "$cli_cache" -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp "$cli/jofka-cli.jar" io.jofka.cli.Training
}

run_cli() {
  prepare_cli
  terminal=
  [ ! -t 0 ] || terminal=in
  [ ! -t 1 ] || terminal="$terminal,out"
  [ ! -t 2 ] || terminal="$terminal,err"
  name_files_in_utf8
  # only measurements and backups run long enough for the optimising compiler
  tier=-XX:TieredStopAtLevel=1
  case " $* " in *' perf '* | *' backup '* | *' restore '*) tier=-XX:TieredStopAtLevel=4 ;; esac
  # shellcheck disable=SC2046
  set -- $(collector '') "$tier" -Xms16m -Xmx512m --enable-native-access=ALL-UNNAMED \
      "-Djofka.terminal=$terminal" -cp "$cli/jofka-cli.jar" io.jofka.cli.Main "$@"
  # the image has this link, which leads to a file if its node is secure
  [ ! -r "$home/default-profile" ] || set -- "-Djofka.default-profile=$(readlink -f "$home/default-profile")" "$@"
  if [ -n "$native" ]; then
    set -- "-Djava.library.path=$native" -Dorg.xerial.snappy.use.systemlib=true "-DZstdNativePath=$native/libzstd-jni.so" "$@"
  fi
  if [ -f "$cli_cache" ]; then
    set -- "-XX:AOTCache=$cli_cache" -Xlog:disable -Xlog:all=error:stderr \
        -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 "$@"
  fi
  exec "$JAVA_HOME/bin/java" "$@"
}
