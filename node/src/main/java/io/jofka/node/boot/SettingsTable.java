package io.jofka.node.boot;

import static io.jofka.node.settings.Setting.DAY_MS;
import static io.jofka.node.settings.Setting.duration;
import static io.jofka.node.settings.Setting.flag;
import static io.jofka.node.settings.Setting.number;
import static io.jofka.node.settings.Setting.path;
import static io.jofka.node.settings.Setting.size;
import static io.jofka.node.settings.Setting.text;

import io.jofka.node.settings.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Every configuration key of the platform and the features. docs/reference/config.md is generated from it. */
final class SettingsTable {
    /** Prefix of our own keys: one that is not in the table is an error. */
    static final String PREFIX = "jofka.";

    private static final long GIB = 1L << 30;
    private static final long MIB = 1L << 20;

    private static final List<Setting> OF_PLATFORM = List.of(
            number("server.node-id", 1, 0, Integer.MAX_VALUE, "Id of this node. Must be unique in the cluster."),
            text(
                    "server.address",
                    "127.0.0.1",
                    "Address that all listeners bind to. Also advertised to clients unless jofka.advertised-address is"
                            + " set; 0.0.0.0 stands for all interfaces. With 127.0.0.1, REST and Kafka also listen on ::1."),
            number(
                    "server.port",
                    8080,
                    0,
                    65_535,
                    "Port for REST, OpenAPI, health checks and metrics; 0 picks a free port."),
            text(
                    "server.roles",
                    "auto",
                    "Roles of this node: auto, both, broker or controller. auto: a broker, and a controller if"
                            + " server.cluster.peers is empty or names it."),
            text(
                    "server.cluster.peers",
                    "",
                    "Controllers of the cluster as id@host:port,... with their internal ports: 1, 3 or 5, the same on"
                            + " every node. Empty: this node is the only controller."),
            text(
                    "jofka.cluster.id",
                    "",
                    "Name of the cluster, the same on all nodes. Required if server.cluster.peers names other nodes."),
            path("jofka.data-dir", "data", "Directory for all data of this node; created if missing."),
            text("jofka.rack", "", "Rack or zone of this node. Replicas are spread across racks."),
            text(
                    "jofka.advertised-address",
                    "",
                    "Host name advertised to clients. Empty: server.address, or the host name of this machine if that"
                            + " is 0.0.0.0."),
            text(
                    "jofka.peer.advertised-address",
                    "",
                    "Host name at which other nodes reach this node, if server.cluster.peers does not name it. Empty:"
                            + " the host name advertised to clients or, if that is localhost, the one of this machine."),
            text(
                    "jofka.listeners",
                    "",
                    "More Kafka listeners as kafka-NAME=PLAINTEXT://address:port@advertised-host:port,... or with SSL"
                            + " instead of PLAINTEXT. Clients get the addresses of the listener that they connect to."
                            + " kafka replaces the listener of jofka.kafka.port."),
            text(
                    "jofka.kafka.outside",
                    "",
                    "Opens a second Kafka listener, named kafka-outside, that advertises exactly this host and port"
                            + " and listens on the same port. {node} stands for the node's id:"
                            + " kafka-{node}.example.com:9094."),
            number(
                    "jofka.rest.advertised-port",
                    0,
                    0,
                    65_535,
                    "REST port advertised to clients, if a container or proxy maps it. 0: the port that the node"
                            + " listens on."),
            number(
                    "jofka.kafka.advertised-port",
                    0,
                    0,
                    65_535,
                    "Kafka port advertised to clients, if a container or proxy maps it. 0: the port that the node"
                            + " listens on."),
            flag(
                    "jofka.security.allow-anonymous",
                    false,
                    "Allows a bind address other than loopback, although clients are not authenticated. Also lets callers without a login do what User:* and allow-if-no-acl allow."),
            path(
                    "jofka.tls.dir",
                    "",
                    "Directory with tls.crt and tls.key, or tls.p12 and tls.password, and optionally ca.crt. REST and"
                            + " Kafka clients then use TLS; see docs/operate/security.md. Changed files are used within 10"
                            + " seconds."),
            text(
                    "jofka.peer.tls",
                    "false",
                    "true: encrypts the connections between nodes, and accepts only nodes with a certificate of this"
                            + " cluster. Needs jofka.tls.dir with a certificate authority. optional: also talks to nodes"
                            + " that do not, while a cluster changes to TLS node by node."),
            path(
                    "jofka.peer.tls-dir",
                    "",
                    "Directory like jofka.tls.dir with another certificate for the connections between nodes."),
            text(
                    "jofka.security.mode",
                    "off",
                    "off: anyone may do everything. authenticated: clients must log in, over REST with Basic"
                            + " authentication and over Kafka with SASL; every user may do everything. enforce: the ACLs"
                            + " decide what users may do. observe: as off, but reports what"
                            + " the ACLs deny. See docs/operate/security.md."),
            text(
                    "jofka.security.super-users",
                    "",
                    "Principals that may do everything, whatever the ACLs say, separated by semicolons:"
                            + " User:admin for a password or a certificate, Token:ann or Group:admins for tokens."),
            flag("jofka.security.allow-if-no-acl", false, "Allows every user to use a resource that no ACL names."),
            text(
                    "jofka.tls.principal",
                    "",
                    "Makes the certificates of clients a login: Kafka's rules that map the distinguished name to a"
                            + " user, or DEFAULT for the whole name. Empty: certificates do not name users."),
            path(
                    "jofka.security.bootstrap-file",
                    "",
                    "File with lines of the form user:password. The node creates these users if the cluster has none."),
            text(
                    "jofka.logging.format",
                    "text",
                    "Format of the log: text, or json for one object per line; see docs/operate/operate.md."),
            flag(
                    "jofka.boot.train",
                    false,
                    "Starts the node, runs a short workload and stops, so that the JVM can write its startup cache. Needs an empty data directory."),
            duration(
                    "jofka.boot.train-time",
                    "0s",
                    0,
                    DAY_MS,
                    "How long that workload is repeated, so that the cache also gets method profiles."),
            flag(
                    "jofka.lab.enabled",
                    false,
                    "Opens the failure lab (/api/v1/lab), which disrupts and kills nodes on purpose; see docs/operate/lab.md."),
            text(
                    "jofka.lab.supervisor",
                    "",
                    "Program that the failure lab runs as `PROGRAM resume NODE` and `PROGRAM restart NODE`; `./jofka up"
                            + " --lab` sets it."),
            number("jofka.kafka.port", 9092, 0, 65_535, "Port for the Kafka protocol; 0 picks a free port."),
            number(
                    "jofka.peer.port",
                    9190,
                    0,
                    65_534,
                    "Internal port for traffic between nodes (gRPC). The next port is used too, so 65535 is not"
                            + " allowed. Opened only if jofka.cluster.id is set."),
            number(
                    "jofka.kafka.max-connections",
                    12_000,
                    1,
                    1_000_000,
                    "Maximum number of open connections on the Kafka port."),
            size("jofka.kafka.max-frame", "100MiB", 1024, GIB, "Maximum size of a request on the Kafka port."),
            size(
                    "jofka.kafka.max-in-flight",
                    "256MiB",
                    MIB,
                    64 * GIB,
                    "Maximum memory for requests across all connections. At the limit, the node stops reading until"
                            + " memory is free."),
            duration(
                    "jofka.kafka.idle",
                    "10m",
                    1000,
                    DAY_MS,
                    "Time without a request after which a connection is closed."),
            duration(
                    "jofka.kafka.read-timeout",
                    "30s",
                    100,
                    DAY_MS,
                    "Maximum time from the first to the last byte of a request, plus one second for each 64 KiB of"
                            + " it."),
            text(
                    "jofka.rest.allowed-hosts",
                    "",
                    "Names accepted in the Host header in addition to the node's own, separated by commas. See"
                            + " docs/operate/browsers.md for those that need no entry."),
            text(
                    "jofka.rest.allowed-origins",
                    "",
                    "Other origins whose pages may read from this node and send changes to it (CORS), such as https://shop.example.com, separated by commas. No wildcards."),
            text(
                    "jofka.rest.trusted-proxies",
                    "",
                    "Addresses or ranges of proxies, such as 10.0.0.0/8, separated by commas. Their X-Forwarded-For names the client for ACLs, the audit log and the limit on failed logins."),
            number(
                    "jofka.rest.max-connections",
                    12_000,
                    1,
                    1_000_000,
                    "Maximum number of open connections on the REST port."),
            number(
                    "jofka.rest.max-concurrent",
                    2_000,
                    1,
                    1_000_000,
                    "Maximum number of HTTP requests served at the same time."),
            size(
                    "jofka.rest.max-body",
                    "32MiB",
                    1024,
                    GIB,
                    "Maximum size of an HTTP request body, before and after decompression. NDJSON streams and files are limited to 1 TiB instead."),
            size("jofka.rest.max-headers", "16KiB", 1024, MIB, "Maximum size of the headers of a request."),
            duration(
                    "jofka.rest.idle",
                    "11m",
                    1000,
                    DAY_MS,
                    "Time without a request after which an HTTP connection is closed. It should exceed that of a load balancer."),
            duration(
                    "jofka.rest.read-timeout",
                    "30s",
                    100,
                    DAY_MS,
                    "Maximum wait for the next bytes of a request body. A body that takes longer in total must arrive"
                            + " at 1,000 bytes per second or more."),
            number(
                    "jofka.rest.max-streams",
                    3_000,
                    1,
                    10_000,
                    "Maximum number of open server-sent event and NDJSON streams."),
            flag(
                    "jofka.rest.trace-headers",
                    false,
                    "Copies the headers traceparent and tracestate of a produce request to its records."),
            size(
                    "jofka.log.journal-size",
                    "256MiB",
                    0,
                    16 * GIB,
                    "Maximum size of the journal, which flushes the new records of all partitions at once; at most a sixteenth of the disk. 0 flushes each log by itself."),
            number("jofka.log.force-threads", 2, 1, 64, "Number of threads that flush log files to disk."),
            number(
                    "jofka.log.max-open-files",
                    0,
                    0,
                    1_000_000,
                    "Maximum number of segment files kept open, at least 16. 0: derived from the open file limit of the"
                            + " process, up to 20000."),
            duration("jofka.log.retention-interval", "30s", 100, DAY_MS, "Interval at which retention is applied."),
            duration("jofka.log.compaction-interval", "15s", 100, DAY_MS, "How often logs are checked for compaction."),
            duration(
                    "jofka.log.checkpoint-interval",
                    "10s",
                    100,
                    DAY_MS,
                    "How often recovery points are written. Limits the recovery work after a crash."),
            duration(
                    "jofka.log.flush-interval",
                    "30s",
                    100,
                    DAY_MS,
                    "How often writes in the page cache are flushed to disk in the background."),
            duration(
                    "jofka.log.scrub-interval",
                    "7d",
                    0,
                    365 * DAY_MS,
                    "How often each log is read in the background to find damage. 0: only on request."),
            size(
                    "jofka.log.reserve",
                    "256MiB",
                    0,
                    64 * GIB,
                    "Disk space that records leave free for metadata and restarts; at most a quarter of the disk."),
            duration(
                    "jofka.log.producer-expiry",
                    "1d",
                    1000,
                    365 * DAY_MS,
                    "Time without writes after which an idempotent producer is forgotten."),
            number("jofka.log.queue", 1_024, 1, 1_000_000, "Maximum number of commands queued for one partition."),
            duration("jofka.controller.election", "300ms", 50, DAY_MS, "Raft election timeout."),
            duration("jofka.controller.fetch", "1s", 50, DAY_MS, "Raft fetch timeout."),
            duration(
                    "jofka.controller.heartbeat",
                    "500ms",
                    10,
                    60_000,
                    "How often a node sends a heartbeat to the controller; at least twice within the session timeout."),
            duration(
                    "jofka.controller.session",
                    "1500ms",
                    20,
                    DAY_MS,
                    "Session timeout: time without a heartbeat after which the controller fences a node and elects new"
                            + " leaders."),
            duration(
                    "jofka.controller.balance-interval",
                    "10s",
                    100,
                    DAY_MS,
                    "How often leadership is returned to preferred leaders."),
            duration(
                    "jofka.replica.lag-max",
                    "10s",
                    100,
                    3_600_000,
                    "Time after which a follower that has not caught up leaves the in-sync replicas."),
            duration(
                    "jofka.replica.handover-timeout",
                    "2s",
                    100,
                    60_000,
                    "How long a leader pauses its appends before a planned change, so that its followers get all records with acks=1."),
            duration(
                    "jofka.health.sync-max",
                    "10m",
                    0,
                    DAY_MS,
                    "After a start, /health/ready waits until the node is online and all its replicas are in sync, but"
                            + " not longer than this."),
            size(
                    "jofka.controller.snapshot-bytes",
                    "20MiB",
                    1024,
                    GIB,
                    "Bytes of new metadata records after which a snapshot is taken."),
            duration(
                    "jofka.controller.snapshot-interval",
                    "1h",
                    1000,
                    365 * DAY_MS,
                    "Maximum time between metadata snapshots."),
            number(
                    "jofka.controller.max-partitions",
                    200_000,
                    1,
                    200_000,
                    "Maximum number of partitions in the cluster."));

