package io.jofka.tests.workload;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.history.Event;
import io.jofka.tests.history.RecordId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs kcat (librdkafka) repeatedly, each time with a few records. It is idempotent within a run. It does not report
 * offsets, only whether all records of a run were delivered.
 */
final class KcatProducer extends Client {
    private static final int RECORDS = 10;
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final String DEBUG = "%7|";
    private static final Pattern RETRIES =
            Pattern.compile("\\|(INIT|FAIL|GETPID|IDEMPSTATE|REQERR|REQTMOUT|CONNECTED|DRAIN|DESTROY)\\|");
    private static final int MAX_LINES = 200;

    private final int fill;

    KcatProducer(Target target, String name, int fill) {
        super(target, name);
        this.fill = fill;
        target.history().idempotent(name);
        target.history().shortLived(name);
    }

    @Override
    void step() {
        List<RecordId> ids = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < RECORDS; i++) {
            RecordId id = next();
            ids.add(id);
            lines.append(Target.key(id))
                    .append('=')
                    .append(Payload.of(id, fill))
                    .append('\n');
        }
        List<String> command = List.of(
                "kcat",
                "-P",
                "-b",
                target.kafka(),
                "-t",
                target.topic(),
                "-K=",
                "-d",
                "broker,eos",
                "-X",
                "acks=all",
                "-X",
                "enable.idempotence=true",
                "-X",
                "delivery.timeout.ms=" + PATIENCE.toMillis());
        long began = System.nanoTime();
        Commands.Result result = Commands.run(
                PATIENCE.plusSeconds(20),
                command,
                lines.toString().getBytes(StandardCharsets.UTF_8),
                Map.of(),
                Path.of("."));
        if (System.nanoTime() - began > SLOW.toNanos()) {
            // it retries without printing an error
            target.history()
                    .remarks()
                    .add(
                            name,
                            began,
                            result.err()
                                    .lines()
                                    .filter(RETRIES.asPredicate())
                                    .limit(MAX_LINES)
                                    .collect(Collectors.joining("\n    ")));
        }
        String errors =
                result.err().lines().filter(line -> !line.startsWith(DEBUG)).collect(Collectors.joining("\n"));
        // after a fatal error, kcat exits with 0 and does not wait for records in flight
        boolean delivered =
                result.exit() == 0 && !errors.contains("Delivery failed") && !errors.contains("terminating");
        if (!delivered) {
            target.history()
                    .remarks()
                    .add(
                            name,
                            began,
                            "exit " + result.exit() + ": " + errors.lines().reduce("", (_, last) -> last));
        }
        ids.forEach(id -> target.history().add(delivered ? new Event.Stored(id) : new Event.Unknown(id)));
        until(System.nanoTime() + Duration.ofMillis(500).toNanos());
    }
}
