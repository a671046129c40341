package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.ElectionCandidate;
import io.jofka.api.model.ElectionResult;
import io.jofka.api.model.ElectionSpec;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Group;
import io.jofka.api.model.Node;
import io.jofka.api.model.OffsetReset;
import io.jofka.api.model.Partition;
import io.jofka.api.model.Replica;
import io.jofka.sdk.admin.GroupAdmin;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.JofkaException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives partitions without a leader the replica with the most records. */
record UncleanElections(Main main) {
    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    private static final ElectionSpec MOST_RECORDS = new ElectionSpec(null, true, null);

    /** Returns whether no partition was skipped. */
    boolean run(boolean acceptsLoss) {
        TopicAdmin topics = main.admin().topics();
        List<Partition> leaderless = topics.list().stream()
                .filter(topic -> topic.offlinePartitions() > 0)
                .flatMap(topic -> topics.partitions(topic.name()).stream())
                .filter(partition -> Objects.requireNonNullElse(partition.leader(), -1) < 0)
                .toList();
        List<Node> brokers = main.admin().nodes().list().items().stream()
                .filter(node -> node.roles().contains("broker"))
                .toList();
        Set<Integer> online =
                brokers.stream().filter(node -> !node.fenced()).map(Node::id).collect(Collectors.toSet());
        List<ElectionResult> results = new ArrayList<>();
        Set<Integer> silent = new TreeSet<>();
        for (Partition partition : leaderless) {
            List<Integer> missing = new ArrayList<>(
                    partition.replicas().stream().map(Replica::node).toList());
            if (partition.replicas().stream().noneMatch(Replica::inSync)) {
                // after a recovery, any broker may have a log that the list of replicas lacks
                brokers.stream().filter(Node::fenced).map(Node::id).forEach(missing::add);
            }
            if (online.containsAll(missing)) {
                ElectionResult plan = topics.planElection(partition.topic(), partition.partition(), MOST_RECORDS);
                plan.candidates().stream()
                        .filter(candidate -> candidate.logEndOffset() != null)
                        .map(ElectionCandidate::node)
                        .forEach(missing::remove);
                if (missing.isEmpty()) {
                    results.add(plan);
                }
            } else {
                missing.removeAll(online);
            }
            silent.addAll(missing);
        }
        List<ElectionResult> done = acceptsLoss ? electAll(results) : results;
        print(done, acceptsLoss);
        if (!silent.isEmpty()) {
            main.note("skipped " + NumberFormat.of(leaderless.size() - results.size(), "partition")
                    + ", because the nodes " + silent
                    + " may have more records. Start them, with an empty data directory if theirs is lost");
        }
        return silent.isEmpty() && done.size() == results.size();
    }

    /** Internal topics come first, since the groups must be read: one that is beyond the new end would skip new records. */
    private List<ElectionResult> electAll(List<ElectionResult> plans) {
        List<ElectionResult> done = new ArrayList<>();
        plans.stream().filter(UncleanElections::isInternal).forEach(plan -> done.add(elect(plan)));
        int internal = done.size();
        GroupAdmin groups = main.admin().groups();
        Map<String, Map<String, Long>> committed = internal == plans.size() ? Map.of() : fenceGroups();
        for (ElectionResult plan :
                plans.stream().filter(one -> !isInternal(one)).toList()) {
            String name = plan.topic() + "-" + plan.partition();
            long end = Objects.requireNonNullElse(plan.lostFromOffset(), Long.MAX_VALUE);
            List<String> ahead = committed.getOrDefault(name, Map.of()).entrySet().stream()
                    .filter(one -> one.getValue() > end)
                    .map(Map.Entry::getKey)
                    .toList();
            if (ahead.stream().anyMatch(group -> !groups.members(group).isEmpty())) {
                main.note("skipped " + name + ", because the groups " + ahead
                        + " have read beyond its new end. Stop their members, and repeat the command");
                continue;
            }
            done.add(elect(plan));
            for (String group : ahead) {
                main.note("moving group " + group + " back to offset " + end + " of " + name);
                groups.resetOffsets(
                        group,
                        new OffsetReset(
                                null, null, null, List.of(new FetchPosition(plan.topic(), plan.partition(), end))));
            }
        }
        done.forEach(one -> reportDamage(one.topic(), one.partition()));
        return done;
    }

    /**
     * Removes all members: their positions may be beyond their commits, which they take when they join again.
     *
     * @return the committed offsets, by partition and group
     */
    private Map<String, Map<String, Long>> fenceGroups() {
        GroupAdmin groups = main.admin().groups();
        Map<String, Map<String, Long>> committed = new HashMap<>();
        try {
            for (Group group : groups.list()) {
                groups.members(group.name()).forEach(member -> groups.removeMember(group.name(), member.member()));
                groups.offsets(group.name())
                        .forEach(one -> committed
                                .computeIfAbsent(one.topic() + "-" + one.partition(), first -> new TreeMap<>())
                                .put(group.name(), one.offset()));
            }
            return committed;
        } catch (JofkaException e) {
            main.admin()
                    .topics()
                    .partitions(OFFSETS_TOPIC)
                    .forEach(one -> reportDamage(OFFSETS_TOPIC, one.partition()));
            throw new StoppedException(
                    ExitCode.PARTLY,
                    "The groups cannot be read, so only internal topics have leaders. Repair any damage that is named above, and repeat the command. "
                            + Main.sentence(e),
                    e);
        }
    }

    private void reportDamage(String topic, int partition) {
        if (main.admin().topics().damage(topic, partition).replicas().stream()
                .anyMatch(replica -> !replica.damaged().isEmpty())) {
            main.note(topic + "-" + partition + " is damaged; 'jofka topic repair " + topic + " " + partition
                    + " --accept-loss' keeps what any replica has");
        }
    }

    private ElectionResult elect(ElectionResult plan) {
        return main.admin()
                .topics()
                .electLeader(plan.topic(), plan.partition(), new ElectionSpec(null, true, plan.leader()));
    }

    private static boolean isInternal(ElectionResult result) {
        return result.topic().startsWith("__");
    }

    private void print(List<ElectionResult> results, boolean acceptsLoss) {
        List<ElectionResult> shown = results.stream()
                .filter(result -> main.out().json() || !isInternal(result))
                .toList();
        main.out()
                .list(
                        shown,
                        text("TOPIC", ElectionResult::topic),
                        number("PARTITION", ElectionResult::partition),
                        number("LEADER", ElectionResult::leader),
                        number("MAY BE LOST FROM OFFSET", ElectionResult::lostFromOffset));
        if (shown.size() < results.size()) {
            main.note("also " + NumberFormat.of(results.size() - shown.size(), "partition")
                    + " of internal topics: if they lack records, groups and queues repeat their newest work");
        }
        if (!acceptsLoss && !results.isEmpty()) {
            main.note(
                    "nothing was changed; --accept-loss elects these leaders, and moves groups back to those offsets, which new records then get");
        }
    }
}
