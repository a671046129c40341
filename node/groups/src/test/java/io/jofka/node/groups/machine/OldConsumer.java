package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;

/** A classic consumer that speaks Kafka's embedded protocol; cooperative: it keeps what it has while it joins. */
final class OldConsumer {
    private final Coordinator coordinator;
    final Classic classic;
    final boolean cooperative;
    PartitionSet owned = PartitionSet.NONE;

    OldConsumer(Coordinator coordinator, String id, boolean cooperative) {
        this.coordinator = coordinator;
        this.classic = new Classic(coordinator, id, Optional.empty());
        this.classic.type = "consumer";
        this.cooperative = cooperative;
    }

    int join() {
        owned = cooperative ? owned : PartitionSet.NONE;
        classic.protocols = List.of(new Protocol(
                "range", KafkaBytes.subscription(List.of("orders"), owned, classic.generation, coordinator.topics)));
        return classic.join();
    }

    /** Joins where nobody is waited for, and takes what it is given. */
    void follow() {
        classic.joined(join());
        take();
    }

    void take() {
        ImmutableBytes part = coordinator
                .response(classic.sync(List.of()), classic.syncRequest(List.of()))
                .assignment();
        owned = KafkaBytes.partitions(part, coordinator.topics);
    }

    /** Whether the heartbeat calls it to a rebalance. */
    boolean isCalled() {
        int beat = coordinator.send(classic.beat());
        return switch (coordinator.outcome(beat, classic.beat())) {
            case Outcome.Ok<GroupResponse.Acknowledged> _ -> false;
            case Outcome.Rejected<GroupResponse.Acknowledged> rejected -> {
                assertThat(rejected.fault(), is(Fault.REBALANCE_IN_PROGRESS));
                yield true;
            }
        };
    }
}
