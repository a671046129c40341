package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionCounts;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.config.QuotedText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Decides commands that create or delete topics, or add partitions to them. Pure. */
record TopicDecisions(
        MetadataLimits limits,
        PartitionDecisions partitions,
        ConfigDecisions configs,
        Optional<String> deletionRejection) {
    Decision<List<Outcome<CreatedTopic>>> create(MetadataImage image, CreateTopics command) {
        Map<String, Integer> seen = new HashMap<>();
        command.topics().forEach(topic -> seen.merge(topic.name(), 1, Integer::sum));
        Batch batch = new Batch(image, new ReplicaPlacement(image));
        List<Outcome<CreatedTopic>> verdicts = new ArrayList<>();
        for (NewTopic topic : command.topics()) {
            if (Objects.requireNonNullElse(seen.get(topic.name()), 0) > 1) {
                verdicts.add(Outcome.rejected(
                        Fault.INVALID_PARAMETER,
                        "Topic '" + QuotedText.of(topic.name()) + "' is listed twice",
                        "/name"));
            } else {
                verdicts.add(create(batch, topic));
            }
        }
        return new Decision<>(batch.records, verdicts);
    }

    Decision<List<Outcome<RemovedTopic>>> delete(MetadataImage image, DeleteTopics command) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<RemovedTopic>> verdicts = new ArrayList<>();
        Set<UUID> removed = new HashSet<>();
        for (TopicKey key : command.topics()) {
            Outcome<TopicImage> found = find(image, key);
            verdicts.add(
                    switch (found) {
                        case Outcome.Rejected<TopicImage> no -> Outcome.rejected(no.fault(), no.detail(), no.pointer());
                        case Ok<TopicImage> _
                        when deletionRejection.isPresent() ->
                            Outcome.rejected(Fault.POLICY_VIOLATION, deletionRejection.get());
                        case Ok<TopicImage>(TopicImage topic)
                        when !removed.add(topic.id()) ->
                            Outcome.rejected(Fault.INVALID_PARAMETER, "Topic '" + topic.name() + "' is listed twice");
                        case Ok<TopicImage>(TopicImage topic) -> {
                            records.add(new MetadataRecord.RemoveTopic(topic.id()));
                            configs.features().forEach(feature -> feature.deleteTopic(image, topic, records));
                            records.addAll(BalanceDecisions.changePins(image, topic.id(), BitSet::clear));
                            PartitionCounts.ofDeletion(image, topic.id()).ifPresent(records::add);
                            yield new Ok<>(new RemovedTopic(topic.name(), topic.id()));
                        }
                    });
        }
        return new Decision<>(records, verdicts);
    }

    Decision<List<Outcome<Integer>>> grow(MetadataImage image, MetadataCommand.GrowTopics command) {
        Map<String, Integer> seen = new HashMap<>();
        command.growths().forEach(growth -> seen.merge(growth.topic(), 1, Integer::sum));
        Batch batch = new Batch(image, new ReplicaPlacement(image));
        List<Outcome<Integer>> verdicts = new ArrayList<>();
        for (MetadataCommand.PartitionIncrease growth : command.growths()) {
            if (Objects.requireNonNullElse(seen.get(growth.topic()), 0) > 1) {
                verdicts.add(Outcome.rejected(
                        Fault.INVALID_PARAMETER, "Topic '" + QuotedText.of(growth.topic()) + "' is listed twice"));
            } else {
                verdicts.add(grow(batch, growth));
            }
        }
        return new Decision<>(batch.records, verdicts);
    }

    private Outcome<CreatedTopic> create(Batch batch, NewTopic asked) {
        Optional<Outcome<CreatedTopic>> badName = nameProblem(batch, asked.name());
        if (badName.isPresent()) {
            return badName.get();
        }
        Optional<Outcome.Rejected<?>> badConfig = configs.problem(batch.image, asked);
        if (badConfig.isPresent()) {
            Outcome.Rejected<?> no = badConfig.get();
            return Outcome.rejected(no.fault(), no.detail(), no.pointer());
        }
        Outcome<List<List<Integer>>> placed =
                partitions.assignNewTopic(batch.image, batch.placement, asked, batch.newPartitions);
        return placed.flatMap(assignment -> {
            int replicas = assignment.getFirst().size();
            NewTopic topic = new NewTopic(
                    asked.name(),
                    asked.id(),
                    asked.partitions(),
                    asked.replicationFactor(),
                    asked.assignment(),
                    configs.minInSync().complete(batch.image, asked.configs(), replicas));
            int bytes = partitions.recordBytes(assignment) + topic.name().length() + 64;
            bytes += topic.configs().values().stream()
                    .mapToInt(value -> value.length() * 3 + 64)
                    .sum();
            if (!batch.fits(bytes, limits)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION, "The request exceeds the size of one metadata batch: split it");
            }
            batch.add(topic, assignment, partitions);
            configs.features().forEach(feature -> feature.createTopic(batch.image, topic, batch.records));
            Map<String, String> stripped = stripped(topic.configs());
            return new Ok<>(new CreatedTopic(topic.name(), topic.id(), assignment.size(), replicas, stripped));
        });
    }

    private static Optional<Outcome<CreatedTopic>> nameProblem(Batch batch, String name) {
        Optional<String> bad = TopicNames.problem(name);
        if (bad.isPresent()) {
            return Optional.of(Outcome.rejected(Fault.INVALID_TOPIC, bad.get(), "/name"));
        }
        if (batch.image.topic(name).isPresent()) {
            return Optional.of(
                    Outcome.rejected(Fault.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists", "/name"));
        }
        Optional<String> other = batch.image
                .collidingName(name)
                .or(() -> Optional.ofNullable(batch.collidingNames.get(TopicNames.collisionKey(name))));
        return other.map(existing -> Outcome.rejected(
                Fault.INVALID_TOPIC,
                "Topic '" + name + "' collides with existing topic '" + existing
                        + "': '.' and '_' must not be the only difference",
                "/name"));
    }

    private static Outcome<TopicImage> find(MetadataImage image, TopicKey key) {
        if (key.name().isPresent() == key.id().isPresent()) {
            return Outcome.rejected(Fault.INVALID_PARAMETER, "Specify a topic by either its name or its id");
        }
        Optional<TopicImage> found = key.name().isPresent()
                ? image.topic(key.name().get())
                : image.topic(key.id().orElseThrow());
        if (found.isEmpty()) {
            return key.name().isPresent()
                    ? Outcome.rejected(
                            Fault.UNKNOWN_TOPIC_OR_PARTITION,
                            "Topic '" + QuotedText.of(key.name().get()) + "' does not exist")
                    : Outcome.rejected(
                            Fault.UNKNOWN_TOPIC_ID,
                            "No topic has the id " + key.id().get());
        }
        Optional<Long> expected = key.expectedChangedIndex();
        if (expected.isPresent() && expected.get() != found.get().changedIndex()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, "Topic '" + found.get().name() + "' has changed since it was read");
        }
        return new Ok<>(found.get());
    }

    private Outcome<Integer> grow(Batch batch, MetadataCommand.PartitionIncrease growth) {
        Optional<TopicImage> topic = batch.image.topic(growth.topic());
        if (topic.isEmpty()) {
            return Outcome.rejected(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + QuotedText.of(growth.topic()) + "' does not exist");
        }
        Optional<String> veto =
                configs.ask(feature -> feature.growthVeto(batch.image, topic.get(), growth.totalPartitions()));
        if (veto.isPresent()) {
            return Outcome.rejected(Fault.POLICY_VIOLATION, veto.get());
        }
        Outcome<List<List<Integer>>> placed = partitions.assignAddedPartitions(
                batch.image, batch.placement, topic.get(), growth, batch.newPartitions);
        return placed.flatMap(assignment -> {
            if (!batch.fits(partitions.recordBytes(assignment), limits)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION, "The request exceeds the size of one metadata batch: split it");
            }
            int first = topic.get().partitions().size();
            batch.addRecord(PartitionCounts.ofGrowth(batch.image, topic.get()));
            batch.addPartitions(topic.get().id(), first, assignment, partitions);
            if (!growth.assignment().isEmpty()) {
                batch.pin(topic.get().id(), first, growth.totalPartitions());
            }
            return new Ok<>(growth.totalPartitions());
        });
    }

    private static Map<String, String> stripped(Map<String, String> configs) {
        Map<String, String> stripped = new HashMap<>();
        configs.forEach((key, value) -> stripped.put(key, value.strip()));
        return Map.copyOf(stripped);
    }

    /** What one command has decided so far. */
    private static final class Batch {
        final MetadataImage image;
        final ReplicaPlacement placement;
        final List<MetadataRecord> records = new ArrayList<>();
        final Map<String, String> collidingNames = new HashMap<>();
        int newPartitions;
        private long bytes;

        Batch(MetadataImage image, ReplicaPlacement placement) {
            this.image = image;
            this.placement = placement;
        }

        boolean fits(int more, MetadataLimits limits) {
            return bytes + more <= limits.maxCommandBytes();
        }

        void add(NewTopic topic, List<List<Integer>> assignment, PartitionDecisions partitions) {
            boolean internal = TopicNames.isInternal(topic.name());
            records.add(new MetadataRecord.Topic(topic.name(), topic.id(), internal, -1, -1));
            addPartitions(topic.id(), 0, assignment, partitions);
            if (!topic.assignment().isEmpty()) {
                pin(topic.id(), 0, assignment.size());
            }
            if (!topic.configs().isEmpty()) {
                Map<String, Optional<String>> entries = new HashMap<>();
                stripped(topic.configs()).forEach((key, value) -> entries.put(key, Optional.of(value)));
                records.add(new MetadataRecord.TopicConfig(topic.id(), Map.copyOf(entries)));
            }
            collidingNames.put(TopicNames.collisionKey(topic.name()), topic.name());
        }

        void pin(UUID id, int first, int end) {
            BalanceDecisions.changePins(image, id, pins -> pins.set(first, end)).forEach(this::addRecord);
        }

        void addRecord(MetadataRecord record) {
            records.add(record);
            bytes += RecordCodec.bytes(record).length;
        }

        void addPartitions(UUID id, int first, List<List<Integer>> assignment, PartitionDecisions partitions) {
            boolean isCopy = image.topic(id).filter(CopyEpochs::isCopy).isPresent();
            int number = first;
            for (List<Integer> replicas : assignment) {
                PartitionImage fresh = ReplicaPlacement.newPartition(image, number++, replicas);
                records.add(new MetadataRecord.Partition(id, isCopy ? CopyEpochs.switched(fresh) : fresh));
            }
            newPartitions += assignment.size();
            bytes += partitions.recordBytes(assignment);
        }
    }
}
