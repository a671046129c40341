package io.jofka.sdk;

import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Follows all partitions of a topic live, without a group. If the connection fails, the tail resumes on any node
 * without losing or repeating records. Not thread-safe, except for {@code close}.
 */
public interface Tail<K, V> extends AutoCloseable {
    /**
     * Returns the next record; null if none arrives within {@code longest} or the tail is closed. While no node responds,
     * the tail warns and waits.
     *
     * @throws io.jofka.sdk.error.DataException if a record cannot be deserialized; the next call continues after it
     * @throws io.jofka.sdk.error.JofkaException if the topic can no longer be followed
     */
    @Nullable
    ConsumerRecord<K, V> next(Duration longest);

    /**
     * Returns the position after the last record returned. Save it to resume there later with {@link
     * TailConfig#cursor}.
     */
    String cursor();

    /** Returns all further records. The iteration ends when the tail is closed. */
    default Iterable<ConsumerRecord<K, V>> records() {
        return () -> new Iterator<>() {
            private @Nullable ConsumerRecord<K, V> ahead;

            @Override
            public boolean hasNext() {
                if (ahead == null) {
                    ahead = Tail.this.next(Timeouts.FOREVER);
                }
                return ahead != null;
            }

            @Override
            public ConsumerRecord<K, V> next() {
                if (!hasNext() || ahead == null) {
                    throw new NoSuchElementException("the tail is closed");
                }
                ConsumerRecord<K, V> record = ahead;
                ahead = null;
                return record;
            }
        };
    }

    @Override
    void close();
}
