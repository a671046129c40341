package io.jofka.tests.powerloss;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Folders and files of a file system: their current state as processes see it, and the state after a power failure. */
sealed interface Tree {
    /** A folder: its current names, its durable names, and the changes in between, which no flush covers yet. */
    final class Folder implements Tree {
        final Map<String, Tree> now = new TreeMap<>();
        final Map<String, Tree> durable = new TreeMap<>();
        final List<Change> pending = new ArrayList<>();

        void forced(long covered) {
            Iterator<Change> changes = pending.iterator();
            while (changes.hasNext()) {
                Change change = changes.next();
                if (change.number < covered) {
                    change.apply();
                    changes.remove();
                }
            }
        }
    }

    /**
     * A change of names. It gives a node a new name, removes an old one, or does both atomically (rename). It is
     * pending in the folder that gets the new name, or else in the one that loses the old name.
     */
    final class Change {
        final long number;
        private final @Nullable Folder into;
        private final String name;
        private final @Nullable Tree node;
        private final @Nullable Folder from;
        private final String oldName;

        Change(
                long number,
                @Nullable Folder into,
                String name,
                @Nullable Tree node,
                @Nullable Folder from,
                String oldName) {
            this.number = number;
            this.into = into;
            this.name = name;
            this.node = node;
            this.from = from;
            this.oldName = oldName;
        }

        void apply() {
            // after a move to another folder, the old name may belong to a newer file
            if (from != null && (node == null || from.durable.get(oldName) == node)) {
                from.durable.remove(oldName);
            }
            if (into != null && node != null) {
                into.durable.put(name, node);
            }
        }
    }

    /** A file: its durable bytes, and the writes and size changes that no flush covers yet. */
    final class File implements Tree {
        final Content durable = new Content();
        final LinkedHashMap<Long, Write> pending = new LinkedHashMap<>();

        void forced(long covered) {
            Iterator<Map.Entry<Long, Write>> writes = pending.entrySet().iterator();
            while (writes.hasNext()) {
                Map.Entry<Long, Write> next = writes.next();
                if (next.getKey() >= covered) {
                    break;
                }
                durable.apply(next.getValue());
                writes.remove();
            }
        }
    }

    /** Bytes written at an offset, or a new size if {@code data} is null. */
    record Write(long offset, byte @Nullable [] data) {}

    /** A growing array of bytes. */
    final class Content {
        private byte[] bytes = new byte[0];
        private int size;

        int size() {
            return size;
        }

        byte[] bytes() {
            return java.util.Arrays.copyOf(bytes, size);
        }

        Content copy() {
            Content copy = new Content();
            copy.bytes = bytes();
            copy.size = size;
            return copy;
        }

        void apply(Write write) {
            byte[] data = write.data();
            if (data == null) {
                resize(Math.toIntExact(write.offset()));
                return;
            }
            int end = Math.toIntExact(write.offset() + data.length);
            if (end > size) {
                resize(end);
            }
            System.arraycopy(data, 0, bytes, Math.toIntExact(write.offset()), data.length);
        }

        void resize(int newSize) {
            if (newSize > bytes.length) {
                bytes = java.util.Arrays.copyOf(bytes, Math.max(newSize, (int) Math.min(bytes.length * 2L, 1L << 30)));
            }
            if (newSize < size) {
                java.util.Arrays.fill(bytes, newSize, size, (byte) 0);
            }
            size = newSize;
        }
    }
}