    /** Without the settings of named issuers, which exist as far as the operator names them. */
    static final List<Setting> ALL = Stream.of(
                    OF_PLATFORM.stream(),
                    IssuerSettings.UNNAMED.settings().stream(),
                    Features.ALL.stream().flatMap(feature -> feature.settings().stream()))
            .flatMap(Function.identity())
            .toList();

    private static final Map<String, Setting> BY_KEY =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Setting::key, Function.identity()));

    private SettingsTable() {}

    /** All settings, with those of each issuer that one of these keys or environment variables names. */
    static List<Setting> including(Iterable<String> keysOrVariables) {
        Stream<Setting> named = StreamSupport.stream(keysOrVariables.spliterator(), false)
                .flatMap(key -> IssuerSettings.of(key).stream())
                .distinct()
                .sorted(Comparator.comparing(IssuerSettings::name))
                .flatMap(issuer -> issuer.settings().stream());
        return Stream.concat(ALL.stream(), named).toList();
    }

    static Optional<Setting> find(String key) {
        return Optional.ofNullable(BY_KEY.get(key))
                .or(() -> IssuerSettings.of(key).stream()
                        .flatMap(issuer -> issuer.settings().stream())
                        .filter(setting -> setting.key().equals(key))
                        .findFirst());
    }

    static boolean is(String key, Setting.Kind kind) {
        return find(key).filter(setting -> setting.kind() == kind).isPresent();
    }

    static Setting byKey(String key) {
        return find(key).orElseThrow(() -> new IllegalArgumentException("unknown setting " + key));
    }
}
