package io.jofka.tests.tier;

import io.jofka.tests.harness.S3Server;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares a bucket with its manifests, which it reads without the node's code. */
final class BucketAudit {
    private static final int OBJECTS_FIELD = 4;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;

    private BucketAudit() {}

    /** The objects of partitions that the newest manifest does not name, and those that it names in vain. */
    static List<String> differences(S3Server store) {
        List<String> unnamed = new ArrayList<>(store.keys());
        unnamed.removeIf(key -> key.matches("[^/]+/((marker|probe)-[0-9]+|cluster/.*)"));
        Map<String, String> newest = new HashMap<>();
        unnamed.stream()
                .filter(key -> key.endsWith(".manifest"))
                .forEach(key -> newest.put(key.substring(0, key.lastIndexOf('/') + 1), key));
        newest.forEach((folder, manifest) -> {
            try {
                for (String ending : dataKeyEndings(store.read(manifest))) {
                    if (!unnamed.removeIf(key -> key.startsWith(folder) && key.endsWith(ending))) {
                        unnamed.add("missing: " + folder + "*" + ending);
                    }
                }
                unnamed.remove(manifest);
            } catch (UncheckedIOException replaced) {
                unnamed.add(replaced.toString());
            }
        });
        return unnamed;
    }

    /** The random part of a key is the only field of 64 bits. */
    private static List<String> dataKeyEndings(byte[] framed) {
        ByteBuffer in = ByteBuffer.wrap(framed, 8, framed.length - 12);
        List<String> endings = new ArrayList<>();
        while (in.hasRemaining()) {
            int tag = varint(in);
            switch (tag & 7) {
                case FIXED_64 -> endings.add("-%016x.data".formatted(Long.reverseBytes(in.getLong())));
                case FIXED_32 -> in.getInt();
                case LENGTH_DELIMITED -> {
                    int length = varint(in);
                    in.position(in.position() + (tag >> 3 == OBJECTS_FIELD ? 0 : length));
                }
                default -> varint(in);
            }
        }
        return endings;
    }

    private static int varint(ByteBuffer in) {
        byte first = in.get();
        return first >= 0 ? first : (first & 0x7f) | (varint(in) << 7);
    }
}
