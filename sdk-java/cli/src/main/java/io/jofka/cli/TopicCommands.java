package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.VisibleText;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.DamageReport;
import io.jofka.api.model.EmptiedTopic;
import io.jofka.api.model.Partition;
import io.jofka.api.model.RepairSpec;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.ProblemException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "topic", addMethodSubcommands = false, description = "List, create, change, copy and delete topics.")
final class TopicCommands {
    private static final String TOPIC = "TOPIC";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private TopicAdmin topics() {
        return main.admin().topics();
    }

    @Command(description = "List topics.")
    void list(
            @Parameters(paramLabel = "PREFIX", defaultValue = "", description = "Only topics with this name prefix.")
                    String prefix,
            @Option(names = "--internal", description = "Include internal topics.") boolean internal) {
        List<Topic> all = topics().list(prefix);
        List<Topic> found =
                all.stream().filter(topic -> internal || !topic.internal()).toList();
        main.out()
                .list(
                        found,
                        text(TOPIC, Topic::name),
                        number("PARTITIONS", Topic::partitions),
                        number("REPLICAS", Topic::replicationFactor),
                        number("UNDER-REPLICATED", Topic::underReplicatedPartitions),
                        number("OFFLINE", Topic::offlinePartitions));
        if (all.stream().anyMatch(topic -> topic.replicationFactor() > 1) && !hasController(main)) {
            main.warn("no controller answers, so these counts may be outdated");
        }
        noteSingleReplicas(all);
    }

    /** Whether a controller is active; without one, replica states are stale. True if the user lacks permission to check. */
    static boolean hasController(Main main) {
        try {
            return main.admin().nodes().list().controller() != null;
        } catch (ProblemException e) {
            if (e.is(Fault.FORBIDDEN) || e.is(Fault.UNAUTHENTICATED)) {
                return true;
            }
            throw e;
        }
    }

    /** Points out topics that one disk can destroy, if the cluster could replicate them. */
    private void noteSingleReplicas(List<Topic> topics) {
        List<String> names = topics.stream()
                .filter(topic -> topic.replicationFactor() == 1)
                .map(Topic::name)
                .toList();
        if (!names.isEmpty()
                && !main.out().json()
                && new AddedReplicas(main).brokers().size() > 1) {
            main.note("the loss of one disk destroys records of " + VisibleText.shortened(String.join(", ", names), 200)
                    + "; add replicas with 'jofka topic replicate TOPIC N'");
        }
    }

