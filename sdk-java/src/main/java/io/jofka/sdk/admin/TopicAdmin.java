package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.ConfigPage;
import io.jofka.api.model.ConfigPatch;
import io.jofka.api.model.CopyResult;
import io.jofka.api.model.CopySpec;
import io.jofka.api.model.DamageReport;
import io.jofka.api.model.ElectionResult;
import io.jofka.api.model.ElectionSpec;
import io.jofka.api.model.EmptiedTopic;
import io.jofka.api.model.Partition;
import io.jofka.api.model.PartitionPage;
import io.jofka.api.model.PartitionProducer;
import io.jofka.api.model.PartitionProducerPage;
import io.jofka.api.model.RepairSpec;
import io.jofka.api.model.RetentionEffect;
import io.jofka.api.model.Segment;
import io.jofka.api.model.SegmentPage;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicOffsets;
import io.jofka.api.model.TopicPage;
import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicPlan;
import io.jofka.api.model.TopicSpec;
import io.jofka.api.model.TruncateResult;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.json.Json;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Topics, their partitions, configurations and offsets. See {@link Admin} for what all calls have in common. */
public final class TopicAdmin {
    private static final String TOPICS = "/topics";
    private static final String TOPIC = "/topics/{}";
    private static final String PARTITION = "/topics/{}/partitions/{}";

    private final AdminRequests calls;

    TopicAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all topics, sorted by name, including internal ones. */
    public List<Topic> list() {
        return list("");
    }

    /** Returns the topics whose name starts with this prefix. */
    public List<Topic> list(String namePrefix) {
        String path = namePrefix.isEmpty() ? TOPICS : path("/topics?namePrefix={}", namePrefix);
        return calls.getAllPages(TopicPage.class, path, TopicPage::items, TopicPage::nextPageToken);
    }

    public Topic get(String topic) {
        return calls.get(Topic.class, path(TOPIC, topic));
    }

    /** Creates a topic with the cluster's default replication factor and configurations. */
    public Topic create(String topic, int partitions) {
        return create(new TopicSpec(topic, partitions, null, null, null));
    }

    public Topic create(TopicSpec topic) {
        return calls.change(Topic.class, "POST", TOPICS, topic);
    }

    /** Creates a topic, or returns the existing one, which may have other partitions and configurations. */
    public Topic createIfAbsent(String topic, int partitions) {
        try {
            return create(topic, partitions);
        } catch (ProblemException e) {
            if (!e.is(Fault.TOPIC_ALREADY_EXISTS) && !e.is(Fault.FORBIDDEN)) {
                throw e;
            }
            try {
                return get(topic);
            } catch (ProblemException absent) {
                throw e.is(Fault.FORBIDDEN) ? e : absent;
            }
        }
    }

    public TopicPlan planCreate(TopicSpec topic) {
        return calls.change(TopicPlan.class, "POST", "/topics?dryRun=true", topic);
    }

    /** Adds partitions to a topic and changes its configurations. Null restores the default. */
    public Topic update(String topic, TopicPatch changes) {
        return calls.change(Topic.class, "PATCH", path(TOPIC, topic), changes);
    }

    /** Deletes a topic and all its records. */
    public void delete(String topic) {
        calls.change("DELETE", path(TOPIC, topic), null);
    }

    /** Returns what {@link #delete} would remove. */
    public TopicPlan planDelete(String topic) {
        return calls.change(TopicPlan.class, "DELETE", path("/topics/{}?dryRun=true", topic), null);
    }

    /** Returns all configurations of a topic with source, default and description. */
    public List<ConfigEntry> configs(String topic) {
        return calls.get(ConfigPage.class, path("/topics/{}/configs", topic)).items();
    }

    /** Changes configurations. Values are text, numbers, booleans or lists of text; null restores the default. */
    public List<ConfigEntry> updateConfigs(String topic, Map<String, @Nullable Object> changes) {
        return calls.change(ConfigPage.class, "PATCH", path("/topics/{}/configs", topic), new ConfigPatch(changes))
                .items();
    }

    /** Checks a change for {@link #updateConfigs}, and returns the records that it would let the cluster delete. */
    public RetentionEffect planConfigs(String topic, Map<String, @Nullable Object> changes) {
        return calls.planConfigs(path("/topics/{}/configs", topic), changes);
    }

    public List<Partition> partitions(String topic) {
        return calls.getAllPages(
                PartitionPage.class,
                path("/topics/{}/partitions", topic),
                PartitionPage::items,
                PartitionPage::nextPageToken);
    }

