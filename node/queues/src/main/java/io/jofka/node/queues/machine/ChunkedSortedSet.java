package io.jofka.node.queues.machine;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set in short arrays. An element takes about 7 bytes, where a {@link java.util.TreeSet} takes 40; a node has millions of open
 * records, each in up to three sets. Not thread-safe.
 */
final class ChunkedSortedSet<E> extends AbstractSet<E> {
    private static final int MAX_CHUNK = 128;
    private static final int MIN_CHUNK = MAX_CHUNK / 3;

    private final Comparator<E> order;

    /** There is at least one chunk. If there are several, each has at least {@link #MIN_CHUNK} elements. */
    private final List<List<E>> chunks = new ArrayList<>(1);

    private int size;
    private int modifications;

    ChunkedSortedSet(Comparator<E> order) {
        this.order = order;
        chunks.add(new ArrayList<>());
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean add(E element) {
        int chunk = chunkOf(element);
        int index = search(chunk, element);
        if (index >= 0) {
            return false;
        }
        chunks.get(chunk).add(-index - 1, element);
        splitIfLarge(chunk);
        size++;
        modifications++;
        return true;
    }

    @Override
    public boolean remove(Object object) {
        @SuppressWarnings("unchecked")
        E element = (E) object;
        int chunk = chunkOf(element);
        int index = search(chunk, element);
        if (index < 0) {
            return false;
        }
        chunks.get(chunk).remove(index);
        if (chunks.size() > 1 && chunks.get(chunk).size() < MIN_CHUNK) {
            int left = Math.max(0, chunk - 1);
            chunks.get(left).addAll(chunks.remove(left + 1));
            splitIfLarge(left);
        }
        size--;
        modifications++;
        return true;
    }

    E first() {
        return chunks.getFirst().getFirst();
    }

    E last() {
        return chunks.getLast().getLast();
    }

    @Nullable
    E lower(E bound) {
        return new Cursor(bound, true).peekPrevious();
    }

    @Nullable
    E floor(E bound) {
        return new Cursor(bound, false).peekPrevious();
    }

    @Nullable
    E ceiling(E bound) {
        return new Cursor(bound, true).nextOrNull();
    }

    @Nullable
    E higher(E bound) {
        return new Cursor(bound, false).nextOrNull();
    }

    /** The elements that are not less than the bound. */
    Tail<E> tail(E bound) {
        return () -> new Cursor(bound, true);
    }

    interface Tail<E> extends Iterable<E> {
        default Stream<E> stream() {
            return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
        }
    }

    @Override
    public Iterator<E> iterator() {
        return new Cursor();
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliterator(this, Spliterator.ORDERED);
    }

    /** The first chunk that does not end before the element, or the last one. */
    private int chunkOf(E element) {
        int low = 0;
        int high = chunks.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(chunks.get(middle).getLast(), element) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int search(int chunk, E element) {
        return Collections.binarySearch(chunks.get(chunk), element, order);
    }

    private void splitIfLarge(int chunk) {
        List<E> whole = chunks.get(chunk);
        if (whole.size() > MAX_CHUNK) {
            chunks.set(chunk, new ArrayList<>(whole.subList(0, whole.size() / 2)));
            chunks.add(chunk + 1, new ArrayList<>(whole.subList(whole.size() / 2, whole.size())));
        }
    }

    /** A position between two elements. */
    private final class Cursor implements Iterator<E> {
        private final int expectedModifications = modifications;
        private int chunk;
        private int index;

        Cursor() {}

        /** @param isInclusive whether an element that equals the bound comes next, or has been passed */
        Cursor(E bound, boolean isInclusive) {
            chunk = chunkOf(bound);
            int found = search(chunk, bound);
            index = found < 0 ? -found - 1 : found + (isInclusive ? 0 : 1);
        }

        @Override
        public boolean hasNext() {
            if (modifications != expectedModifications) {
                throw new ConcurrentModificationException();
            }
            return index < chunks.get(chunk).size() || chunk + 1 < chunks.size();
        }

        @Override
        public E next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (index == chunks.get(chunk).size()) {
                chunk++;
                index = 0;
            }
            return chunks.get(chunk).get(index++);
        }

        @Nullable
        E nextOrNull() {
            return hasNext() ? next() : null;
        }

        @Nullable
        E peekPrevious() {
            if (index > 0) {
                return chunks.get(chunk).get(index - 1);
            }
            return chunk > 0 ? chunks.get(chunk - 1).getLast() : null;
        }
    }
}
