package io.jofka.tests.harness;

import io.jofka.tests.powerloss.PowerCut;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The data folder of a node, with a journal of all changes since the node's last start. From that journal, the folder is
 * built again as a crash would have left it. The disk of the records can also become full, slow or faulty. Thread-safe.
 */
public final class NodeDisk implements AutoCloseable {
    /** The possible faults, with their codes for {@code tests/native/diskfault.c}. */
    public enum Fault {
        FULL(0, 1),
        SLOW(1, 40),
        FAILING_WRITES(2, 1),
        FAILING_FLUSHES(2, 2),
        INTERRUPTED(3, 1);

        private final int position;
        private final byte value;

        Fault(int position, int value) {
            this.position = position;
            this.value = (byte) value;
        }
    }

    private static final int CONTROL_BYTES = 4;

    private final Path data;
    private final Path scratch = Folders.temporary("disk");
    private final Path before = scratch.resolve("before");
    private final Path journal = scratch.resolve("journal");
    private final Path image = scratch.resolve("image");
    private final Path control = scratch.resolve("control");
    private final List<Runnable> watches = new ArrayList<>();

    NodeDisk(Path data) {
        this.data = data;
        heal();
    }

    /** Prepares the start of a process. */
    synchronized NodeOptions watchProcess(NodeOptions options) {
        beginJournal();
        Map<String, String> variables = new HashMap<>(options.environment());
        variables.putAll(NativeLibraries.recording(data, journal));
        variables.put("DISKFAULT_DIR", data.resolve("log").toString());
        variables.put("DISKFAULT_CONTROL", control.toString());
        return options.withEnvironment(variables);
    }

    /** Prepares the start of an embedded node. */
    synchronized void watchThisJvm() {
        beginJournal();
        watches.add(NativeLibraries.watch("powercut", data, journal));
        watches.add(NativeLibraries.watch("diskfault", data.resolve("log"), control));
    }

    private void beginJournal() {
        endJournal();
        Folders.delete(before);
        Folders.delete(journal);
        Folders.make(data);
        Folders.copy(data, before);
    }

    /** Marks the moment at which an embedded node crashes. What it writes afterwards will be lost. */
    synchronized void endJournal() {
        watches.forEach(Runnable::run);
        watches.clear();
    }

    /** Undoes what an embedded node has written after its crash. */
    synchronized void rewindToKill() {
        PowerCut.imageAfterKill(before, data, journal, image);
        replaceData();
    }

    /** Replaces the folder of a node that has ended by what a power failure would have left. */
    synchronized PowerCut.Damage losePower(RandomGenerator random) {
        endJournal();
        PowerCut.Damage damage = PowerCut.image(before, data, journal, random, image);
        replaceData();
        return damage;
    }

    private void replaceData() {
        Folders.delete(data);
        Folders.move(image, data);
    }

    /** Begins a fault of the folder with the records. It lasts until {@link #heal}, also across restarts. */
    public void begin(Fault fault) {
        writeControl(fault.position, new byte[] {fault.value});
    }

    public void heal() {
        writeControl(0, new byte[CONTROL_BYTES]);
    }

    /** Writes in place, since the library has mapped the file. */
    private void writeControl(int position, byte[] bytes) {
        try (var file = new RandomAccessFile(control.toFile(), "rw")) {
            file.seek(position);
            file.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        endJournal();
        Folders.delete(scratch);
    }
}
