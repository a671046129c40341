package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.machine.QueueSettings;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The definitions and configurations of all queues, from the metadata. Thread-safe. */
public final class QueueCatalog {
    static final String TABLE = "queues";

    private static final int CATCH_UP_MS = 1_000;

    /** The rows of one revision. */
    record Rows(FeatureTable table, NavigableMap<String, Definition> byName, Map<Long, String> names) {}

    private final MetadataImages images;
    private final EffectiveConfigs configs;
    private volatile Rows last = new Rows(FeatureTable.EMPTY, new TreeMap<>(), Map.of());

    QueueCatalog(MetadataImages images, EffectiveConfigs configs) {
        this.images = images;
        this.configs = configs;
    }

    Rows rows(ClusterImage image) {
        FeatureTable table = image.table(TABLE);
        Rows known = last;
        if (known.table().revision() != table.revision()) {
            known = new Rows(table, new TreeMap<>(), new HashMap<>());
            for (Map.Entry<String, ByteString> row : table.rows().entrySet()) {
                Definition definition = Ids.parse(Definition.parser(), row.getValue());
                known.byName().put(row.getKey(), definition);
                known.names().put(definition.getId(), row.getKey());
            }
            last = known;
        }
        return known;
    }

    /** Sorted by name. */
    public List<QueueRef> all() {
        return rows(images.current()).byName().entrySet().stream()
                .map(row -> new QueueRef(row.getKey(), row.getValue()))
                .toList();
    }

    /** Looks the queue up in this node's current image, which may be stale. */
    public Optional<QueueRef> known(String name) {
        return Optional.ofNullable(rows(images.current()).byName().get(name)).map(found -> new QueueRef(name, found));
    }

    /** Also finds a queue that another node has just created. May block. */
    public Optional<QueueRef> find(String name) {
        return known(name).or(() -> images.catchUp(CATCH_UP_MS) ? known(name) : Optional.empty());
    }

    /** Like {@link #find}, or throws a problem. */
    public QueueRef get(String name) {
        return find(name)
                .orElseThrow(() -> new ProblemException(
                        Fault.UNKNOWN_QUEUE, "Queue '" + Parameters.abbreviate(name) + "' does not exist."));
    }

    public String value(String queue, ConfigKey key) {
        return value(images.current(), queue, key);
    }

    private String value(ClusterImage image, String queue, ConfigKey key) {
        return configs.groupValue(image, queue, key).orElse(key.defaultValue()).strip();
    }

    /** The keys that are set for this name. */
    public Map<String, String> ownConfigs(String queue) {
        return images.current().nodeConfigs(NamedConfigs.GROUP.key(queue));
    }

    public QueueSettings settings(String queue) {
        return settings(images.current(), queue);
    }

    QueueSettings settings(ClusterImage image, String queue) {
        Function<ConfigKey, String> value = key -> value(image, queue, key);
        return new QueueSettings(
                value.apply(QueueConfigs.ISOLATION).equals("read_committed"),
                Integer.parseInt(value.apply(QueueConfigs.LOCK_DURATION)),
                Integer.parseInt(value.apply(QueueConfigs.MAX_DELIVERIES)),
                Integer.parseInt(value.apply(QueueConfigs.MAX_LOCKS)),
                Stream.of(value.apply(QueueConfigs.BACKOFF).split(",", -1))
                        .filter(ms -> !ms.isBlank())
                        .map(ms -> Long.valueOf(ms.strip()))
                        .toList(),
                Boolean.parseBoolean(value.apply(QueueConfigs.DELAYS)),
                Boolean.parseBoolean(value.apply(QueueConfigs.KEEP_DEAD)),
                value.apply(QueueConfigs.ORDER).equals("key"),
                Boolean.parseBoolean(value.apply(QueueConfigs.PAUSED))
                        || standbyRows(image, queue).anyMatch(row -> !row.getIsRehearsal()),
                value.apply(QueueConfigs.DEAD_LETTER_TOPIC),
                Integer.parseInt(value.apply(QueueConfigs.SESSION_TIMEOUT)),
                Long.parseLong(value.apply(QueueConfigs.HOLD_DEAD)),
                value.apply(QueueConfigs.HOLD_FINISHED).equals("auto")
                        ? -1
                        : Long.parseLong(value.apply(QueueConfigs.HOLD_FINISHED)),
                new QueueSettings.Limits(
                        Integer.parseInt(value.apply(QueueConfigs.CONCURRENCY)),
                        Integer.parseInt(value.apply(QueueConfigs.RATE)),
                        Integer.parseInt(value.apply(QueueConfigs.RATE_PERIOD))));
    }

    /** Whether a standby link has not promoted one of its topics, or only for a rehearsal. It then calls no webhook and fires no schedule. */
    public boolean isOnStandby(String queue) {
        return isOnStandby(images.current(), queue);
    }

    boolean isOnStandby(ClusterImage image, String queue) {
        return standbyRows(image, queue).findAny().isPresent();
    }

    private Stream<LinkedTopicRow> standbyRows(ClusterImage image, String queue) {
        Definition definition = image.table(FeatureTable.LINKS).rows().isEmpty()
                ? null
                : rows(image).byName().get(queue);
        return definition == null
                ? Stream.empty()
                : definition.getSourcesList().stream()
                        .flatMap(source -> LinkRows.standbyRow(image, source.getTopic()).stream());
    }

    public TopicSettings settings(TopicImage topic) {
        return configs.settings(images.current(), topic.configs());
    }

    /** 0 unless only its age makes the topic delete a record. */
    long timeRetentionMs(ClusterImage image, TopicImage topic) {
        TopicSettings settings = configs.settings(image, topic.configs());
        return settings.compact() || settings.retentionBytes() >= 0 ? 0 : Math.max(0, settings.retentionMs());
    }

    /** Whether retention waits for the queue. By default not for one that a Kafka client created: if abandoned, it would fill the disks. */
    public boolean holdsRecords(QueueRef queue) {
        String value = value(queue.name(), QueueConfigs.HOLD);
        return value.equals("auto") ? queue.definition().getFixedTopics() : Boolean.parseBoolean(value);
    }
}
