package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Groups that another feature coordinates. No consumer group can have their names. Thread-safe; never blocks. */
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
                    Outcome.rejected(Fault.GROUP_ID_NOT_FOUND, "There is no such group."));
        }
    };

    /** @param type as Kafka names it */
    record Entry(String name, String type, GroupState state) {}

    boolean has(String name);

    /** Those that this node coordinates. */
    CompletableFuture<Outcome<List<Entry>>> listHere();

    CompletableFuture<? extends Outcome<?>> delete(String name);
}
