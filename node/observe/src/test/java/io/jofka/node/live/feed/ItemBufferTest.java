package io.jofka.node.live.feed;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;

class ItemBufferTest {
    private static final long BASE = 1_000_000;

    private final ItemBuffer<String> ring = new ItemBuffer<>(BASE, 100, 10_000, text -> text.length());

    private void add(int count, String text) {
        for (int i = 0; i < count; i++) {
            ring.add(text);
        }
    }

    @Test
    void theNewestAreKeptAndWhatIsGoneIsTold() {
        add(250, "x");
        ItemBuffer.Chunk<String> chunk = ring.read(BASE + 10, 1000, _ -> true);
        assertThat(chunk.items(), hasSize(100));
        assertThat(chunk.items().getFirst().id(), is(BASE + 151));
        assertThat(chunk.missed(), is(140L));
        assertThat(chunk.lastId(), is(BASE + 250));
        assertThat(ring.read(BASE + 250, 10, _ -> true).items(), hasSize(0));
        assertThat(ring.read(BASE + 200, 10, _ -> true).lastId(), is(BASE + 210));
    }

    @Test
    void bytesAreBoundedToo() {
        add(90, "x".repeat(1_000));
        assertThat(ring.read(0, 1000, _ -> true).items(), hasSize(10));
        add(1, "x".repeat(1_000_000));
        assertThat(ring.read(0, 1000, _ -> true).items(), hasSize(1));
    }

    @Test
    void thePositionMovesOverWhatIsNotWanted() {
        add(3, "topic");
        add(1, "partition");
        ItemBuffer.Chunk<String> chunk = ring.read(0, 10, text -> text.startsWith("p"));
        assertThat(chunk.items(), hasSize(1));
        assertThat(ring.read(0, 10, _ -> false).lastId(), is(BASE + 4));
    }

    @Test
    void anIdOfAnotherLifeGivesAllThatIsKept() {
        add(3, "x");
        assertThat(ring.read(BASE - 5_000, 10, _ -> true).items(), hasSize(3));
        assertThat(ring.read(BASE + 5_000, 10, _ -> true).items(), hasSize(3));
        assertThat(ring.read(BASE - 5_000, 10, _ -> true).missed(), is(0L));
    }
}
