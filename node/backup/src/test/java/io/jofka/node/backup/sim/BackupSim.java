package io.jofka.node.backup.sim;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.api.model.BackupInfo;
import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.backup.save.Cuts;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.rest.OpenAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.store.LeasedStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Backups and restores among transactions, queue workers, compaction, retention, tiering and leader changes, with a failing store, a
 * clone, and an old cluster that goes on after it was restored elsewhere. docs/internals/backups.md lists the invariants.
 */
class BackupSim {
    private static final long KEEP_MS = 150_000;

    private static final class Run {
        private final BackupWorld world;
        private final BackupSite site;
        private final BackupWorkload workload;
        private final ModelTiering tiering;
        private final Backups backups;
        /** By the time of each backup, also of one whose caller got an error: its check. */
        private final Map<Long, Consumer<RestoreDrill>> checks = new HashMap<>();

        private final List<Long> confirmed = new ArrayList<>();
        private final List<Runnable> finalChecks = new ArrayList<>();

        Run(long seed, BackupBug bug) {
            world = new BackupWorld(seed, bug);
            site = new BackupSite(world, world.store);
            site.metadata.nodes(2);
            site.connectToStore();
            workload = new BackupWorkload(world, site);
            tiering = new ModelTiering(world, site);
            world.actors.add(tiering::step);
            backups = startBackups();
        }

        private Backups startBackups() {
            return new Backups(
                    new Cuts(site.cluster, workload.gate.holds),
                    site.store,
                    Optional.of(site::manifest),
                    new Backups.Schedule(1, true, KEEP_MS, List.of()));
        }

        void run() {
            if (world.oneIn(4)) {
                // so that one of the next backups merges their packs
                for (int i = 0; i < 13; i++) {
                    world.act(world.random.nextInt(12));
                    backUp();
                }
                world.pause(210_000);
            }
            world.faultsPerMille = world.any(List.of(0, 3, 15));
            for (int round = 0; round < 4; round++) {
                world.act(world.random.nextInt(120));
                world.pause(world.any(List.of(1, 1, 60_000, 210_000)));
                world.act(world.random.nextInt(60));
                if (round == 1 && world.oneIn(3)) {
                    startClone();
                }
                // a cleanup waits for the backup until its pin has expired
                world.whileCalling(
                        rarely(world.faultsPerMille > 0 && world.oneIn(6), "a cleanup during a backup", this::cleanUp),
                        this::backUp);
                world.whileCalling(rarely(world.oneIn(3), "a backup during a cleanup", this::backUp), this::cleanUp);
                if (round == 1 && !kept().isEmpty()) {
                    drill(world.any(kept()));
                }
            }
            world.act(100);
            world.actors.clear();
            for (long timeMs : confirmed) {
                if (!kept().contains(timeMs)) {
                    world.reached.add("an expired backup");
                    assertThat(
                            "invariant 4: a later backup stands for all times within the period of keeping",
                            kept(),
                            hasItem(allOf(greaterThan(timeMs), lessThanOrEqualTo(world.clock.wallMs() - KEEP_MS))));
                }
            }
            kept().forEach(this::drill);
            world.faultsPerMille = 0;
            finalChecks.forEach(Runnable::run);
        }

        /** Does the work at one of its first calls. */
        private Runnable rarely(boolean atAll, String path, Runnable work) {
            AtomicInteger calls = new AtomicInteger(atAll ? world.random.nextInt(1, 80) : 0);
            return () -> {
                if (calls.decrementAndGet() == 0) {
                    world.reached.add(path);
                    work.run();
                }
            };
        }

        private void startClone() {
            BackupSite clone = new BackupSite(world, world.store);
            site.metadata.log.forEach(clone.metadata::replay);
            clone.connectToStore();
            Runnable cleanup = tiering.cleanup(world.bug == BackupBug.CLONE_IGNORES_LEASE ? world.store : clone.store);
            world.actors.add(() -> {
                if (world.oneIn(10)) {
                    cleanup.run();
                }
                clone.store.problem().ifPresent(_ -> world.reached.add("a detected clone"));
            });
        }

