package io.jofka.tests.faults;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The faults of one run, derived from a seed: consecutive episodes of one or two simultaneous faults, each followed by
 * a pause. Deterministic: the same seed and kinds give the same plan.
 */
record FaultPlan(long seed, List<Episode> episodes) {
    private static final int MIN_LAST_MS = 500;
    private static final int MAX_LAST_MS = 7_000;
    static final int MIN_REST_MS = 300;
    private static final int MAX_REST_MS = 4_000;

    FaultPlan {
        episodes = List.copyOf(episodes);
    }

    /** The kinds of faults. */
    enum Kind {
        /** SIGKILL. The node is restarted at the end of the episode. */
        KILL,
        /** SIGKILL for all nodes. */
        KILL_ALL,
        /** SIGSTOP, and SIGCONT at the end of the episode. */
        PAUSE,
        /** SIGTERM. The node is restarted at the end of the episode. */
        STOP,
        /**
         * SIGKILL, and all data is deleted. Happens only when all replicas are in sync. The node is restarted at the
         * end of the episode.
         */
        WIPE,
        /** The node is disconnected from all other nodes. */
        ISOLATE,
        /** The node is disconnected from one other node. */
        CUT,
        /** What the node sends to one other node is held back. The other direction works. */
        CUT_ONE_WAY,
        /** Traffic between the node and one other node is delayed. */
        DELAY,
        /** 30% of the packets between the node and one other node are lost. */
        LOSE,
        /** All connections of the node, including those of clients, keep breaking in the middle of a transfer. */
        TEAR,
        /** The node is disconnected from clients, but not from other nodes. */
        CUT_CLIENTS,
        /**
         * Power failure: unflushed data is partly lost, and writes are torn. The node is restarted at the end of the
         * episode.
         */
        POWER,
        /** Power failure of all nodes at the same time. */
        POWER_ALL,
        /** The disk with the node's records is full. */
        DISK_FULL,
        /** Every write and flush takes 40 ms longer. */
        DISK_SLOW,
        /** Writing records fails. The node is restarted at the end of the episode. */
        WRITES_FAIL,
        /** Flushing records fails. The node is restarted at the end of the episode. */
        FORCES_FAIL,
        /** A signal interrupts every other write and flush. */
        INTERRUPTS,
        /** The topic gets other configurations, which are restored at the end of the episode. */
        SETTINGS,
        /** Files of one or two running nodes are changed, shortened or deleted. */
        DAMAGE,
        /** The same after SIGKILL or SIGTERM. The nodes are restarted at the end of the episode. */
        DAMAGE_STOPPED;

        /** Whether the fault requires nodes with intercepted disk calls. */
        boolean needsDisks() {
            return switch (this) {
                case POWER, POWER_ALL, DISK_FULL, DISK_SLOW, WRITES_FAIL, FORCES_FAIL, INTERRUPTS -> true;
                default -> false;
            };
        }

        /** Whether the fault alone may leave no majority, or keeps clients from a leader that the cluster sees as healthy. */
        boolean isOutage() {
            return switch (this) {
                case KILL_ALL, POWER_ALL, DAMAGE, DAMAGE_STOPPED, CUT_CLIENTS, TEAR -> true;
                default -> false;
            };
        }

        /** Whether the node goes on working, if slowly. */
        boolean isMild() {
            return this == DELAY || this == DISK_SLOW || this == INTERRUPTS;
        }

        boolean failsDisk() {
            return this == WRITES_FAIL || this == FORCES_FAIL;
        }

        /** Whether the fault deletes the data of a node. It is then the only one of its episode. */
        boolean takesDataAway() {
            return this == WIPE || this == DAMAGE || this == DAMAGE_STOPPED;
        }
    }

    /** The role of the affected node, which is looked up when the episode begins. */
    enum Who {
        LEADER,
        FOLLOWER,
        CONTROLLER
    }

    /** A fault. {@code other} selects the second node, if the fault needs one. */
    record Step(Kind kind, Who who, int other) {}

    /**
     * Faults that begin and end together.
     *
     * @param freshConnections whether healing the network also breaks the connections between nodes
     */
    record Episode(List<Step> steps, int lastMs, int restMs, boolean freshConnections) {
        Episode {
            steps = List.copyOf(steps);
        }

        /** Whether the cluster need not serve: two faults may hit two nodes, or one while a setting needs all three. */
        boolean isOutage() {
            return steps.stream().anyMatch(step -> step.kind().isOutage())
                    || steps.stream().filter(step -> !step.kind().isMild()).count() > 1;
        }
    }

    /** @param lengthMs approximate time until the last episode begins */
    static FaultPlan of(long seed, int lengthMs, Set<Kind> kinds) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Kind> possible = new ArrayList<>(EnumSet.copyOf(kinds));
        List<Episode> episodes = new ArrayList<>();
        for (int at = 0; at < lengthMs; ) {
            List<Step> steps = new ArrayList<>();
            steps.add(step(random, possible));
            if (random.nextBoolean()) {
                Step second = step(random, possible);
                if (!(second.kind().takesDataAway() || steps.getFirst().kind().takesDataAway())) {
                    steps.add(second);
                }
            }
            Episode episode = new Episode(
                    steps,
                    random.nextInt(MIN_LAST_MS, MAX_LAST_MS),
                    random.nextInt(MIN_REST_MS, MAX_REST_MS),
                    random.nextBoolean());
            episodes.add(episode);
            at += episode.lastMs() + episode.restMs();
        }
        return new FaultPlan(seed, episodes);
    }

    /**
     * The first seed from {@code base} on whose plan makes a disk fail. Any seed will do if {@code kinds} has no such fault.
     * Only then does a single run show that a failed replica is replaced, and returns after a restart.
     */
    static long seedWithFailingDisk(long base, int lengthMs, Set<Kind> kinds) {
        long seed = base;
        while (kinds.stream().anyMatch(Kind::failsDisk)
                && of(seed, lengthMs, kinds).kinds().stream().noneMatch(Kind::failsDisk)) {
            seed++;
        }
        return seed;
    }

    /** The kinds of faults that occur. */
    Set<Kind> kinds() {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        episodes.forEach(episode -> episode.steps().forEach(step -> kinds.add(step.kind())));
        return kinds;
    }

    private static Step step(SplittableRandom random, List<Kind> possible) {
        Who[] all = Who.values();
        return new Step(
                possible.get(random.nextInt(possible.size())), all[random.nextInt(all.length)], random.nextInt(1_000));
    }
}
