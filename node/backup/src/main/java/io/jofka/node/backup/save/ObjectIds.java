package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.tier.proto.DataObject;
import java.util.Arrays;
import java.util.Collection;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A set of objects, as the sorted random parts of their keys. Immutable.
 *
 * @param chunks those in the directory of chunks, which also has packs and bases
 */
record ObjectIds(long[] chunks, long[] tiered) {
    static final ObjectIds NONE = new ObjectIds(new long[0], new long[0]);

    /** Those that a backup names. */
    static ObjectIds of(BackupStore.Stored stored) {
        return new ObjectIds(
                sorted(Stream.concat(
                                Stream.of(stored.head().getBase()).filter(base -> base.getBytes() > 0),
                                BackupContents.allLogs(stored.backup()).flatMap(log -> log.getChunksList().stream()))
                        .mapToLong(Chunk::getRandom)),
                sorted(BackupContents.allLogs(stored.backup())
                        .flatMap(log -> log.getTiered().getObjectsList().stream())
                        .mapToLong(DataObject::getRandom)));
    }

    static ObjectIds union(Collection<ObjectIds> all) {
        return new ObjectIds(
                sorted(all.stream().flatMapToLong(one -> LongStream.of(one.chunks))),
                sorted(all.stream().flatMapToLong(one -> LongStream.of(one.tiered))));
    }

    /** {@link LongStream#distinct} would box each number. */
    private static long[] sorted(LongStream numbers) {
        long[] all = numbers.sorted().toArray();
        return IntStream.range(0, all.length)
                .filter(i -> i == 0 || all[i] != all[i - 1])
                .mapToLong(i -> all[i])
                .toArray();
    }

    boolean contains(long random) {
        return Arrays.binarySearch(chunks, random) >= 0 || Arrays.binarySearch(tiered, random) >= 0;
    }

    ObjectIds without(ObjectIds other) {
        return new ObjectIds(
                LongStream.of(chunks).filter(one -> !other.contains(one)).toArray(),
                LongStream.of(tiered).filter(one -> !other.contains(one)).toArray());
    }
}
