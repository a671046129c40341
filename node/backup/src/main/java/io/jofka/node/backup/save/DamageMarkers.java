package io.jofka.node.backup.save;

import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Small objects that name the chunks, packs and tiered objects which are missing or damaged, by the random parts of their keys.
 * They have a directory of their own, so that a backup need not list any other. Thread-safe; blocks.
 */
public record DamageMarkers(ObjectStore store, String generation) {
    private static final Pattern RANDOM = Pattern.compile("[0-9a-f]{16}");

    public static DamageMarkers of(BackupStore backups) {
        return new DamageMarkers(backups.store(), backups.generation());
    }

    /** Empty for a key that no node has written. */
    static OptionalLong randomPart(String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        return RANDOM.matcher(name).matches()
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(name))
                : OptionalLong.empty();
    }

    private String directory() {
        return generation + "/damaged/";
    }

    public Set<Long> list() {
        Set<Long> all = new HashSet<>();
        new VerifiedReads(store)
                .list(directory(), "", entry -> randomPart(entry.key()).ifPresent(all::add))
                .join();
        return all;
    }

    public void add(long random) {
        store.put(key(random), ObjectStore.Content.of("damaged\n".getBytes(StandardCharsets.UTF_8)))
                .join();
    }

    public void remove(long random) {
        store.delete(key(random)).join();
    }

    private String key(long random) {
        return directory() + HexFormat.of().toHexDigits(random);
    }
}
