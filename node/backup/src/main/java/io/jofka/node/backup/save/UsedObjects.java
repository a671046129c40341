package io.jofka.node.backup.save;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Knows which objects the backups of one store name, by the random parts of their keys. Thread-safe; blocks.
 *
 * <p>For each backup, it remembers only the objects that the next one lacks. So it needs about eight bytes for each object, however many backups
 * name it, and reads a manifest again only when the next backup has become another.
 */
final class UsedObjects {
    /** @param unreadable if present, all objects count as used */
    record Usage(ObjectIds named, Optional<BackupStore.Listed> unreadable) {
        boolean isUsed(long random) {
            return unreadable.isPresent() || named.contains(random);
        }
    }

    /** @param next the name of the next backup; empty for the newest */
    private record Difference(String next, ObjectIds objects) {}

    private final Map<String, Difference> byBackup = new HashMap<>();

    /** @param listing returns all backups, newest first. It is called again if one is deleted before it is read */
    Usage read(BackupStore store, Supplier<List<BackupStore.Listed>> listing) {
        Optional<String> earlier = Optional.empty();
        while (true) {
            Usage usage = read(store, listing.get());
            Optional<String> unreadable = usage.unreadable().map(UsedObjects::name);
            if (unreadable.isEmpty() || unreadable.equals(earlier)) {
                return usage;
            }
            earlier = unreadable;
        }
    }

    private synchronized Usage read(BackupStore store, List<BackupStore.Listed> all) {
        List<String> names = all.stream().map(UsedObjects::name).toList();
        Map<String, String> next = new HashMap<>();
        IntStream.range(0, names.size()).forEach(i -> next.put(names.get(i), i == 0 ? "" : names.get(i - 1)));
        byBackup.entrySet().removeIf(known -> !known.getValue().next().equals(next.get(known.getKey())));
        // the unknown ones, each after its next one
        List<BackupStore.Listed> needed = IntStream.range(0, names.size())
                .filter(i -> !byBackup.keySet().containsAll(names.subList(i, Math.min(i + 2, names.size()))))
                .mapToObj(all::get)
                .toList();
        ObjectIds later = ObjectIds.NONE;
        for (BackupStore.Read read : store.readAll(needed)) {
            if (read.stored().isEmpty()) {
                return new Usage(ObjectIds.NONE, Optional.of(read.listed()));
            }
            ObjectIds objects = ObjectIds.of(read.stored().get());
            String name = name(read.listed());
            byBackup.putIfAbsent(name, new Difference(next.getOrDefault(name, ""), objects.without(later)));
            later = objects;
        }
        return new Usage(
                ObjectIds.union(
                        byBackup.values().stream().map(Difference::objects).toList()),
                Optional.empty());
    }

    /** A manifest that someone has overwritten counts as another one. */
    private static String name(BackupStore.Listed backup) {
        return backup.key() + " " + backup.bytes();
    }
}
