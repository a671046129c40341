# What `up --secure` makes: certificates, the first user and settings for clients; sourced by the launchers.

# The host that clients connect to, if it is not localhost.
host=''

# Makes what is missing in the folder $1 for the nodes $2, $3, ...; clients reach Kafka at port $kafka_port.
make_security() {
  safe=$1
  shift
  certificates "$safe" "$@" --admin >/dev/null
  safe=$(cd "$safe" && pwd)
  [ -f "$safe/mode" ] ||
    say "note: $safe/mode is missing, so by default ACLs are off and every user may do everything; write enforce into it to turn them on"
  (umask 077
    cat >"$safe/client.properties" <<CLIENT
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="$(cat "$safe/admin.password")";
ssl.truststore.type=PEM
ssl.truststore.location=$safe/ca.crt
CLIENT
    cat >"$safe/kcat.conf" <<CLIENT
metadata.broker.list=${host:-localhost}:$kafka_port
security.protocol=sasl_ssl
ssl.ca.location=$safe/ca.crt
sasl.mechanisms=SCRAM-SHA-512
sasl.username=admin
sasl.password=$(cat "$safe/admin.password")
CLIENT
  )
}

# Folders without the file are from before ACLs existed: their users may do everything.
security_mode() {
  cat "$safe/mode" 2>/dev/null || echo authenticated
}

# Prints the options of node $1, one per line. They are defaults: any other source of a setting overrides them.
security_options() {
  printf -- '-Dlauncher.default.%s\n' "jofka.tls.dir=$safe/node-$1" "jofka.security.mode=$(security_mode)" \
      jofka.security.super-users=User:admin "jofka.security.bootstrap-file=$safe/users"
  [ ! -f "$safe/protect-typed-topics" ] || printf '%s\n' -Dlauncher.default.jofka.registry.protect-typed-topics=true
}

# Secures a single node, whose settings are in $options. Adds the defaults to $options.
secure_node() {
  values=$(run_tool boot.ConfigCheckCommand "$options$newline-Dlauncher.default.jofka.security.mode=enforce" \
        --values server.node-id server.address server.port jofka.kafka.port \
        jofka.tls.dir jofka.security.bootstrap-file jofka.security.super-users) || exit 1
  { read -r node; read -r host; read -r rest_port; read -r kafka_port; read -r keys; read -r users; read -r supers; } <<TXT || true
$values
TXT
  case $host in 0.0.0.0|::|'[::]'|127.0.0.1|localhost) host='' ;; esac
  make_security security "$node${host:+=$host}"
  case $host in *:*) host=[$host] ;; esac
  options=$options$newline$(security_options "$node")
  print_connections "$rest_port"
  [ -z "$keys" ] || [ "$(cd "$keys" 2>/dev/null && pwd)" = "$safe/node-$node" ] ||
    say "note: jofka.tls.dir=$keys is set; clients need its authority instead of $shown/ca.crt"
  [ -z "$users" ] || cmp -s "$users" "$safe/users" || say "note: the first users come from $users, not from $shown/users"
  case ${supers:-User:admin} in *User:admin|*User:admin[!A-Za-z0-9._@-]*) ;; *) say "note: admin is not among the super users $supers" ;; esac
}

# Prints a path for use in a shell command.
quoted() {
  case $1 in
    *[!A-Za-z0-9_./-]*) printf "'%s'" "$(printf %s "$1" | sed "s/'/'\\\\''/g")" ;;
    *) printf %s "$1" ;;
  esac
}

# Prints how clients connect to the REST port $1 and the Kafka port $kafka_port.
print_connections() {
  printf '%s\n' "server=https://${host:-localhost}:$1" ca=ca.crt user=admin password-file=admin.password >"$safe/profile"
  shown=${safe#"$PWD/"}
  authority=$(quoted "$shown/ca.crt")
  password=$(quoted "$shown/admin.password")
  cat >&2 <<TXT
Clients log in as admin; the password is in $shown/admin.password.
  REST     curl --cacert $authority -u "admin:\$(cat $password)" https://${host:-localhost}:$1/api/v1/topics
  Console  https://${host:-localhost}:$1/console  (import $shown/ca.crt into the browser, or accept its warning)
  kcat     kcat -F $(quoted "$shown/kcat.conf") -L
  Kafka    kafka-topics.sh --bootstrap-server ${host:-localhost}:$kafka_port --command-config $(quoted "$shown/client.properties") --list
  CLI      export JOFKA_PROFILE=$(quoted "$shown/profile")
           $me topic list
TXT
}
