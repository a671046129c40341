package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import java.util.List;
import java.util.Map;

/** How a plan describes retention, compaction and tiering. */
final class CleanupSettings {
    static final List<Parameter> PARAMETERS = List.of(
            Parameter.TOPIC,
            Parameter.optional("policy", "delete", "delete", "delete", "compact", "compact", "compact,delete"),
            Parameter.optional("retention", "forever", "forever", "7d", "1d").or(Parameter.DURATION),
            Parameter.optional("tiered", "no", "no", "yes"));

    private CleanupSettings() {}

    /** A compacted topic cannot be tiered, so a plan's wish for both is one for compaction. */
    static TopicFacts.Cleanup of(Step step) {
        boolean compacts = step.list("policy").contains("compact");
        return new TopicFacts.Cleanup(
                step.list("policy").contains("delete"),
                step.is("retention", "forever")
                        ? -1
                        : step.duration("retention").toMillis(),
                compacts,
                step.is("tiered", "yes") && !compacts);
    }

    static Map<String, Object> configs(Step step, TopicFacts.Cleanup cleanup) {
        return Map.of(
                "cleanup.policy", step.text("policy"),
                "retention.ms", cleanup.retentionMs(),
                "max.compaction.lag.ms", TopicFacts.COMPACTION_LAG.toMillis(),
                "segment.bytes", 1 << 20,
                "remote.storage.enable", cleanup.isTiered(),
                "local.retention.ms", cleanup.isTiered() ? 0 : -2);
    }
}
