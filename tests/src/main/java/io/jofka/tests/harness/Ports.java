package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Finds free loopback ports. If another process takes one before it is used, the node fails to start. All ports are
 * below the range for outgoing connections (from 32768 on Linux), so that a port stays free while its node is down.
 */
public final class Ports {
    private static final int SHARES = 6;
    private static final int SHARE = 2_100;
    /** Tests run in several JVMs in parallel. The one that listens on such a port owns the share with its number. */
    private static final int FIRST_OWNER = 19_990;

    private static final List<ServerSocket> OWNED = new ArrayList<>();
    private static final int FIRST = 20_000 + ownShare() * SHARE;
    private static final int END = FIRST + SHARE;
    private static final int TRIES = 1_000;
    private static final SplittableRandom RANDOM = new SplittableRandom();
    /** Ports returned earlier, which may be used later or belong to a node that is down. */
    private static final SequencedSet<Integer> GIVEN = new LinkedHashSet<>();

    /** More than one test uses. When a JVM runs out of ports, it hands out those before these again. */
    private static final int RECENT = 500;

    private Ports() {}

    private static int ownShare() {
        return IntStream.range(0, SHARES).filter(Ports::owns).findFirst().orElse(0);
    }

    private static boolean owns(int share) {
        try {
            return OWNED.add(new ServerSocket(FIRST_OWNER + share, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException taken) {
            return false;
        }
    }

    /** Returns a port that is free at the time of the call. */
    public static int free() {
        return range(1);
    }

    /** Returns the first of two consecutive ports that are free at the time of the call. */
    public static int pair() {
        return range(2);
    }

    /** Returns the first of so many consecutive ports that are free at the time of the call. */
    public static int range(int length) {
        return first(IntStream.range(0, length).boxed().toList());
    }

    /** Returns the first of so many free pairs of ports, each ten above the one before, as the launcher assigns them. */
    public static int pairsTenApart(int count) {
        return first(
                IntStream.range(0, 2 * count).mapToObj(i -> i / 2 * 10 + i % 2).toList());
    }

    private static synchronized int first(List<Integer> distances) {
        for (int i = 0; i < TRIES; i++) {
            int first = RANDOM.nextInt(FIRST, END);
            List<Integer> ports =
                    distances.stream().map(distance -> first + distance).toList();
            if (ports.stream().allMatch(port -> port < END && !GIVEN.contains(port) && isFree(port))) {
                GIVEN.addAll(ports);
                return first;
            }
        }
        if (GIVEN.size() > RECENT) {
            while (GIVEN.size() > RECENT) {
                GIVEN.removeFirst();
            }
            return first(distances);
        }
        throw new UncheckedIOException(new IOException("no free port between " + FIRST + " and " + END));
    }

    /** Whether a server accepts connections at this port. */
    static boolean accepts(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
