package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.MemoryBudget;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ChunkedSortedSetTest {
    private final ChunkedSortedSet<Integer> set = new ChunkedSortedSet<>(Integer::compare);
    private final TreeSet<Integer> model = new TreeSet<>();

    @Test
    void behavesLikeATreeSetWhileItGrowsAndShrinks() {
        Random random = new Random(1);
        for (int addPercent : new int[] {90, 10, 50, 0, 100}) {
            for (int step = 0; step < 8_000; step++) {
                int value = random.nextInt(1_000);
                if (random.nextInt(100) < addPercent) {
                    assertThat(set.add(value), is(model.add(value)));
                } else {
                    assertThat(set.remove(value), is(model.remove(value)));
                }
                assertSameNeighbours(random.nextInt(-1, 1_001));
            }
            assertThat(set.stream().toList(), is(List.copyOf(model)));
            assertThat(set.tail(500).stream().toList(), is(List.copyOf(model.tailSet(500))));
        }
        while (!model.isEmpty()) {
            assertThat(List.of(set.first(), set.last()), is(List.of(model.first(), model.last())));
            assertThat(set.remove(random.nextBoolean() ? model.removeFirst() : model.removeLast()), is(true));
        }
        assertSameNeighbours(0);
    }

    @Test
    void anIteratorFailsAfterAChange() {
        Iterator<Integer> iterator = set.iterator();
        set.add(1);
        assertThrows(ConcurrentModificationException.class, iterator::next);
    }

    @Test
    void aHeapTakesTheOpenRecordsThatTheSizingGuidePromises() {
        long bytes =
                new MemoryBudget(1L << 30).account(MemoryBudget.Part.QUEUES).available();
        assertThat(bytes / InFlightRange.HEAP_BYTES, greaterThan(2_100_000L));
    }

    private void assertSameNeighbours(int bound) {
        assertThat(set.size(), is(model.size()));
        assertThat(
                Arrays.asList(set.lower(bound), set.floor(bound), set.ceiling(bound), set.higher(bound)),
                is(Arrays.asList(model.lower(bound), model.floor(bound), model.ceiling(bound), model.higher(bound))));
    }
}
