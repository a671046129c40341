package io.jofka.node.tier.read;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PagePoolTest {
    private record Block(ByteBuffer expected, RangeCache.Cached<byte[]> cached) {}

    @Test
    void reusedPagesChangeNeitherCachedBlocksNorWhatReadersHold() {
        Random random = new Random(1);
        PagePool pool = new PagePool(16 << 10);
        List<Block> blocks = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            blocks.add(block(pool, random));
        }
        for (int i = 0; i < 1_000; i++) {
            Block evicted = blocks.remove(random.nextInt(blocks.size()));
            byte[] held = evicted.cached().value();
            evicted.cached().release();
            blocks.add(block(pool, random));
            assertThat(ByteBuffer.wrap(held), is(evicted.expected()));
        }
    }

    private static Block block(PagePool pool, Random random) {
        byte[] bytes = new byte[512 * random.nextInt(1, 20) + random.nextInt(-1, 2)];
        random.nextBytes(bytes);
        return new Block(ByteBuffer.wrap(bytes.clone()), pool.keep(bytes));
    }
}