    @Command(description = "Add replicas to a topic. 'jofka node moves' shows the progress.")
    void replicate(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = "REPLICAS", description = "The new replication factor.") int replicas,
            @Option(names = "--dry-run", description = "Only show what would be copied.") boolean dryRun) {
        NodeCommands.show(main.out(), new AddedReplicas(main).add(topic, replicas, dryRun));
    }

    @Command(description = "Show a topic and its partitions.")
    void describe(@Parameters(paramLabel = TOPIC) String topic) {
        Topic found = topics().get(topic);
        List<Partition> partitions = topics().partitions(topic);
        if (main.out().json()) {
            Map<String, Object> both = new LinkedHashMap<>();
            both.put("topic", found);
            both.put("partitions", partitions);
            main.out().json(both);
            return;
        }
        main.out().details(found);
        main.out().line("");
        main.out()
                .list(
                        partitions,
                        number("PARTITION", Partition::partition),
                        number("LEADER", Partition::leader),
                        text(
                                "REPLICAS",
                                p -> p.replicas().stream().map(r -> r.node()).toList()),
                        text("IN SYNC", Partition::isr),
                        number("FIRST OFFSET", Partition::logStartOffset),
                        number("END OFFSET", Partition::highWatermark),
                        number("BYTES", Partition::sizeBytes));
    }

    @Command(description = "Create a topic.")
    void create(
            @Parameters(paramLabel = TOPIC) String topic,
            @Option(
                            names = {"-p", "--partitions"},
                            paramLabel = "N",
                            description = "Number of partitions; default: the cluster's setting.")
                    @Nullable
                    Integer partitions,
            @Option(
                            names = {"-r", "--replicas", "--replication-factor"},
                            paramLabel = "N",
                            description = "Replication factor; default: the cluster's setting.")
                    @Nullable
                    Integer replicas,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "NAME=VALUE",
                            description = "Topic configuration (docs/reference/config-topics.md); can be repeated.")
                    @Nullable
                    Map<String, String> configs) {
        Topic made = topics().create(new TopicSpec(
                topic, partitions, replicas, null, configs == null ? null : new HashMap<>(configs)));
        if (main.out().json()) {
            main.out().json(made);
        } else {
            main.out()
                    .printMessage("Created " + topic + " with " + NumberFormat.of(made.partitions(), "partition")
                            + " and replication factor " + made.replicationFactor() + ".");
        }
        noteSingleReplicas(List.of(made));
    }

    @Command(description = "Add partitions to a topic. Records with the same key may then go to another one.")
    void grow(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = "PARTITIONS", description = "The new number of partitions.") int partitions) {
        Topic changed = topics().update(topic, new TopicPatch(partitions, null));
        main.out().printMessage(topic + " now has " + NumberFormat.of(changed.partitions(), "partition") + ".");
    }

    @Command(description = "Delete topics and all their records.")
    void delete(
            @Parameters(paramLabel = TOPIC, arity = "1..*") List<String> names,
            @Option(names = "--dry-run", description = "Only show what would be deleted.") boolean dryRun) {
        for (String topic : names) {
            if (dryRun) {
                main.out().details(topics().planDelete(topic));
            } else {
                topics().delete(topic);
                main.out().printMessage("Deleted " + topic + ".");
            }
        }
    }

    @Command(description = "Delete all records of a topic, and keep the topic.")
    void empty(
            @Parameters(paramLabel = TOPIC) String topic,
            @Option(names = "--dry-run", description = "Only show what would be deleted.") boolean dryRun) {
        EmptiedTopic result = dryRun ? topics().planEmpty(topic) : topics().empty(topic);
        if (main.out().json()) {
            main.out().json(result);
        }
        main.out()
                .printMessage((dryRun ? "Would delete " : "Deleted ")
                        + NumberFormat.of(result.deletedOffsets(), "record") + " of " + topic + ".");
    }

    @Command(
            description = "Copy records to a topic: all, selected ones, or those that pass all filters.",
            footer = {
                "%nExamples:",
                "  jofka topic copy orders.dead orders",
                "  jofka topic copy orders.dead orders --record 0:17 --record 2:4",
                "  jofka topic copy orders audit 'value.total > 100' --from 1d"
            })
    int copy(
            @Parameters(index = "0", paramLabel = TOPIC) String topic,
            @Parameters(index = "1", paramLabel = "TARGET") String target,
            @Parameters(index = "2", arity = "0..1", paramLabel = "EXPRESSION", description = SearchFilters.EXPRESSION)
                    Optional<String> expression,
            @Mixin SearchFilters filters,
            @Mixin RecordCopy copy) {
        return copy.run(main, topic, target, filters.parameters(expression)).number();
    }

    @Command(description = "Delete the oldest records of a partition.")
    void truncate(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = "PARTITION") int partition,
            @Option(
                            names = "--before",
                            required = true,
                            paramLabel = "OFFSET",
                            description = "First offset to keep; -1 deletes all records.")
                    long before,
            @Option(names = "--dry-run", description = "Only show what would be deleted.") boolean dryRun) {
        main.out()
                .details(
                        dryRun
                                ? topics().planTruncate(topic, partition, before)
                                : topics().truncate(topic, partition, before));
    }

    @Command(description = "Show the offset of each partition at a position or time.")
    void offsets(
            @Parameters(paramLabel = TOPIC) String topic,
            @Option(
                            names = "--at",
                            defaultValue = "latest",
                            paramLabel = "POSITION",
                            description = "earliest, latest, maxTimestamp, or " + Times.EXAMPLES + ".")
                    String at) {
        main.out()
                .list(
                        topics().offsets(topic, Times.normalized(at)).offsets(),
                        number("PARTITION", o -> o.partition()),
                        number("OFFSET", o -> o.offset()));
    }

    @Command(description = "Show the damage that has been found in the replicas of a topic.")
    void damage(@Parameters(paramLabel = TOPIC) String topic) {
        new DamageTable(main.out())
                .show(topics().partitions(topic).stream()
                        .map(one -> topics().damage(topic, one.partition()))
                        .toList());
    }

    @Command(description = "Check the replicas of a partition for damage, or give up damaged records.")
    void repair(
            @Parameters(paramLabel = TOPIC) String topic,
            @Parameters(paramLabel = "PARTITION") int partition,
            @Option(
                            names = "--accept-loss",
                            description = "Permanently give up the damaged records that no running replica has.")
                    boolean acceptLoss) {
        DamageReport report = topics().repair(topic, partition, new RepairSpec(!acceptLoss, acceptLoss));
        new DamageTable(main.out()).showRepair(report, acceptLoss);
        if (acceptLoss
                && report.replicas().stream().allMatch(one -> !one.damaged().isEmpty() || one.error() != null)) {
            throw new StoppedException(
                    ExitCode.PARTLY, "The partition has more damage. Repeat the command to give it up too.", null);
        }
    }
}
