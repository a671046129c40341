package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.storage.LogIntegrity;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three replicas of a log, compacted or not and with or without transactions. Files of every kind are flipped, zeroed,
 * cut and deleted while they run, after a clean stop and after a kill. No reader gets a changed or aborted record, misses
 * one or gets a deleted key back, and the replicas repair each other until they are equal. In every fourth history, one
 * batch is destroyed on all replicas: exactly its offsets are reported and, once that is accepted, left out.
 */
class DamageSim {
    /** Referenced here, since the logging framework holds loggers only weakly. */
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    @Test
    void replicasRepairEachOther() {
        Seeds.of(300, 427, 1732, 1912, 8474, 17885)
                .forEach(seed -> new DamageHistory(seed, UnaryOperator.identity()).run());
    }

    @Test
    void everyKindOfFileIsDamaged() {
        List<String> kinds = List.of(
                ".log",
                ".index",
                ".snapshot",
                ".cleaned",
                ".swap",
                ".index.tmp",
                "aborted",
                "start",
                "truncated",
                "checkpoint",
                "clean",
                "meta",
                "meta.copy");
        PinnedSeeds.assertReach(kinds, DamageSim::damagedKinds, 1, 42, 50, 110, 427);
    }

    private static List<String> damagedKinds(long seed) {
        DamageHistory history = new DamageHistory(seed, UnaryOperator.identity());
        history.run();
        return history.trace.stream()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3)
                .map(words -> words[1])
                .toList();
    }

    /** A fault in one method of {@link LogIntegrity}, and the invariant that it breaks. */
    enum Bug {
        COPY_HAS_A_WRONG_BASE_OFFSET("copy", "changed record"),
        COPY_LACKS_ITS_FIRST_BATCH("copy", "skipped record"),
        ABORTED_INDEX_IS_NOT_RESTORED("restoreAborted", "aborted record"),
        TOMBSTONES_DO_NOT_WAIT_FOR_OTHER_REPLICAS("purgeOnlyBelow", "deleted key is back"),
        REPAIR_DOES_NOTHING("repair", "replicas differ"),
        COPY_OVERSTATES_THE_DAMAGE("copy", "another range is reported");

        private final String method;
        private final String finding;

        Bug(String method, String finding) {
            this.method = method;
            this.finding = finding;
        }

        LogIntegrity plant(LogIntegrity real) {
            return (LogIntegrity) Proxy.newProxyInstance(
                    LogIntegrity.class.getClassLoader(),
                    new Class<?>[] {LogIntegrity.class},
                    (_, called, arguments) -> {
                        try {
                            return called.getName().equals(method)
                                    ? instead(real, arguments)
                                    : called.invoke(real, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        private @Nullable Object instead(LogIntegrity real, Object[] arguments) {
            return switch (this) {
                case ABORTED_INDEX_IS_NOT_RESTORED, TOMBSTONES_DO_NOT_WAIT_FOR_OTHER_REPLICAS -> null;
                case REPAIR_DOES_NOTHING -> List.of();
                default -> spoiled(real.copy((Long) arguments[0]));
            };
        }

        private LogIntegrity.Copy spoiled(LogIntegrity.Copy copy) {
            ByteBuffer batches = copy.batches();
            if (!batches.hasRemaining()) {
                long later = this == COPY_OVERSTATES_THE_DAMAGE ? Long.MAX_VALUE : copy.availableFrom();
                return new LogIntegrity.Copy(batches, later, copy.logStartOffset(), 0, List.of());
            }
            int size = BatchFields.sizeAt(batches, 0);
            if (this == COPY_LACKS_ITS_FIRST_BATCH && size < batches.limit()) {
                batches.position(size);
            } else if (this == COPY_HAS_A_WRONG_BASE_OFFSET && batches.getLong(0) > copy.availableFrom()) {
                batches.putLong(0, copy.availableFrom());
            }
            return copy;
        }
    }

    @ParameterizedTest
    @EnumSource
    void plantedBugIsFound(Bug bug) {
        long pinned = switch (bug) {
            case REPAIR_DOES_NOTHING -> 2;
            case COPY_HAS_A_WRONG_BASE_OFFSET -> 4;
            case TOMBSTONES_DO_NOT_WAIT_FOR_OTHER_REPLICAS -> 8;
            case ABORTED_INDEX_IS_NOT_RESTORED -> 9;
            case COPY_OVERSTATES_THE_DAMAGE -> 12;
            default -> 1;
        };
        PinnedSeeds.assertFinds(bug, bug.finding, seed -> new DamageHistory(seed, bug::plant).run(), pinned);
    }
}