    public Partition partition(String topic, int partition) {
        return calls.get(Partition.class, path(PARTITION, topic, partition));
    }

    /** Elects another leader for a partition. */
    public ElectionResult electLeader(String topic, int partition, ElectionSpec election) {
        return calls.change(
                ElectionResult.class, "POST", path(PARTITION, topic, partition) + "/elect-leader", election);
    }

    /** Returns which replica {@link #electLeader} would elect, and which records would be lost. */
    public ElectionResult planElection(String topic, int partition, ElectionSpec election) {
        String path = path(PARTITION, topic, partition) + "/elect-leader?dryRun=true";
        return calls.change(ElectionResult.class, "POST", path, election);
    }

    /** Returns the damage that has been found in the replicas of a partition. */
    public DamageReport damage(String topic, int partition) {
        return calls.get(DamageReport.class, path(PARTITION, topic, partition) + "/damage");
    }

    /** Checks the replicas of a partition for damage, or accepts the loss of damaged records. */
    public DamageReport repair(String topic, int partition, RepairSpec repair) {
        return calls.change(DamageReport.class, "POST", path(PARTITION, topic, partition) + "/damage/repair", repair);
    }

    /** Returns the idempotent producers whose state the partition keeps. */
    public List<PartitionProducer> producers(String topic, int partition) {
        return calls.getAllPages(
                PartitionProducerPage.class,
                path(PARTITION, topic, partition) + "/producers",
                PartitionProducerPage::items,
                PartitionProducerPage::nextPageToken);
    }

    /** Returns the segment files of the replica on the node that responds. */
    public List<Segment> segments(String topic, int partition) {
        return calls.getAllPages(
                SegmentPage.class,
                path(PARTITION, topic, partition) + "/segments",
                SegmentPage::items,
                SegmentPage::nextPageToken);
    }

    /**
     * Returns the offsets of all partitions at {@code earliest}, {@code latest}, {@code maxTimestamp} or a time (RFC
     * 3339).
     */
    public TopicOffsets offsets(String topic, String at) {
        return calls.get(TopicOffsets.class, path("/topics/{}/offsets?at={}", topic, at));
    }

    /**
     * Appends a Kafka record batch as it is: all its records or none. Its producer fields let the cluster recognize a
     * retry. Returns the offset of its first record.
     */
    public long append(String topic, int partition, ByteBuffer batch) {
        HttpRequest request = HttpRequest.of(
                        "POST", AdminRequests.address(path(PARTITION, topic, partition) + "/batches"))
                .body("application/vnd.jofka.record-batches", batch)
                .asRepeatable();
        if (Json.members(calls.nodes().call(request).body()).get("baseOffset") instanceof Long offset) {
            return offset;
        }
        throw new DataException("A response does not say where the records were stored.", null);
    }

    /** Deletes the records before an offset. With -1, deletes all replicated records. */
    public TruncateResult truncate(String topic, int partition, long beforeOffset) {
        return calls.sendIdempotent(
                TruncateResult.class,
                "POST",
                path(PARTITION, topic, partition) + "/truncate",
                Map.of("beforeOffset", beforeOffset));
    }

    /** Deletes all records of a topic. */
    public EmptiedTopic empty(String topic) {
        return calls.change(EmptiedTopic.class, "POST", path("/topics/{}/truncate", topic), null);
    }

    /** Returns what {@link #empty} would delete. */
    public EmptiedTopic planEmpty(String topic) {
        return calls.sendIdempotent(EmptiedTopic.class, "POST", path("/topics/{}/truncate?dryRun=true", topic), null);
    }

    /**
     * Copies one page of records to a topic. Retries store no record twice.
     *
     * @param parameters those of the REST operation {@code copyRecords}: filters, and the {@code cursor} of the page before
     */
    public CopyResult copy(String topic, CopySpec copy, Map<String, String> parameters) {
        String query = parameters.isEmpty() ? "" : HttpRequest.query(parameters);
        HttpRequest request = HttpRequest.of(
                        "POST", AdminRequests.address(path("/topics/{}/records/copy", topic)) + query)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .json(copy)
                .asRepeatable();
        return AdminRequests.read(calls.nodes().call(request), CopyResult.class);
    }

    /** Returns what {@link #truncate} would delete. */
    public TruncateResult planTruncate(String topic, int partition, long beforeOffset) {
        return calls.sendIdempotent(
                TruncateResult.class,
                "POST",
                path(PARTITION, topic, partition) + "/truncate?dryRun=true",
                Map.of("beforeOffset", beforeOffset));
    }
}
