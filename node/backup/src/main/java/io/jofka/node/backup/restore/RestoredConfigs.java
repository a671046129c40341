package io.jofka.node.backup.restore;

import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.rest.body.BodyFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Chooses and checks the configurations of restored topics, and says what they mean for the records. Blocks, and throws problems. */
final class RestoredConfigs {
    private final RestoreInput input;
    private final List<Finding> notes;
    private final Map<String, String> oldDefaults = new TreeMap<>();

    /** @param notes receives what the operator should know */
    RestoredConfigs(RestoreInput input, List<PeerSettings> nodes, List<Finding> notes) {
        this.input = input;
        this.notes = notes;
        if (input.request().restoresTopics()) {
            nodes.forEach(this::findOldDefaults);
        }
    }

    /** Other defaults in the settings of the new nodes must not expire or reject records, or fill the disks. */
    private void findOldDefaults(PeerSettings node) {
        for (ConfigKey key : BackupContext.KEPT_DEFAULTS) {
            String now = node.topicDefaults().getOrDefault(key.name(), key.defaultValue());
            boolean staysSet = !input.request().isCluster()
                    || input.ownImage().allNodeConfigs().values().stream()
                            .anyMatch(set -> set.containsKey(key.nodeKey()));
            String after = staysSet ? now : input.savedImage().nodeConfigs("").getOrDefault(key.nodeKey(), now);
            String before = input.backup().getMetadata().getTopicDefaultsOrDefault(key.name(), after);
            if (!before.equals(after) && oldDefaults.put(key.name(), before) == null) {
                notes.add(Finding.note(
                        "default-kept",
                        key.name(),
                        "Topics keep the old default " + key.name() + "=" + before + "; that of node " + node.node()
                                + " is " + after + "."));
            }
        }
    }

    /** The request comes first, then what an existing topic sets, then the backup. */
    Map<String, String> of(TopicImage saved, TopicPlan.Target target, boolean isTiered) {
        Map<String, String> configs = new TreeMap<>(oldDefaults);
        configs.putAll(saved.configs());
        if (!isTiered && TierTables.activation(input.savedImage(), saved.id()).isPresent()) {
            configs.keySet().removeIf(key -> key.startsWith("remote."));
            if (!input.request().isForLaterRecords()) {
                notes.add(Finding.note(
                        "topic-not-tiered",
                        target.name(),
                        "All records of topic " + saved.name()
                                + " go to the disks, because this cluster has no jofka.tier.url."));
            }
        }
        Map<String, String> replaced = new TreeMap<>(target.ownConfigs());
        replaced.putAll(input.request().configs());
        replaced.forEach((key, value) -> {
            if (value == null
                    || (key.startsWith("remote.") && input.request().configs().containsKey(key))) {
                throw BodyFields.invalid(
                        "/configs", "Each configuration needs a value. Change those of tiering after the restore.");
            }
            String before = configs.getOrDefault(
                    key, input.backup().getMetadata().getTopicDefaultsMap().get(key));
            configs.put(key, value);
            if (before != null && !before.equals(value)) {
                notes.add(Finding.note(
                        "config-replaced",
                        target.name(),
                        "Topic " + target.name() + " has " + key + "=" + value + " instead of the saved " + before
                                + "."));
            }
        });
        return Map.copyOf(configs);
    }

    /** What a store has, a controller has accepted before. */
    void validate(TopicPlan topic) {
        Map<String, String> configs =
                input.isFolder() || !input.request().configs().isEmpty() ? topic.configs() : Map.of();
        if (topic.target().action() == TopicPlan.Action.CREATE) {
            int replicas = input.request().spec().replicas() == null ? 1 : topic.replicas();
            var probe = new TopicAdmin.TopicSpec(topic.name(), topic.logs().size(), replicas, Map.of(), configs);
            RestoreInput.requireAccepted(
                    "Topic " + topic.name(),
                    input.cluster()
                            .platform()
                            .metadata()
                            .topics()
                            .createTopics(List.of(probe), true, BackupContext.TIMEOUT_MS));
        } else {
            input.configure(
                    TopicAdmin.Resource.TOPIC,
                    topic.name(),
                    topic.target().action() == TopicPlan.Action.FILL ? topic.configs() : configs,
                    true);
        }
    }

    /** Restored records stay for the retention time, but a limit of the size deletes them at once. */
    void noteExpiry(TopicPlan topic) {
        Map<String, String> configs = new HashMap<>(input.backup().getMetadata().getTopicDefaultsMap());
        configs.putAll(topic.configs());
        TopicSettings settings = input.configs().settings(input.ownImage(), configs);
        long expiring = topic.logs().stream()
                .filter(log -> settings.retentionBytes() >= 0 && BackupContents.bytes(log) > settings.retentionBytes())
                .mapToLong(SavedLog::getRecords)
                .sum();
        if (settings.delete() && expiring > 0) {
            notes.add(Finding.note(
                    "records-expire",
                    topic.name(),
                    "The retention of topic " + topic.name() + " will delete up to "
                            + BackupChooser.count(expiring, "restored record")
                            + ".",
                    "To keep them, restore it with retention.bytes=-1.",
                    "configs"));
        }
    }
}
