package io.jofka.tests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The local ports that are being listened on, according to the system's table on Linux. On other systems, every port
 * counts as one. Thread-safe.
 */
final class Listeners {
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final String LISTEN = "0A";
    /** Reading the tables takes the kernel more than 10 ms, and every relay polls. */
    private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

    private record Seen(Set<Integer> ports, long atNanos) {}

    private static Seen seen = new Seen(Set.of(), System.nanoTime() - FRESH_NANOS);

    private Listeners() {}

    static synchronized boolean has(int port) {
        if (!Files.exists(TABLES.getFirst())) {
            return true;
        }
        if (System.nanoTime() - seen.atNanos() >= FRESH_NANOS) {
            seen = new Seen(read(), System.nanoTime());
        }
        return seen.ports().contains(port);
    }

    /** Parses lines of the form {@code sl local_address rem_address st ...}, with addresses as {@code hex:hex}. */
    private static Set<Integer> read() {
        Set<Integer> ports = new HashSet<>();
        for (Path table : TABLES) {
            try {
                for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                    String[] fields = line.strip().split("\\s+", -1);
                    if (fields.length > 3 && fields[3].equals(LISTEN)) {
                        ports.add(Integer.parseInt(fields[1].substring(fields[1].lastIndexOf(':') + 1), 16));
                    }
                }
            } catch (IOException e) {
                // use only the other table
            }
        }
        return ports;
    }
}
