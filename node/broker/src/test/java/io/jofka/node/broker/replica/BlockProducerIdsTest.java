package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ProducerIdBlocks;
import io.jofka.node.controller.ProducerIdBlocks.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BlockProducerIdsTest {
    private final List<CompletableFuture<Block>> asked = new ArrayList<>();
    private final ProducerIds ids = new BlockProducerIds(
            () -> {
                CompletableFuture<Block> block = new CompletableFuture<>();
                asked.add(block);
                return block;
            },
            () -> 0,
            () -> 0);

    @Test
    void clustersBeginFarApartAndWithinTheIntegersOfJavaScript() {
        assertThat(Math.abs(BlockProducerIds.base("main") - BlockProducerIds.base("standby")), greaterThan(1L << 40));
        assertThat(BlockProducerIds.base("main"), allOf(greaterThan(1L << 39), lessThan((1L << 53) - (1L << 42))));
    }

    private static long id(CompletableFuture<Outcome<Long>> future) {
        return ((Outcome.Ok<Long>) future.resultNow()).value();
    }

    @Test
    void idsOfABlockAreHandedOutOnceEach() {
        CompletableFuture<Outcome<Long>> first = ids.next();
        asked.getFirst().complete(new ProducerIdBlocks.Block(2_000, 3));
        assertThat(List.of(id(first), id(ids.next()), id(ids.next())), contains(2_000L, 2_001L, 2_002L));
        assertThat(asked.size(), is(1));
    }

    @Test
    void manyWaitForOneBlockAndTheNextIsAskedForTheRest() {
        List<CompletableFuture<Outcome<Long>>> waiting = List.of(ids.next(), ids.next(), ids.next());
        assertThat(asked.size(), is(1));
        asked.getFirst().complete(new ProducerIdBlocks.Block(0, 2));
        assertThat(asked.size(), is(2));
        asked.get(1).complete(new ProducerIdBlocks.Block(100, 2));
        assertThat(waiting.stream().map(BlockProducerIdsTest::id).toList(), contains(0L, 1L, 100L));
    }

    @Test
    void withoutAControllerAllWhoWaitAreToldAndTheNextAsksAgain() {
        CompletableFuture<Outcome<Long>> first = ids.next();
        asked.getFirst().completeExceptionally(new IllegalStateException("no leader"));
        assertThat(((Outcome.Rejected<Long>) first.resultNow()).fault(), is(Fault.NOT_CONTROLLER));
        CompletableFuture<Outcome<Long>> second = ids.next();
        asked.get(1).complete(new ProducerIdBlocks.Block(7, 1));
        assertThat(id(second), is(7L));
    }
}
