package io.jofka.node.demo;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares acknowledged records with the records read: the offset of an acknowledged record must contain that record.
 * Either can be reported first, and reads may be repeated. Thread-safe; remembers a limited number of records, and
 * those that it forgets count as not checked.
 */
final class DemoCheck {
    private static final int MAX_WAITING = 100_000;

    private final Map<PartitionOffset, Long> acknowledged = bounded();
    private final Map<PartitionOffset, Long> read = bounded();
    private long checked;
    private long lost;

    private record PartitionOffset(int partition, long offset) {}

    private static Map<PartitionOffset, Long> bounded() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<PartitionOffset, Long> eldest) {
                return size() > MAX_WAITING;
            }
        };
    }

    /** Reports that the record with this number was acknowledged at this offset. */
    synchronized void acknowledged(int partition, long offset, long number) {
        PartitionOffset position = new PartitionOffset(partition, offset);
        Long actual = read.remove(position);
        if (actual == null) {
            acknowledged.put(position, number);
        } else {
            compare(number, actual);
        }
    }

    /** Reports that the record with this number, or a foreign one with -1, was read at this offset. */
    synchronized void read(int partition, long offset, long number) {
        PartitionOffset position = new PartitionOffset(partition, offset);
        @Nullable Long wanted = acknowledged.remove(position);
        if (wanted == null) {
            read.put(position, number);
        } else {
            compare(wanted, number);
        }
    }

    private void compare(long wanted, long actual) {
        checked++;
        if (wanted != actual) {
            lost++;
        }
    }

    synchronized long checked() {
        return checked;
    }

    synchronized long lost() {
        return lost;
    }
}
