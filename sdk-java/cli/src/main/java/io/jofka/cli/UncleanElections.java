package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.ElectionCandidate;
import io.jofka.api.model.ElectionResult;
import io.jofka.api.model.ElectionSpec;
import io.jofka.api.model.Node;
import io.jofka.api.model.Partition;
import io.jofka.api.model.Replica;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.JofkaException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives partitions without a leader the replica with the most records. */
record UncleanElections(Main main) {
    private static final String RECOVERY_MODE = "recovery.mode";
    private static final ElectionSpec MAX_RECORDS = new ElectionSpec(null, true, null);

    /** Returns whether no partition was skipped. */
    boolean run(boolean acceptsLoss) {
        TopicAdmin topics = main.admin().topics();
        List<Partition> leaderless = topics.list().stream()
                .filter(topic -> topic.offlinePartitions() > 0)
                // the other elections need the coordinators of transactions
                .sorted(Comparator.comparing(topic -> !topic.internal()))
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
        try {
            for (Partition partition : leaderless) {
                List<Integer> missing = new ArrayList<>(
                        partition.replicas().stream().map(Replica::node).toList());
                if (partition.replicas().stream().noneMatch(Replica::inSync)) {
                    // after a recovery, any broker may have a log that the list of replicas lacks
                    brokers.stream().filter(Node::fenced).map(Node::id).forEach(missing::add);
                }
                if (online.containsAll(missing)) {
                    ElectionResult plan = topics.planElection(partition.topic(), partition.partition(), MAX_RECORDS);
                    plan.candidates().stream()
                            .filter(candidate -> candidate.logEndOffset() != null)
                            .map(ElectionCandidate::node)
                            .forEach(missing::remove);
                    if (plan.candidates().size() == 1 && !missing.isEmpty()) {
                        missing.removeAll(damagedReplicas(plan.topic(), plan.partition()));
                    }
                    if (missing.isEmpty()) {
                        ElectionSpec planned = new ElectionSpec(null, true, plan.leader());
                        results.add(acceptsLoss ? topics.electLeader(plan.topic(), plan.partition(), planned) : plan);
                    }
                } else {
                    missing.removeAll(online);
                }
                silent.addAll(missing);
            }
        } finally {
            // also after a failure, since a repeated command no longer lists these losses
            print(results);
        }
        results.forEach(one -> reportDamage(one.topic(), one.partition()));
        if (!silent.isEmpty()) {
            main.note(
                    "skipped " + NumberFormat.of(leaderless.size() - results.size(), "partition")
                            + ", because the nodes " + silent
                            + " may have more records; those of them that run have damaged logs. To do without them, post {\"acceptLoss\":true} to elect-leader of each partition");
            main.note(
                    "next, start the nodes that are down, with an empty data directory if theirs is lost, and run: jofka node elect");
        } else if (!acceptsLoss && !results.isEmpty()) {
            main.note(
                    "nothing was changed. To elect these leaders and accept the loss, run: jofka node elect --accept-loss");
        } else if (isRecovering()) {
            main.note(
                    "next, repeat the changes of topics, settings, users and schemas that are missing, and check each topic's retention."
                            + " Then end the recovery mode: jofka config reset --all-nodes " + RECOVERY_MODE);
        }
        return silent.isEmpty();
    }

    private boolean isRecovering() {
        try {
            return main.admin().nodes().commonConfigs().stream()
                    .anyMatch(entry -> entry.name().equals(RECOVERY_MODE) && Boolean.parseBoolean(entry.value()));
        } catch (JofkaException unknown) {
            // the elections have succeeded, and need no right to read the settings
            main.note("next, run: jofka node resilience");
            return false;
        }
    }

    private void print(List<ElectionResult> results) {
        List<ElectionResult> shown = results.stream()
                .filter(result -> main.out().json() || !result.topic().startsWith("__"))
                .toList();
        main.out()
                .list(
                        shown,
                        text("TOPIC", ElectionResult::topic),
                        number("PARTITION", ElectionResult::partition),
                        number("LEADER", ElectionResult::leader),
                        number("MAY BE LOST FROM OFFSET", ElectionResult::lostFromOffset));
        if (!shown.isEmpty()) {
            main.note(
                    "these offsets include transactions that are still open in the logs. They are aborted there, even if other partitions have committed them; the leaders log them");
        }
        List<String> empty = shown.stream()
                .filter(one ->
                        one.candidates().stream().allMatch(replica -> Objects.equals(replica.logEndOffset(), 0L)))
                .map(ElectionResult::topic)
                .distinct()
                .toList();
        if (!empty.isEmpty()) {
            main.note(
                    "no replica has any record of some partitions of " + String.join(", ", empty)
                            + "; if they had records, only a backup from before the loss has them: jofka restore --topic NAME --as NEW --at TIME");
        }
        if (shown.size() < results.size()) {
            main.note("also " + NumberFormat.of(results.size() - shown.size(), "partition")
                    + " of internal topics: if they lack records, groups and queues repeat their newest work");
        }
    }

    /** Such a replica cannot tell the end of its log, although its node runs. */
    private List<Integer> damagedReplicas(String topic, int partition) {
        return main.admin().topics().damage(topic, partition).replicas().stream()
                .filter(replica -> !replica.damaged().isEmpty())
                .map(replica -> replica.node())
                .toList();
    }

    private void reportDamage(String topic, int partition) {
        if (!damagedReplicas(topic, partition).isEmpty()) {
            main.note(topic + "-" + partition + " is damaged; 'jofka topic repair " + topic + " " + partition
                    + " --accept-loss' keeps what any replica has");
        }
    }
}
