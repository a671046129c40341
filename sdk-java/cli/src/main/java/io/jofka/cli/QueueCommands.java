package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.DeadRecords;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushAttempt;
import io.jofka.api.model.PushSpec;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueuePartition;
import io.jofka.api.model.QueueRecord;
import io.jofka.api.model.QueueReset;
import io.jofka.api.model.QueueSpec;
import io.jofka.api.model.RecordCount;
import io.jofka.sdk.Serde;
import io.jofka.sdk.Worker;
import io.jofka.sdk.admin.QueueAdmin;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "queue",
        addMethodSubcommands = false,
        description = "Create and inspect queues, and run a program for each record.")
final class QueueCommands {
    private static final String QUEUE = "QUEUE";
    private static final String RECORD = JobSelection.RECORD;

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private QueueAdmin queues() {
        return main.admin().queues();
    }

    @Command(description = "Create a queue, or add topics to an existing one.")
    void create(
            @Parameters(index = "0", paramLabel = QUEUE) String queue,
            @Parameters(index = "1..*", paramLabel = "TOPIC", arity = "1..*") List<String> topics,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "KEY=VALUE",
                            description = "A configuration; can be repeated.")
                    @Nullable
                    Map<String, String> configs) {
        List<String> all = Stream.concat(topicsOf(queue).stream(), topics.stream())
                .distinct()
                .toList();
        show(queues().set(queue, new QueueSpec(all, configs == null ? null : new LinkedHashMap<>(configs))));
    }

    private List<String> topicsOf(String queue) {
        try {
            return queues().get(queue).topics();
        } catch (ProblemException e) {
            if (!e.is(Fault.UNKNOWN_QUEUE)) {
                throw e;
            }
            return List.of();
        }
    }

    @Command(description = "Change configurations of a queue.")
    void configure(
            @Parameters(index = "0", paramLabel = QUEUE) String queue,
            @Parameters(index = "1..*", paramLabel = "KEY=VALUE", arity = "1..*") Map<String, String> configs) {
        show(change(queue, configs));
    }

    private QueueInfo change(String queue, Map<String, String> configs) {
        return queues().set(queues().get(queue).name(), new QueueSpec(null, new LinkedHashMap<>(configs)));
    }

    @Command(description = "List queues.")
    void list() {
        List<QueueInfo> all = queues().list();
        main.out()
                .list(
                        all,
                        text(QUEUE, QueueInfo::name),
                        number("READY", QueueInfo::ready),
                        number("LOCKED", QueueInfo::locked),
                        number("DELAYED", QueueInfo::delayed),
                        number("DEAD", QueueInfo::dead),
                        number("OLDEST (S)", QueueInfo::oldestSeconds),
                        text(
                                "STATE",
                                queue -> queue.paused() ? "paused" : queue.blocked() != null ? "blocked" : "active"));
        List<String> estimated = all.stream()
                .filter(queue -> Boolean.TRUE.equals(queue.estimated()))
                .map(QueueInfo::name)
                .toList();
        if (!estimated.isEmpty() && !main.out().json()) {
            main.note("READY is an estimate that may include delayed records for " + String.join(", ", estimated));
        }
    }

    @Command(description = "Show a queue, its configuration and its push.")
    void describe(@Parameters(paramLabel = QUEUE) String queue) {
        show(queues().get(queue));
    }

    private void show(List<PushAttempt> attempts) {
        main.out()
                .list(
                        attempts,
                        text("TIME", one -> one.time().toString()),
                        text(
                                "RECORD",
                                one -> Optional.ofNullable(one.record())
                                        .map(at -> at.topic() + ":" + at.partition() + ":" + at.offset())
                                        .orElse(null)),
                        number("ATTEMPT", PushAttempt::deliveryCount),
                        number("STATUS", PushAttempt::status),
                        number("MS", PushAttempt::durationMs),
                        text("ERROR", PushAttempt::error));
    }

    private void show(QueueInfo queue) {
        main.out().details(queue);
        Push push = queue.push();
        if (!main.out().json()) {
            main.out().line("");
            main.out()
                    .list(
                            List.copyOf(new TreeMap<>(queue.configs()).entrySet()),
                            text("CONFIGURATION", Map.Entry::getKey),
                            text("VALUE", Map.Entry::getValue));
            if (push != null) {
                main.out().line("\nPush:");
                main.out().details(push);
            }
        }
    }

    @Command(description = "Show records without locking them.")
    void peek(
            @Parameters(paramLabel = QUEUE) String queue,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            description =
                                    "ready, locked, delayed (scheduled or retrying), dying or dead; default: ready, dead with --reason, or all with --key.")
                    @Nullable
                    String state,
            @Option(names = "--key", paramLabel = "TEXT", description = "Only those with this key.") @Nullable
                    String key,
            @Option(names = "--reason", paramLabel = "TEXT", description = "Only those with this text in their reason.")
                    @Nullable
                    String text,
            @Option(
                            names = "--max",
                            paramLabel = "N",
                            defaultValue = "20",
                            description = "At most so many records; default: 20.")
                    int max) {
        Usage.rejectIf(max < 1, "--max must be at least 1");
        List<QueueRecord> records = queues().peek(queue, state, key, text, Math.clamp(max + 1L, 1, Integer.MAX_VALUE));
        if (records.size() > max) {
            records = records.subList(0, max);
            main.warn("there are more than " + NumberFormat.of(max, "record") + "; raise --max to see the others");
        }
        Column<QueueRecord> address =
                text("RECORD", record -> record.topic() + ":" + record.partition() + ":" + record.offset());
        Column<QueueRecord> deliveries = number("DELIVERIES", QueueRecord::deliveryCount);
        Column<QueueRecord> reason = text("REASON", QueueRecord::reason);
        Column<QueueRecord> value = text("VALUE", QueueCommands::value);
        if (state == null && key != null) {
            main.out()
                    .list(
                            records,
                            address,
                            text("STATE", QueueRecord::state),
                            text("DUE", QueueRecord::deliverAt),
                            deliveries,
                            reason,
                            value);
        } else if (records.stream().anyMatch(record -> record.deliverAt() != null)) {
            main.out().list(records, address, text("DUE", QueueRecord::deliverAt), deliveries, reason, value);
        } else {
            main.out().list(records, address, deliveries, reason, value);
        }
    }

    private static @Nullable String value(QueueRecord record) {
        return switch (record.value()) {
            case null -> record.valueBase64() != null ? "base64:" + record.valueBase64() : record.unreadable();
            case String text -> text;
            case Object json -> new String(Json.write(json), StandardCharsets.UTF_8);
        };
    }

    @Command(description = "Show the state, attempts and last failure of one record.")
    void job(@Parameters(paramLabel = QUEUE) String queue, @Parameters(paramLabel = RECORD) String record) {
        main.out().details(queues().job(queue, JobSelection.address(record)));
    }

    @Command(description = "Requeue dead or done records, or run waiting ones now.")
    int redrive(
            @Mixin JobSelection jobs,
            @Option(names = "--resend", description = "Also deliver the named records again if they are done.")
                    boolean resends,
            @Option(names = "--include-cancelled", description = "With --resend: also if they were cancelled.")
                    boolean includesCancelled,
            @Option(
                            names = "--finished-since",
                            paramLabel = "TIME",
                            description = "With --state: only those that were accepted or removed since that minute.")
                    @Nullable
                    String since,
            @Option(names = "--finished-before", paramLabel = "TIME", description = "The end of that period.") @Nullable
                    String before) {
        Usage.rejectIf(before != null && since == null, "--finished-before needs --finished-since");
        DeadRecords all = jobs.records(resends, includesCancelled);
        DeadRecords selected = since == null
                ? all
                : all.finished(Times.keepingAgo(since), before == null ? null : Times.keepingAgo(before));
        RecordCount count = queues().replay(jobs.queue, selected, jobs.isDryRun);
        report(count, jobs.isDryRun ? "Would redrive " : "Redrove ");
        if (count.incomplete() != null) {
            main.warn("records that finished since then may be missing: retention or compaction has passed them");
        }
        Long waiting = count.waiting();
        if (waiting != null) {
            main.warn("left " + NumberFormat.of(waiting, "waiting record")
                    + " alone: without --state, only dead ones are selected; --state delayed or ready runs them now");
        } else if (count.records() == 0 && selected.records() == null && selected.state() == null) {
            main.warn(
                    "without --state, only dead records are selected; --state delayed or retrying runs waiting ones now");
        }
        return exitCode(count);
    }

    @Command(description = "Cancel records, or purge all dead ones or the repeats.")
    int discard(@Mixin JobSelection jobs) {
        RecordCount count = jobs.isDryRun
                ? queues().planCancel(jobs.queue, jobs.records(false, false))
                : queues().cancel(jobs.queue, jobs.records(false, false));
        report(count, jobs.isDryRun ? "Would discard " : "Discarded ");
        return exitCode(count);
    }

    private static int exitCode(RecordCount count) {
        boolean isComplete = count.locked() == null
                && count.incomplete() == null
                && count.failed() == null
                && count.uncommitted() == null;
        return (isComplete ? ExitCode.DONE : ExitCode.PARTLY).number();
    }

    private void report(RecordCount count, String start) {
        if (main.out().json()) {
            main.out().json(count);
        }
        Long locked = count.locked();
        main.out()
                .printMessage(start
                        + NumberFormat.of(count.records(), "record")
                        + (count.verb() == null ? "" : " (" + count.verb().replace('-', ' ') + ")")
                        + (locked == null ? "." : ", but not " + locked + " that workers have."));
        Long failed = count.failed();
        if (failed != null) {
            main.warn("left " + NumberFormat.of(failed, "record")
                    + " alone: dying ones, or repeats that have failed. Select them by their state or address");
        }
        Long uncommitted = count.uncommitted();
        if (uncommitted != null) {
            main.warn("left " + NumberFormat.of(uncommitted, "record")
                    + " alone in or behind an open transaction. Repeat the command when that has ended");
        }
    }

    @Command(
            description =
                    "Deliver all records again that were produced since a time, or skip all. It cannot be undone; to repeat some jobs, use redrive.")
    void reset(
            @Parameters(paramLabel = QUEUE) String queue,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "POSITION",
                            description = "earliest, latest, or " + Times.EXAMPLES + ".")
                    String to,
            @Option(names = "--include-cancelled", description = "Also deliver the records that were cancelled.")
                    boolean includesCancelled) {
        QueueInfo after = queues().reset(
                        queue,
                        new QueueReset(Times.normalized(to), null, includesCancelled ? Boolean.TRUE : null, null));
        Optional.ofNullable(after.removed())
                .ifPresent(removed -> main.warn("the reset has removed " + (after.estimated() == null ? "" : "about ")
                        + NumberFormat.of(removed, "unfinished or dead record")));
        main.out()
                .list(
                        Objects.requireNonNullElse(after.partitions(), List.of()),
                        text("TOPIC", QueuePartition::topic),
                        number("PARTITION", QueuePartition::partition),
                        number("OFFSET", QueuePartition::startOffset));
    }

    @Command(description = "Stop delivering records. Locked ones can still be acknowledged.")
    void pause(@Parameters(paramLabel = QUEUE) String queue) {
        main.out()
                .printMessage("Paused "
                        + change(queue, Map.of("queue.paused", "true")).name() + ".");
    }

    @Command(
            description =
                    "Deliver records again after a pause, and end the waiting of a push that has failed or is disabled.")
    void resume(@Parameters(paramLabel = QUEUE) String queue) {
        main.out()
                .printMessage("Resumed "
                        + change(queue, Map.of("queue.paused", "false")).name() + ".");
    }

    @Command(description = "Post the records to a webhook. A new secret is shown only once.")
    void push(
            @Parameters(paramLabel = QUEUE) String queue,
            @Parameters(paramLabel = "URL") String url,
            @Option(names = "--concurrency", paramLabel = "N", description = "Requests at the same time; default: 16.")
                    @Nullable
                    Integer concurrency,
            @Option(
                            names = "--request-timeout",
                            paramLabel = "SECONDS",
                            converter = Seconds.class,
                            description = "Time limit of a request; default: 15.")
                    @Nullable
                    Duration timeout,
            @Option(
                            names = "--body",
                            paramLabel = "value|record",
                            description = "Send the value (default), or the whole record as JSON.")
                    @Nullable
                    String body,
            @Option(
                            names = "--rotate-secret",
                            description = "Replace the secret; the old one goes on signing for a day.")
                    boolean rotates,
            @Mixin EndpointOptions endpoint)
            throws IOException {
        Integer timeoutMs = timeout == null ? null : Math.clamp(timeout.toMillis(), 0, Integer.MAX_VALUE);
        main.out()
                .details(queues().setPush(
                                queue,
                                new PushSpec(
                                        url,
                                        concurrency,
                                        timeoutMs,
                                        body,
                                        rotates,
                                        endpoint.secret(),
                                        endpoint.headers(),
                                        endpoint.where,
                                        endpoint.disableAfter == null ? null : endpoint.disableAfter.toMillis(),
                                        endpoint.headerPrefix)));
    }

    @Command(description = "Show the recent requests to the webhook.")
    void attempts(@Parameters(paramLabel = QUEUE) String queue) {
        show(queues().pushAttempts(queue));
    }

    @Command(name = "test-push", description = "Post a signed test message to the webhook.")
    int testPush(@Parameters(paramLabel = QUEUE) String queue) {
        PushAttempt attempt = queues().testPush(queue);
        show(List.of(attempt));
        return (attempt.error() == null ? ExitCode.DONE : ExitCode.PARTLY).number();
    }

    @Command(name = "stop-push", description = "Stop posting records to the webhook, and forget its secret.")
    void stopPush(@Parameters(paramLabel = QUEUE) String queue) {
        queues().deletePush(queue);
        main.out().printMessage("Stopped the push of " + queue + ".");
    }

    @Command(description = "Delete queues. Their topics and records stay.")
    void delete(@Parameters(paramLabel = QUEUE, arity = "1..*") List<String> names) {
        for (String queue : names) {
            long jobs = openJobs(queue);
            queues().delete(queue);
            main.out().printMessage("Deleted " + queue + ".");
            if (jobs > 0) {
                main.warn(queue + " had " + NumberFormat.of(jobs, "unfinished or dead job")
                        + ". The records stay in its topics");
            }
        }
    }

    /** 0 if the user may not describe the queue. */
    private long openJobs(String queue) {
        try {
            QueueInfo last = queues().get(queue);
            return last.ready() + last.locked() + last.delayed() + last.dying() + last.dead();
        } catch (ProblemException unknown) {
            return 0;
        }
    }

    @Command(
            description = "Run a program for each record, with the value on its standard input.",
            footer =
                    "%nExit code 0 accepts the record, 65 rejects it, and any other releases it. The program gets JOFKA_TOPIC,"
                            + " JOFKA_PARTITION, JOFKA_OFFSET, JOFKA_DELIVERY_COUNT, JOFKA_KEY if the key is text, and from a schedule JOFKA_SCHEDULED_AT. Put -- before it.")
    void work(
            @Parameters(index = "0", paramLabel = QUEUE) String queue,
            @Parameters(index = "1..*", paramLabel = "PROGRAM", arity = "1..*") List<String> program,
            @Option(
                            names = "--concurrency",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Programs at the same time; default: 1.")
                    int concurrency,
            @Option(
                            names = "--max-job-time",
                            paramLabel = "SECONDS",
                            defaultValue = "1h",
                            converter = Seconds.class,
                            description = "Time after which a program is stopped and its record released; default: 1h.")
                    Duration maxJobTime,
            @Option(
                            names = {"-e", "--end"},
                            description = "Exit when no record is locked or can be delivered now.")
                    boolean ends,
            @Option(
                            names = "--raw",
                            description =
                                    "Pass on keys and values with a schema as they are stored, not as plain JSON.")
                    boolean isRaw)
            throws IOException, InterruptedException {
        main.interruption().extendGracePeriod(maxJobTime);
        ProgramHandler handler = new ProgramHandler(program, main.interruption(), isRaw ? null : main.client());
        queues().get(queue);
        try (Worker worker = main.client()
                .worker(queue, Serde.bytes(), Serde.bytes())
                .concurrency(concurrency)
                .maxJobTime(maxJobTime)
                .start(handler)) {
            boolean runs = true;
            while (runs && !worker.await(Duration.ofMillis(500))) {
                handler.check();
                runs = !main.interruption().requested() && !(ends && isDrained(queues().get(queue)));
            }
        }
    }

    private static boolean isDrained(QueueInfo queue) {
        return (queue.paused() || queue.ready() == queue.waitingForKey()) && queue.locked() == 0;
    }
}
