package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.GroupWorld.Planted;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.StreamsSettings;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/** A random history of a group: members of all protocols join, leave, crash and pause while everything else fails. */
final class GroupRun {
    private static final long CHAOS_MS = 15_000;
    /** Time for all members to get their assignment: sessions, rebalances and requests end within 8 s each. */
    private static final long CALM_MS = 24_000;

    /** One of {@link #kinds}: Kafka Streams, which does not go on without its topics. */
    private static final int STREAMS = 4;

    private static final long SESSIONS_MS = 6_000;
    private static final long LOST_MS = 5_000;
    /** Patterns on most of which a backtracking matcher, or a compiler that expands repetitions, never ends. */
    private static final List<String> HOSTILE = List.of(
            "(?:(?:){1000}){1000}",
            "(?:(?:){2000000000}){2000000000}",
            "x(?:(?:){2000000000}){2000000000}",
            "(a|aa|o*n*e*)*!",
            "((((.{1000}){1000}){1000}){1000}){1000}",
            "(((((((((([a-z])*)*)*)*)*)*)*)*)*)*!",
            "[a-z]{1,249}|(?:t?){400}");

    private final GroupWorld world;
    private final GroupChecks checks = new GroupChecks();
    private final List<SimMember> members = new ArrayList<>();
    private final Map<String, SimMember> instances = new HashMap<>();
    /** The protocols in use, and how classic members rebalance: all members of a group share an assignor. */
    private final int kinds;

    private final boolean cooperative;
    private int memberCount;

    private GroupRun(long seed, Planted planted, boolean streams) {
        this.world = new GroupWorld(seed, planted, FakeTopics.NONE, checks);
        world.slowMetadata = true;
        int protocols = 1 + world.random.nextInt(3);
        this.kinds = streams ? STREAMS : protocols;
        this.cooperative = world.random.nextBoolean();
        grow("one");
        grow("two");
        if (streams) {
            int standbys = world.random.nextInt(3);
            world.change(world.topics
                    .with("fixed", 3)
                    .with(new StreamsSettings(OptionalInt.empty(), OptionalInt.empty(), standbys, 0, 0, 1_000)));
        }
    }

    static void of(long seed, Planted planted) {
        run(seed, planted, false, GroupWorld.Observer.NONE);
    }

    /** A history of a streams group. */
    static void ofStreams(long seed, Planted planted) {
        run(seed, planted, true, GroupWorld.Observer.NONE);
    }

    static void run(long seed, Planted planted, boolean streams, GroupWorld.Observer observer) {
        GroupRun run = new GroupRun(seed, planted, streams);
        run.world.observer = observer;
        run.chaos();
        run.calm();
        run.changes();
        run.end();
    }

    private void chaos() {
        for (int i = world.random.nextInt(4); i >= 0; i--) {
            join();
        }
        for (long end = world.nowMs + CHAOS_MS; world.nowMs < end; ) {
            world.run(world.random.nextInt(world.random.nextBoolean() ? 100 : 2_000));
            randomEvent();
            members.removeIf(member -> member.ended);
        }
    }

    private void randomEvent() {
        switch (world.random.nextInt(13)) {
            case 0, 1, 2 -> join();
            case 3 -> randomMember().ifPresent(SimMember::leave);
            case 4 -> randomMember().ifPresent(SimMember::crash);
            case 5, 6 ->
                randomMember().ifPresent(member -> member.pausedUntilMs = world.nowMs + world.random.nextInt(9_000));
            case 7, 8 -> {
                world.wallAheadMs = world.random.nextInt(36_000_000) - 18_000_000L;
                world.moveCoordinator();
            }
            case 9 -> grow(world.random.nextBoolean() ? "one" : "two");
            case 10 -> {
                if (world.random.nextInt(4) == 0 && kinds != STREAMS) {
                    world.change(world.topics.without("two"));
                }
            }
            case 11 -> subscribe(HOSTILE.get(world.random.nextInt(HOSTILE.size())));
            default -> world.checkReplay();
        }
    }

    /** A member joins another group of the shard with a hostile pattern. */
    private void subscribe(String pattern) {
        ConsumerHeartbeat request = new ConsumerHeartbeat(
                "other",
                "other" + ++memberCount,
                ConsumerHeartbeat.JOIN,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.of(pattern),
                Optional.empty(),
                Optional.of(PartitionSet.NONE),
                0,
                new Client("other", "sim"));
        world.send(
                request,
                GroupWorld.ANY_TIME,
                SimMember.TIMEOUT_MS,
                outcome -> GroupChecks.check(
                        !(outcome instanceof Outcome.Rejected<?> rejected)
                                || rejected.fault() == Fault.INVALID_REGULAR_EXPRESSION,
                        "unexpected " + outcome));
    }

    private Optional<SimMember> randomMember() {
        return members.isEmpty() ? Optional.empty() : Optional.of(members.get(world.random.nextInt(members.size())));
    }