        private void backUp() {
            var before = new RestoreDrill.Acknowledged(
                    ofLogs(log -> log.end),
                    Map.copyOf(site.progress.offsets),
                    Set.copyOf(workload.worked.keySet()),
                    site.log(IdempotencyConfig.TOPIC).end);
            if (world.bug == BackupBug.ENDS_ARE_READ_FIRST) {
                site.staleEnds.put(
                        site.id(BackupWorkload.COPIES),
                        site.log(BackupWorkload.COPIES).offsets());
            }
            try {
                BackupInfo backup = backups.create(!world.oneIn(3));
                confirmed.add(backup.createdAt().toEpochMilli());
            } catch (ProblemException | CompletionException e) {
                if (world.faultsPerMille == 0) {
                    throw new AssertionError("a backup fails without a fault", e);
                }
                world.reached.add(
                        String.valueOf(e.getMessage()).contains("paused for so long")
                                ? "an expired pin"
                                : "a failed backup");
            }
            Map<String, Long> starts = ofLogs(log -> log.start);
            kept().forEach(time -> checks.putIfAbsent(time, drill -> drill.check(before, starts)));
        }

        private void cleanUp() {
            try {
                backups.cleanUpIfDue(site.store);
            } catch (ProblemException | CompletionException e) {
                if (world.faultsPerMille == 0) {
                    throw new AssertionError("a cleanup fails without a fault", e);
                }
            }
        }

        private Map<String, Long> ofLogs(Function<ModelLog, Long> offset) {
            return BackupWorkload.TOPICS.stream()
                    .collect(Collectors.toMap(topic -> topic, topic -> offset.apply(site.log(topic))));
        }

        private List<Long> kept() {
            String directory = site.generation() + "/backups/";
            return world.store.objects().subMap(directory, directory + Character.MAX_VALUE).keySet().stream()
                    .filter(key -> key.endsWith(".metadata"))
                    .map(key -> Long.valueOf(key.substring(directory.length(), key.lastIndexOf('-'))))
                    .toList();
        }

        /** The new cluster is checked at the end, when the old one may have deleted this backup. */
        private void drill(long timeMs) {
            RestoreDrill drill = new RestoreDrill(world, site, workload);
            drill.restore(Instant.ofEpochMilli(timeMs));
            finalChecks.add(() -> Objects.requireNonNull(checks.get(timeMs)).accept(drill));
        }
    }

    private static Set<String> run(long seed, BackupBug bug) {
        Logger log = Logger.getLogger(LeasedStore.class.getPackageName());
        Level level = log.getLevel();
        log.setLevel(Level.OFF);
        try {
            Run run = new Run(seed, bug);
            OpenAccess.run(run::run);
            return run.world.reached;
        } finally {
            log.setLevel(level);
        }
    }

    @Test
    void everyKeptBackupRestoresAStateThatFitsTogether() {
        Seeds.of(500).forEach(seed -> run(seed, BackupBug.NONE));
    }

    @Test
    void aRestartedNodeDeletesTheChunksThatAnInterruptedCleanupHasLeft() {
        Run run = new Run(1, BackupBug.NONE);
        String chunks = run.site.generation() + "/chunks/";
        String manifests = run.site.generation() + "/backups/";
        Set<String> keys = run.world.store.objects().keySet();
        OpenAccess.run(() -> {
            run.world.act(200);
            run.world.actors.clear();
            run.backUp();
            assertThat(keys, hasItem(startsWith(chunks)));
            keys.removeIf(key -> key.startsWith(manifests));
            run.startBackups().cleanUpIfDue(run.site.store);
        });
        assertThat(keys, not(hasItem(startsWith(chunks))));
    }

    @Test
    void rarePathsAreReached() {
        PinnedSeeds.assertReach(
                List.of(
                        "an expired backup",
                        "an expired pin",
                        "a failed backup",
                        "a cleanup during a backup",
                        "a backup during a cleanup",
                        "a detected clone",
                        "an interrupted restore",
                        "a copied object"),
                seed -> run(seed, BackupBug.NONE),
                1,
                4,
                16);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedBugIsFound(BackupBug bug) {
        PinnedSeeds.assertFinds(bug, bug.finding, seed -> run(seed, bug), bug.seed);
    }
}
