package io.jofka.node.queues.machine;

import static io.jofka.node.metadata.config.KeyRow.flag;
import static io.jofka.node.metadata.config.KeyRow.intAtLeast;
import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.config.ConfigCheck.Matching;
import io.jofka.node.metadata.config.ConfigCheck.OneOf;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.metadata.config.GroupConfigs;
import java.util.List;
import java.util.regex.Pattern;

/** The keys in the configuration of groups that apply to queues. Those that begin with {@code queue.} are not Kafka's. */
public final class QueueConfigs implements FeatureRules {
    private static final Pattern RESET = Pattern.compile(
            "latest|earliest|by_duration:P(?=.)(\\d+D)?(T(?=.)(\\d+H)?(\\d+M)?(\\d+(\\.\\d+)?S)?)?",
            Pattern.CASE_INSENSITIVE);

    public static final ConfigKey OFFSET_RESET = row(
                    "share.auto.offset.reset",
                    ValueType.STRING,
                    "latest",
                    new Matching(RESET, "latest, earliest or by_duration:PnDTnHnMn.nS"))
            .honoured(
                    "Where a queue starts in a topic that is added to it. Partitions that are created later start at 0.");
    public static final ConfigKey ISOLATION = row(
                    "share.isolation.level",
                    ValueType.STRING,
                    "read_uncommitted",
                    new OneOf(List.of("read_committed", "read_uncommitted")))
            .honoured("Whether a queue delivers the records of open and aborted transactions.");
    public static final ConfigKey LOCK_DURATION = intAtLeast("share.record.lock.duration.ms", "30000", 1_000)
            .honoured("How long a worker has to acknowledge a record before it is delivered again.");
    public static final ConfigKey MAX_DELIVERIES = intAtLeast("share.delivery.count.limit", "5", 1)
            .honoured("Deliveries after which a record that fails is dead.");
    public static final ConfigKey MAX_LOCKS = intAtLeast("share.partition.max.record.locks", "2000", 100)
            .honoured("Records of one partition that may be locked at the same time.");
    public static final ConfigKey RENEW =
            flag("share.renew.acknowledge.enable", "true").honoured("Whether share consumers may extend their locks.");
    public static final ConfigKey HEARTBEAT_INTERVAL = intAtLeast("share.heartbeat.interval.ms", "5000", 1)
            .honoured("Time between heartbeats of a share consumer, at most a third of the session timeout.");
    public static final ConfigKey SESSION_TIMEOUT = intAtLeast("share.session.timeout.ms", "45000", 1)
            .honoured("Time without a heartbeat after which a share consumer is removed and its records are released.");
    public static final ConfigKey DEAD_LETTER_TOPIC = row(
                    GroupConfigs.DEAD_LETTER_TOPIC,
                    ValueType.STRING,
                    "",
                    new Matching(Pattern.compile("(?!__).*"), "a name that does not begin with __"))
            .honoured(
                    "The topic that gets a copy of each dead record. It needs `errors.deadletterqueue.group.enable=true`.");
    public static final ConfigKey COPY_RECORD = flag("errors.deadletterqueue.copy.record.enable", "false")
            .honoured("Whether a dead letter has the key, value and headers of the record, besides its address.");
    public static final ConfigKey BACKOFF = row(
                    "queue.backoff.ms",
                    ValueType.STRING,
                    "",
                    new Matching(Pattern.compile("(\\d{1,10}( ?, ?\\d{1,10}){0,99})?"), "a list of milliseconds"))
            .honoured(
                    "The delay after the first, second and later failed deliveries. The last value repeats, and each is"
                            + " up to a tenth longer.");
    public static final ConfigKey DELAYS = flag("queue.delays", "false")
            .honoured("Whether records wait for the time in their header `jofka-deliver-at`.");
    public static final ConfigKey KEEP_DEAD =
            flag("queue.keep.dead", "false").honoured("Whether dead records are kept for a redrive, or dropped.");
    public static final ConfigKey ORDER = row(
                    "queue.order", ValueType.STRING, "none", new OneOf(List.of("none", "key")))
            .honoured(
                    "With `key`, the records of a partition that have the same key are delivered one after the other.");
    public static final ConfigKey PAUSED =
            flag("queue.paused", "false").honoured("Whether the queue delivers no records.");

    public static final ConfigKey HOLD = row(
                    "queue.hold.records", ValueType.STRING, "auto", new OneOf(List.of("auto", "true", "false")))
            .honoured(
                    "Whether retention and compaction keep the records that the queue has not finished. With `auto` they do, unless only Kafka clients have named its topics.");
    public static final ConfigKey HOLD_DEAD = row(
                    "queue.hold.dead.ms",
                    ValueType.STRING,
                    "2592000000",
                    new Matching(Pattern.compile("-1|\\d{1,15}"), "milliseconds, or -1"))
            .honoured(
                    "How long the queue holds a dead record, from its death: 30 days by default, or -1 for until it is redriven or discarded.");
    public static final ConfigKey HOLD_FINISHED = row(
                    "queue.hold.finished.ms",
                    ValueType.STRING,
                    "auto",
                    new Matching(Pattern.compile("auto|\\d{1,15}"), "milliseconds, or auto"))
            .honoured(
                    "How long the queue holds a record after it has finished, so that it can be replayed. With `auto`, for its topic's `retention.ms`, unless that topic is compacted or has `retention.bytes`.");
    public static final ConfigKey CONCURRENCY = intAtLeast("queue.concurrency.limit", "0", 0)
            .honoured("Records that all workers together may have locked; 0 for no limit.");
    public static final ConfigKey RATE = intAtLeast("queue.rate.limit", "0", 0)
            .honoured(
                    "The most deliveries to all workers in any `queue.rate.period.ms`; 0 for no limit. After a pause, a fifth of that, and at least one, can go out at once.");
    public static final ConfigKey RATE_PERIOD =
            intAtLeast("queue.rate.period.ms", "1000", 1_000).honoured("The period of `queue.rate.limit`.");

    public static final List<ConfigKey> ALL = List.of(
            OFFSET_RESET,
            ISOLATION,
            LOCK_DURATION,
            MAX_DELIVERIES,
            MAX_LOCKS,
            RENEW,
            HEARTBEAT_INTERVAL,
            SESSION_TIMEOUT,
            DEAD_LETTER_TOPIC,
            COPY_RECORD,
            BACKOFF,
            DELAYS,
            KEEP_DEAD,
            ORDER,
            PAUSED,
            HOLD,
            HOLD_DEAD,
            HOLD_FINISHED,
            CONCURRENCY,
            RATE,
            RATE_PERIOD);

    @Override
    public List<ConfigKey> groupKeys() {
        return ALL;
    }
}
