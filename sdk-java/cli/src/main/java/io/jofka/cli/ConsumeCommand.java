package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Partition;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.ProblemException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "consume",
        description = "Print the records of topics, and wait for new ones until you press Ctrl-C.",
        footer = {
            "%nExamples:",
            "  jofka consume orders --from latest",
            "  jofka consume orders -e -f '%%k=%%s\\n'",
            "  jofka consume orders --group billing -n 100 -f json"
        })
final class ConsumeCommand implements Callable<Integer> {
    private static final Duration WAIT = Duration.ofMillis(500);

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(paramLabel = "TOPIC", arity = "1..*")
    private List<String> topics = List.of();

    @Option(
            names = {"-g", "--group"},
            defaultValue = "",
            paramLabel = "GROUP",
            description = "Read as a member of this consumer group, from its committed offsets.")
    private String group = "";

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description =
                    "Where to start: earliest (default), latest, an offset, -N for the last N records of each partition, "
                            + "or " + Times.EXAMPLES + ". With --group, this applies only to "
                            + "partitions without a committed offset.")
    private @Nullable String from;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Read only this partition; can be repeated.")
    private @Nullable List<Integer> partitions;

    @Option(
            names = {"-n", "--max"},
            defaultValue = "9223372036854775807",
            paramLabel = "N",
            description = "Stop after N records.")
    private long most;

    @Option(
            names = {"-e", "--end"},
            description = "Stop at the current end of the topics.")
    private boolean end;

    @Option(
            names = "--reader-version",
            paramLabel = "N|latest",
            description = "Print values with the field names and defaults of this version of their schema.")
    private Optional<String> readerVersion = Optional.empty();

    @Mixin
    private OutputOptions output = new OutputOptions();

    private final Set<String> undecodableTopics = new HashSet<>();

    @Override
    public Integer call() {
        StartOffset start = StartOffset.of(Objects.requireNonNullElse(from, "earliest"));
        Usage.rejectIf(
                !group.isEmpty() && partitions != null,
                "--group excludes --partition: the group assigns the partitions");
        Usage.rejectIf(most < 1, "--max must be at least 1");
        ConsumerConfig settings = new ConsumerConfig(group)
                .autoCommit(false)
                .from(start.atEnd() ? ConsumerConfig.From.LATEST : ConsumerConfig.From.EARLIEST)
                .maxRecords((int) Math.min(most, 500));
        try (RecordOutput out = output.open(main, false, readerVersion, this::decode);
                Consumer<byte[], byte[]> consumer = main.client().consumer(settings, Serde.bytes(), Serde.bytes())) {
            main.interruption().onRequest(consumer::wakeUp);
            StartPosition reading = new StartPosition(consumer, main);
            if (group.isEmpty()) {
                reading.assign(topics, partitions, start);
            } else {
                checkGroup();
                reading.subscribe(topics, start);
            }
            main.out().records(out.heading(topics.getFirst()));
            if (end) {
                noteOpenTransactions();
            }
            print(consumer, reading, out);
        }
        return ExitCode.DONE.number();
    }

    private List<ConsumerRecord<byte[], byte[]>> decode(List<ConsumerRecord<byte[], byte[]>> records) {
        return main.client().decode(records, readerVersion.orElse(null), (record, reason) -> {
            if (undecodableTopics.add(record.topic())) {
                main.note("some records cannot be decoded and are printed as they are stored; the first is offset "
                        + record.offset() + " of " + record.topicPartition() + ": " + reason);
            }
        });
    }

    /** A member waits for topics that do not exist, and ignores {@code --from} where its group has an offset. */
    private void checkGroup() {
        for (String topic : topics) {
            try {
                main.admin().topics().get(topic);
            } catch (ProblemException e) {
                if (end || !e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)) {
                    throw e;
                }
                main.note("topic " + topic + " does not exist; waiting for it");
            }
        }
        try {
            if (from != null
                    && main.admin().groups().offsets(group).stream()
                            .anyMatch(offset -> topics.contains(offset.topic()))) {
                main.note("group " + group + " continues at its committed offsets; 'jofka group reset' moves them");
            }
        } catch (ProblemException e) {
            if (!e.is(Fault.GROUP_ID_NOT_FOUND)) {
                throw e;
            }
        }
    }

    /** The output would look complete. */
    private void noteOpenTransactions() {
        for (String topic : topics) {
            for (Partition one : main.admin().topics().partitions(topic)) {
                Long stable = one.lastStableOffset();
                Long highWatermark = one.highWatermark();
                if (stable != null
                        && highWatermark != null
                        && stable < highWatermark
                        && (partitions == null || partitions.contains(one.partition()))) {
                    main.note("the output may end before offset " + stable + " of " + topic + "-" + one.partition()
                            + ", where a transaction is open; the records after it can be read once it has ended");
                }
            }
        }
    }

    /** A member without partitions would never reach an end. */
    private void requirePartitions(Consumer<?, ?> consumer, long sinceNanos) {
        if (end
                && consumer.assignment().isEmpty()
                && System.nanoTime() - sinceNanos > main.timeout().toNanos()) {
            throw new StoppedException(
                    ExitCode.TIMED_OUT,
                    "Group " + group
                            + " has assigned no partition to this consumer; its other members may have all of them.",
                    null);
        }
    }

    private void print(Consumer<byte[], byte[]> consumer, StartPosition reading, RecordOutput out) {
        long left = most;
        boolean ended = false;
        long sinceNanos = System.nanoTime();
        while (left > 0 && !ended && !main.interruption().requested()) {

            List<ConsumerRecord<byte[], byte[]>> records = consumer.poll(WAIT);
            List<ConsumerRecord<byte[], byte[]>> wanted = records.subList(0, (int) Math.min(left, records.size()));
            main.out().records(out.bytes(wanted));
            // commit only what was printed: the next consumer gets the rest again
            if (!group.isEmpty() && !records.isEmpty()) {
                commit(consumer, records, left);
            }
            left -= records.size();
            ended = end && reading.atEnd();
            sinceNanos = consumer.assignment().isEmpty() ? sinceNanos : System.nanoTime();
            requirePartitions(consumer, sinceNanos);
        }
    }

    private static void commit(
            Consumer<byte[], byte[]> consumer, List<ConsumerRecord<byte[], byte[]>> records, long left) {
        if (records.size() <= left) {
            consumer.commit();
            return;
        }
        Map<TopicPartition, Long> next = new HashMap<>();
        records.subList(0, (int) left).forEach(record -> next.put(record.topicPartition(), record.offset() + 1));
        consumer.commit(next);
    }
}
