package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.Lineage.Stage;
import io.jofka.node.tier.store.ObjectStore;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** This cluster and its store. Blocks, and throws problems. */
record OwnCluster(Platform platform, ConsumerGroups groups, ObjectStore store) {
    static final int TIMEOUT_MS = 30_000;

    private static final String LINEAGE = "lineage";

    /** With everything that was committed before the call. */
    MetadataImage image() {
        try {
            if (platform.images().catchUp(TIMEOUT_MS)) {
                return (MetadataImage) platform.images().current();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(Fault.NOT_CONTROLLER, "No controller answers.");
    }

    String generation() {
        return TierTables.generation(platform.images().current())
                .orElseThrow(() -> refusal("The cluster does not use its store yet."));
    }

    AccessPolicy policy() {
        return platform.security().control().authorizer().policy();
    }

    /** The values on this node for topics that do not set them. */
    Map<String, String> topicDefaults(ClusterImage image) {
        return SnapshotUploads.KEPT_DEFAULTS.stream()
                .collect(Collectors.toMap(
                        ConfigKey::name, key -> platform.metadata().configs().topicValue(image, Map.of(), key)));
    }

    SnapshotFolder snapshots(String generation) {
        return new SnapshotFolder(store, generation);
    }

    /** Returns the revision for the next step. */
    long commit(long revision, List<MetadataRecord> records) {
        return GroupCalls.value(platform.metadata()
                .restoreSteps()
                .restore(revision, records, TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst());
    }

    static Lineage lineage(ClusterImage image) {
        try {
            return Lineage.parseFrom(image.table(TierTables.RESTORE).rows().getOrDefault(LINEAGE, ByteString.EMPTY));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isHalfRestored(ClusterImage image) {
        Stage stage = lineage(image).getStage();
        return stage == Stage.SETTINGS || stage == Stage.TOPICS;
    }

    static MetadataRecord record(Lineage lineage, Stage stage) {
        return row(
                TierTables.RESTORE,
                LINEAGE,
                lineage.toBuilder().setStage(stage).build().toByteString());
    }

    static MetadataRecord row(String table, String key, ByteString value) {
        return new MetadataRecord.TableChange(table, 0, Map.of(key, Optional.of(value)));
    }

    static List<TopicImage> topics(ClusterImage image) {
        return image.topics().stream().filter(topic -> !topic.internal()).toList();
    }

    static ProblemException refusal(String detail) {
        return new ProblemException(Fault.PRECONDITION_FAILED, detail);
    }
}
