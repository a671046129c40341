package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.PinPartitions;
import io.jofka.node.metadata.MetadataCommand.SetBalanceMode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.NodeConfig;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Decides the changes of {@link BalanceState}, and keeps the balancer from overriding operators. Pure. */
final class BalanceDecisions {
    private BalanceDecisions() {}

    static MetadataRecord ofNewCluster() {
        return new NodeConfig(BalanceState.NAME, Map.of(BalanceState.INITIAL_MODE, Optional.of(BalanceState.AUTO)));
    }

    static Decision<Outcome<String>> setMode(SetBalanceMode command) {
        Optional<String> mode = Optional.of(command.mode()).filter(given -> !given.equals(BalanceState.DEFAULT));
        return new Decision<>(
                List.of(new NodeConfig(BalanceState.NAME, Map.of(BalanceState.MODE, mode))),
                new Outcome.Ok<>(command.mode()));
    }

    static Decision<Outcome<String>> pin(MetadataImage image, PinPartitions command) {
        TopicImage topic = image.topic(command.topic()).orElse(null);
        if (topic == null || topic.partition(command.partition().orElse(0)).isEmpty()) {
            return Decision.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "The topic or partition does not exist");
        }
        int first = command.partition().orElse(0);
        int end =
                command.partition().isPresent() ? first + 1 : topic.partitions().size();
        Consumer<BitSet> change = pins -> pins.set(first, end, command.pinned());
        return new Decision<>(changePins(image, topic.id(), change, change), new Outcome.Ok<>(topic.name()));
    }

    /** The record of the change, if it changes anything. */
    static List<MetadataRecord> changePins(MetadataImage image, UUID topic, Consumer<BitSet> change) {
        return changePins(image, topic, change, _ -> {});
    }

    private static List<MetadataRecord> changePins(
            MetadataImage image, UUID topic, Consumer<BitSet> change, Consumer<BitSet> changeExplicit) {
        BitSet pins = BalanceState.pins(image, topic);
        BitSet explicit = BalanceState.explicitPins(image, topic);
        change.accept(pins);
        changeExplicit.accept(explicit);
        explicit.and(pins);
        Map<String, Optional<String>> changed = new LinkedHashMap<>();
        if (!pins.equals(BalanceState.pins(image, topic))) {
            changed.put(BalanceState.PINS, text(pins));
        }
        if (!explicit.equals(BalanceState.explicitPins(image, topic))) {
            changed.put(BalanceState.EXPLICIT_PINS, text(explicit));
        }
        return changed.isEmpty() ? List.of() : List.of(new NodeConfig(BalanceState.NAME + topic, changed));
    }

    private static Optional<String> text(BitSet pins) {
        return pins.isEmpty()
                ? Optional.empty()
                : Optional.of(Base64.getEncoder().encodeToString(pins.toByteArray()));
    }

    /** Adds pins for the partitions whose moves were accepted. */
    static <V> Decision<List<Outcome<V>>> withPins(
            MetadataImage image, List<Move> moves, Decision<List<Outcome<V>>> decided) {
        Map<UUID, BitSet> moved = new LinkedHashMap<>();
        for (int i = 0; i < moves.size(); i++) {
            if (decided.response().get(i) instanceof Outcome.Ok<V>) {
                TopicPartition id = moves.get(i).partition();
                moved.computeIfAbsent(id.topicId(), _ -> new BitSet()).set(id.partition());
            }
        }
        List<MetadataRecord> records = new ArrayList<>();
        moved.forEach((topic, partitions) -> records.addAll(changePins(image, topic, pins -> pins.or(partitions))));
        records.addAll(decided.records());
        return new Decision<>(records, decided.response());
    }

    /** Whether the balancer chose the move before a change of the partition, a pin, or a change of the mode. */
    static boolean isOutdated(MetadataImage image, Move move, PartitionImage partition) {
        return move.partitionEpoch() != partition.partitionEpoch()
                || BalanceState.pins(image, move.partition().topicId()).get(partition.partition())
                || !BalanceState.mode(image, BalanceState.AUTO).equals(BalanceState.AUTO);
    }
}
