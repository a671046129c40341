package io.jofka.node.sim;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Supplier;

/** Fails a test if a small input causes unbounded work. The caps are far above what bounded code needs. */
public final class ResourceCap {
    private ResourceCap() {}

    public static <T> T run(Supplier<T> work) {
        return run(128 << 20, work);
    }

    /** @param maxBytes for all that the work allocates, including garbage */
    public static <T> T run(long maxBytes, Supplier<T> work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            T result = work.get();
            assertThat("allocated bytes", threads.getCurrentThreadAllocatedBytes() - before, lessThan(maxBytes));
            return result;
        });
    }
}
