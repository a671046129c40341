package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;

/** Groups that another feature coordinates. No consumer group can have their names. Thread-safe; only {@link #positions} blocks. */
public interface OtherGroups {
    OtherGroups NONE = new OtherGroups() {
        @Override
        public boolean has(String name) {
            return false;
        }

        @Override
        public CompletableFuture<Outcome<List<Entry>>> listHere() {
            return CompletableFuture.completedFuture(new Outcome.Ok<>(List.of()));
        }

        @Override
        public CompletableFuture<? extends Outcome<?>> delete(String name) {
            return CompletableFuture.completedFuture(
                    Outcome.refused(Fault.GROUP_ID_NOT_FOUND, "There is no such group."));
        }
    };

    /** @param type as Kafka names it */
    record Entry(String name, String type, GroupState state) {}

    boolean has(String name);

    /** Those that this node coordinates. */
    CompletableFuture<Outcome<List<Entry>>> listHere();

    CompletableFuture<? extends Outcome<?>> delete(String name);

    /** The first unfinished offsets of all of them, by their ids. Throws a problem if a coordinator does not answer. */
    default Map<Long, Map<TopicPartition, Long>> positions() {
        return Map.of();
    }

    /**
     * For each of them in a lost cluster, the records that create it in this one.
     *
     * @param clamp moves an offset into the restored part of its partition
     * @param notes takes what the operator has to know
     */
    default List<List<MetadataRecord>> restored(
            ClusterImage lost,
            Map<Long, Map<TopicPartition, Long>> positions,
            ToLongBiFunction<TopicPartition, Long> clamp,
            Consumer<String> notes) {
        return List.of();
    }
}
