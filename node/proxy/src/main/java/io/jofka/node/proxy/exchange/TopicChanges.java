package io.jofka.node.proxy.exchange;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.Optional;

/** Creates and deletes topics within the quota of the caller. Blocks, and throws problems. Thread-safe. */
public record TopicChanges(Platform platform) {
    private static final int TIMEOUT_MS = 15_000;
    private static final MetadataChanges CHANGES = new MetadataChanges();

    public static void requireRightToCreate(String topic) {
        CallerAccess.current().requireHereOrInCluster(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    public CreatedTopic create(TopicSpec spec, boolean validateOnly) {
        requireRightToCreate(spec.name());
        CallerAccess access = CallerAccess.current();
        access.requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        CreatedTopic created = CHANGES.await(
                        platform.metadata().topics().createTopics(List.of(spec), validateOnly, TIMEOUT_MS),
                        TIMEOUT_MS,
                        "")
                .value();
        if (!validateOnly) {
            access.recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, created.partitions());
        }
        return created;
    }

    public void delete(TopicImage topic) {
        CallerAccess access = CallerAccess.current();
        access.requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        TopicKey key = new TopicKey(Optional.of(topic.name()), Optional.empty(), Optional.empty());
        var _ = CHANGES.await(
                platform.metadata().topics().deleteTopics(List.of(key), false, TIMEOUT_MS), TIMEOUT_MS, "");
        access.recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, topic.partitions().size());
    }
}
