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

    private final Map<Place, Long> acknowledged = bounded();
    private final Map<Place, Long> read = bounded();
    private long checked;
    private long lost;

    private record Place(int partition, long offset) {}

    private static Map<Place, Long> bounded() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Place, Long> eldest) {
                return size() > MAX_WAITING;
            }
        };
    }

    /** Reports that the record with this number was acknowledged at this offset. */
    synchronized void acknowledged(int partition, long offset, long number) {
        Place place = new Place(partition, offset);
        Long there = read.remove(place);
        if (there == null) {
            acknowledged.put(place, number);
        } else {
            compare(number, there);
        }
    }

    /** Reports that the record with this number, or a foreign one with -1, was read at this offset. */
    synchronized void read(int partition, long offset, long number) {
        Place place = new Place(partition, offset);
        @Nullable Long wanted = acknowledged.remove(place);
        if (wanted == null) {
            read.put(place, number);
        } else {
            compare(wanted, number);
        }
    }

    private void compare(long wanted, long there) {
        checked++;
        if (wanted != there) {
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
