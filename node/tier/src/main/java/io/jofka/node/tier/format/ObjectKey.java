package io.jofka.node.tier.format;

import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key of a manifest or data object; no key is used twice. It can be committed only in its leader epoch and as its
 * version, so once the partition has passed either, an object that the committed manifest does not name is an orphan.
 *
 * @param directory of the partition, ending with a slash
 */
public record ObjectKey(String directory, long version, int leaderEpoch, long random, boolean manifest) {
    private static final Pattern KEY = Pattern.compile("(.*/)(\\d{12})-(\\d{1,9})-([0-9a-f]{16})\\.(data|manifest)");

    public static String of(Manifest manifest, DataObject object) {
        return new ObjectKey(
                        manifest.getFolders(object.getFolder()),
                        object.getVersion(),
                        object.getLeaderEpoch(),
                        object.getRandom(),
                        false)
                .toString();
    }

    /** Empty for a key that no node has written. */
    public static Optional<ObjectKey> parse(String key) {
        Matcher parts = KEY.matcher(key);
        return parts.matches()
                ? Optional.of(new ObjectKey(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        Long.parseUnsignedLong(parts.group(4), 16),
                        parts.group(5).equals("manifest")))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s%012d-%d-%016x.%s",
                directory,
                version,
                leaderEpoch,
                random,
                manifest ? "manifest" : "data");
    }
}
