package io.jofka.node.admin.rest;

import io.jofka.api.model.TopicPatch;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.ConfigChange;
import io.jofka.node.controller.TopicAdmin.Resource;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.resource.ConfigText;
import io.jofka.node.rest.resource.MetadataChanges;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A topic patch, split into its one or two changes. Both are validated before the first is applied. Configurations go
 * first because they can be made conditional on the version that the client saw.
 */
final class TopicChange {
    private final TopicAdmin admin;
    private final MetadataChanges changes;
    private final int timeoutMs;
    private final List<ConfigChange> configs;
    private final List<PartitionIncrease> growths;
    private final int added;

    TopicChange(
            TopicAdmin admin,
            MetadataChanges changes,
            TopicImage topic,
            TopicPatch patch,
            Optional<Long> expected,
            int timeoutMs) {
        this.admin = admin;
        this.changes = changes;
        this.timeoutMs = timeoutMs;
        List<ConfigOp> ops = patch.configs() == null ? List.of() : ConfigText.ops(patch.configs());
        this.configs =
                ops.isEmpty() ? List.of() : List.of(new ConfigChange(Resource.TOPIC, topic.name(), ops, expected));
        // The current partition count is not a change, so clients can send the whole topic back.
        int now = topic.partitions().size();
        int partitions = Objects.requireNonNullElse(patch.partitions(), now);
        this.added = partitions - now;
        this.growths =
                partitions == now ? List.of() : List.of(new PartitionIncrease(topic.name(), partitions, List.of()));
    }

    void check() {
        if (!configs.isEmpty()) {
            changes.await(admin.alterConfigs(configs, true, timeoutMs), timeoutMs, "");
        }
        if (!growths.isEmpty()) {
            changes.await(admin.createPartitions(growths, true, timeoutMs), timeoutMs, "");
        }
    }

    /** Applies the changes. Returns the metadata index of the last one, or -1 if there was nothing to change. */
    long apply() {
        long index = -1;
        if (!growths.isEmpty()) {
            CallerAccess.current().requireQuota(QuotaKey.CONTROLLER_MUTATION_RATE);
        }
        if (!configs.isEmpty()) {
            index = changes.await(admin.alterConfigs(configs, false, timeoutMs), timeoutMs, "")
                    .index();
        }
        if (!growths.isEmpty()) {
            index = changes.await(admin.createPartitions(growths, false, timeoutMs), timeoutMs, "")
                    .index();
            CallerAccess.current().recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, added);
        }
        return index;
    }
}
