package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.sim.PowerCut;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.StorageConfig;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** One history of {@link JournalSim}. */
final class JournalHistory {
    final List<String> trace = new ArrayList<>();
    private final SplittableRandom random;
    private final LogKit kit = new LogKit();
    private final List<JournaledLog> logs = new ArrayList<>();
    private final Deque<Runnable> writer = new ArrayDeque<>();
    private final List<Runnable> flushes = new ArrayList<>();
    private final List<CompletableFuture<?>> commits = new ArrayList<>();

    /** One in so many steps flushes a log. If they are rare, the journal fills up. */
    private final int flushRarity;

    private LogDirectory directory;
    private boolean writing;
    private boolean flushesFail;

    JournalHistory(long seed) {
        random = new SplittableRandom(seed);
        StorageConfig base = StorageConfig.simulated();
        kit.config = new StorageConfig(
                16, 1 << 20, 0, 0, 30_000, 1 << 10, 1 << 20, base.maxInflatedBytes(), random.nextInt(16, 80) << 10);
        flushRarity = random.nextInt(2, 12);
        directory = open();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            logs.add(new JournaledLog(i, random, kit, directory));
        }
    }

    private LogDirectory open() {
        LogDirectory opened = kit.open();
        opened.journal().writer().setBackgroundExecutor(writer::add);
        opened.pool().setBackgroundExecutor(work -> flushes.add(() -> runInBackground(work)));
        opened.pool().setFlushExecutor(flushes::add);
        return opened;
    }

    /** A seal may meet a shortage, or the failing flushes at the end of a life. */
    private void runInBackground(Runnable work) {
        try {
            work.run();
        } catch (StorageFailure failure) {
            assertThat(failure.getMessage(), failure.scope() == StorageFailure.Scope.FULL || flushesFail);
        }
    }

    void run() {
        for (int life = 0; life < 3; life++) {
            boolean cut = live();
            kit.disk.besides(null);
            kit.disk.heal();
            commits.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            restart(cut);
        }
    }

    /** Returns whether the process ended in the middle of something. */
    private boolean live() {
        kit.disk.besides(this::interleave);
        if (random.nextBoolean()) {
            kit.disk.cutPowerAt(random.nextInt(1, 500));
        }
        try {
            for (int steps = random.nextInt(20, 300); steps > 0; steps--) {
                step();
            }
            return finish();
        } catch (PowerCut cut) {
            trace.add(String.valueOf(cut.getMessage()));
            return true;
        }
    }

    private boolean finish() {
        kit.disk.besides(null);
        int dice = random.nextInt(8);
        if (dice == 0) {
            flushesFail = true;
            boolean ofJournal = random.nextBoolean();
            trace.add("flushes of " + (ofJournal ? "the journal" : "segments") + " fail");
            kit.disk.fail(SimulatedDisk.Operation.FORCE, ofJournal ? "journal." : LogPaths.LOG);
            logs.forEach(this::appendAndCommit);
            kit.clock.advanceMs(30_000);
            directory.journal().rotateIfExpired();
            drain();
            return true;
        }
        if (dice == 1) {
            trace.add("clean stop");
            drain();
            assertThat("a commit was not answered", commits.stream().allMatch(CompletableFuture::isDone));
            directory.pool().setFlushExecutor(Runnable::run);
            directory.close();
            assertThat(kit.disk.list(LogKit.ROOT), not(hasItem(startsWith("journal"))));
        }
        return false;
    }

    private void appendAndCommit(JournaledLog log) {
        log.append();
        commits.add(log.commit());
    }

    private void drain() {
        while (!writer.isEmpty() || !flushes.isEmpty()) {
            write();
            flush();
        }
    }

    private void step() {
        int dice = random.nextInt(100);
        if (random.nextInt(flushRarity) == 0) {
            flush();
        }
        if (dice < 60) {
            change();
        } else if (dice < 94) {
            write();
        } else if (dice < 96) {
            checkpoint();
        } else if (dice < 98) {
            trace.add("time passes");
            int ms = random.nextInt(40_000);
            kit.clock.advanceMs(ms < 35_000 ? ms : JournalFile.ERASE_AFTER.toMillis());
            directory.journal().rotateIfExpired();
        } else {
            shortage();
        }
    }

    private void checkpoint() {
        trace.add("checkpoint");
        List<Long> before = logs.stream().map(JournaledLog::acknowledged).toList();
        directory.checkpoint();
        for (int i = 0; i < logs.size(); i++) {
            logs.get(i).checkpointed(before.get(i));
        }
    }

    /** Without space or file descriptors, appends may be rejected, and commits may fail. */
    private void shortage() {
        trace.add("shortage");
        kit.disk.besides(null);
        if (random.nextBoolean()) {
            kit.disk.limitFreeBytes(random.nextInt(3_000));
        } else {
            kit.disk.limitOpenFiles(kit.disk.openFiles() + random.nextInt(-1, 2));
        }
        for (int i = 0; i < 6; i++) {
            try {
                appendAndCommit(logs.get(random.nextInt(logs.size())));
            } catch (StorageFailure failure) {
                assertThat(failure.getMessage(), failure.scope(), is(StorageFailure.Scope.FULL));
            }
            write();
            flush();
        }
        kit.disk.limitOpenFiles(Integer.MAX_VALUE);
        kit.disk.limitFreeBytes(1 << 30);
        kit.disk.besides(this::interleave);
    }

    private void change() {
        JournaledLog log = logs.get(random.nextInt(logs.size()));
        int dice = random.nextInt(100);
        trace.add((writing ? "  while the journal is written: " : "") + "change " + dice + " of log "
                + log.partition.partition());
        if (dice < 80) {
            appendAndCommit(log);
        } else if (dice < 88) {
            log.append();
        } else if (dice < 92) {
            log.truncate();
        } else if (dice < 97) {
            log.maintain();
        } else if (dice < 98) {
            log.createAgain();
        } else {
            log.closeAndOpen();
        }
    }

    private void write() {
        Runnable work = writing ? null : writer.poll();
        if (work != null) {
            trace.add("write the journal");
            writing = true;
            work.run();
            writing = false;
        }
    }

    private void flush() {
        if (!flushes.isEmpty()) {
            trace.add("flush");
            flushes.remove(random.nextInt(flushes.size())).run();
        }
    }

    /** The journal's thread takes no lock of a log, so it overlaps with everything. */
    private void interleave() {
        if (random.nextInt(6) > 0 || logs.stream().anyMatch(JournaledLog::isOpeningSegment)) {
            return;
        }
        try {
            if (!writing) {
                write();
            } else if (random.nextInt(4) == 0) {
                flush();
            } else {
                change();
            }
        } catch (RuntimeException failure) {
            // the interrupted operation must not handle it as its own failure
            throw new AssertionError(failure);
        }
    }

    private void restart(boolean interrupted) {
        writer.clear();
        flushes.clear();
        commits.clear();
        writing = false;
        flushesFail = false;
        boolean powerFails = random.nextInt(3) > 0;
        end(powerFails);
        boolean damaged = random.nextInt(5) == 0 && damageJournal();
        while (random.nextInt(4) == 0) {
            kit.disk.cutPowerAt(random.nextInt(1, 60));
            try {
                var _ = kit.open();
            } catch (PowerCut cut) {
                trace.add("during the start: " + cut.getMessage());
            }
            powerFails = true;
            end(true);
        }
        directory = open();
        JournaledLog.Expected expected = powerFails && damaged
                ? JournaledLog.Expected.NO_SILENT_LOSS
                : powerFails || interrupted ? JournaledLog.Expected.ACKNOWLEDGED : JournaledLog.Expected.EVERYTHING;
        logs.forEach(log -> log.recover(directory, expected));
        if (damaged) {
            // the damaged frames are no longer needed
            logs.forEach(log -> commits.add(log.commit()));
            drain();
        } else {
            assertThat("false alarm", kit.events, not(hasItem("log.journal-damaged")));
        }
        assertThat("false alarm", kit.events, not(hasItem("log.repaired")));
        kit.events.clear();
    }

    private void end(boolean powerFails) {
        trace.add(powerFails ? "the power fails" : "killed");
        if (powerFails) {
            kit.disk.crash(random.nextLong());
        } else {
            kit.disk.kill();
        }
    }

    private boolean damageJournal() {
        Path file = LogKit.ROOT.resolve(JournalFile.NAMES.get(random.nextInt(2)));
        if (!kit.disk.exists(file) || kit.disk.size(file) == 0) {
            return false;
        }
        long position = random.nextLong(kit.disk.size(file));
        int dice = random.nextInt(6);
        trace.add("damage " + dice + " to " + file + " at " + position);
        if (dice == 0) {
            kit.disk.cutFile(file, position);
        } else if (dice == 1) {
            delete(file);
        } else {
            kit.disk.flipBit(file, position, random.nextInt(8));
        }
        return true;
    }

    private void delete(Path file) {
        try {
            kit.disk.deleteIfExists(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