    private void grow(String name) {
        Optional<Topic> existing = world.topics.named(name);
        int partitions = existing.map(Topic::partitions).orElse(0) + 1 + world.random.nextInt(3);
        if (partitions < 12) {
            UUID id =
                    existing.map(Topic::id).orElseGet(() -> new UUID(world.random.nextLong(), world.random.nextLong()));
            world.change(world.topics.with(new Topic(id, name, partitions, false)));
        }
    }

    private void join() {
        if (members.size() >= 6) {
            return;
        }
        join(world.random.nextInt(3) == 0 ? Optional.of("i" + world.random.nextInt(3)) : Optional.empty());
    }

    private void join(Optional<String> instance) {
        List<String> topics = switch (world.random.nextInt(4)) {
            case 0 -> List.of("one");
            case 1 -> List.of("two");
            default -> List.of("one", "two");
        };
        String name = "m" + ++memberCount;
        instance.map(instances::get).ifPresent(old -> {
            if (world.random.nextBoolean()) {
                old.leave();
            } else {
                old.crash();
            }
        });
        if (kinds == STREAMS) {
            SimMember member = new SimStreamsMember(world, checks, name, instance, "process" + world.random.nextInt(3));
            members.add(member);
            instance.ifPresent(id -> instances.put(id, member));
            return;
        }
        boolean classic = kinds == 1 || (kinds == 3 && world.random.nextBoolean());
        SimMember member = classic
                ? new SimClassicMember(world, checks, name, instance, topics, cooperative)
                : new SimConsumerMember(
                        world, checks, name, instance, topics, world.random.nextInt(3) == 0 ? 1_000 : 0);
        members.add(member);
        instance.ifPresent(id -> instances.put(id, member));
    }

    /** Without faults, every member must get its partitions, keep them, and share none with other members. */
    private void calm() {
        world.calm = true;
        world.run(SESSIONS_MS);
        settle();
        world.checkReplay();
    }

    /**
     * Topics are created, deleted and created again, and coordinators move, while every message arrives. No member may
     * be removed from the group, and all must soon have their partitions again.
     */
    private void changes() {
        if (kinds == 1) {
            return;
        }
        // requests lost earlier have timed out by then
        world.run(LOST_MS);
        checks.faultless = true;
        for (int i = 0; i < 8; i++) {
            switch (world.random.nextInt(5)) {
                case 0, 1 -> grow(world.random.nextBoolean() ? "one" : "two");
                case 2 -> world.change(kinds == STREAMS ? world.topics : world.topics.without("two"));
                case 3 -> {
                    grow(world.random.nextBoolean() ? "one" : "two");
                    world.moveBusyCoordinator();
                }
                default -> {
                    if (members.size() < 6) {
                        join(Optional.empty());
                    }
                }
            }
            world.run(world.random.nextInt(world.random.nextBoolean() ? 50 : 1_500));
        }
        settle();
        checks.faultless = false;
        world.checkReplay();
    }

    /** The group must become stable in time, and stay so for a while. */
    private void settle() {
        String problem = problem();
        for (long end = world.nowMs + CALM_MS; world.nowMs < end && !problem.isEmpty(); ) {
            world.run(500);
            if (problem().isEmpty()) {
                world.run(1_500);
            }
            problem = problem();
        }
        GroupChecks.check(problem.isEmpty(), problem);
    }

    /** Why the group is not stable; empty if it is. */
    private String problem() {
        members.removeIf(member -> member.ended);
        Set<TopicPartition> read = new HashSet<>();
        Set<TopicPartition> wanted = new HashSet<>();
        for (SimMember member : members) {
            if (member.pausedUntilMs > world.nowMs) {
                return member.name + " is paused";
            }
            for (TopicPartition partition : member.owned()) {
                if (!read.add(partition)) {
                    return partition + " is read twice";
                }
            }
            for (String name : member.topics) {
                world.topics.named(name).ifPresent(topic -> {
                    for (int i = 0; i < topic.partitions(); i++) {
                        wanted.add(new TopicPartition(topic.id(), i));
                    }
                });
            }
        }
        return read.equals(wanted)
                ? stateProblem(members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE)
                : "partitions read: " + read + ", subscribed: " + wanted;
    }

    /** Why the group is not in this state, or empty if it is. A group that does not exist counts as empty. */
    private String stateProblem(GroupState state) {
        DescribeGroup request = new DescribeGroup(SimMember.GROUP);
        List<String> responses = new ArrayList<>();
        world.send(request, 0, 1_000, outcome -> responses.add(String.valueOf(outcome)));
        world.run(20);
        String response = responses.toString();
        boolean expected = response.contains("state=" + state)
                || (state == GroupState.EMPTY && response.contains("GROUP_ID_NOT_FOUND"));
        return expected ? "" : "the group is not " + state + ": " + response;
    }

    /** After all members have ended, the group must be empty, with no request waiting. */
    private void end() {
        members.forEach(SimMember::crash);
        members.clear();
        settle();
        world.checkNoRequestWaits();
    }
}
