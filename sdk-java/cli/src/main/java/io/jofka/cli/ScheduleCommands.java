package io.jofka.cli;

import static io.jofka.cli.Column.text;

import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "schedule",
        addMethodSubcommands = false,
        description = "Produce a record for a queue at the times of a cron expression.")
final class ScheduleCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** The options of a schedule. */
    static final class Options {
        @Option(names = "--zone", paramLabel = "ZONE", description = "A time zone such as Europe/Berlin; default: UTC.")
        @Nullable
        String zone;

        @Option(
                names = "--missed",
                paramLabel = "all|latest",
                description = "Which of the times of an outage get a record; default: all.")
        @Nullable
        String missed;

        @Option(
                names = "--overlap",
                paramLabel = "allow|skip",
                description = "Whether a time gets a record while the last job is unfinished; default: allow.")
        @Nullable
        String overlap;

        @Option(names = "--topic", paramLabel = "NAME", description = "The topic, if the queue has several.")
        @Nullable
        String topic;

        @Option(names = "--key", paramLabel = "TEXT", description = "The key of the record.")
        @Nullable
        String key;

        @Option(names = "--header", paramLabel = "NAME=VALUE", description = "A header of the record; can be repeated.")
        @Nullable
        Map<String, String> headers;

        @Option(
                names = "--json-value",
                description = "VALUE is a JSON object, which a typed topic encodes with its schema.")
        boolean isJson;
    }

    @Command(description = "Create or replace a schedule. One that is paused stays paused.")
    void set(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1", paramLabel = "NAME") String name,
            @Parameters(
                            index = "2",
                            paramLabel = "CRON",
                            description = "Five fields, or six with the seconds first, in quotes.")
                    String cron,
            @Parameters(index = "3", paramLabel = "VALUE") String value,
            @Mixin Options options) {
        show(List.of(main.admin()
                .queues()
                .setSchedule(
                        queue,
                        name,
                        new ScheduleSpec(
                                cron,
                                options.zone,
                                options.missed,
                                options.topic,
                                options.key,
                                options.isJson ? object(value) : value,
                                options.headers,
                                null,
                                null,
                                options.overlap))));
    }

    private static Object object(String json) {
        try {
            return Json.members(json.getBytes(StandardCharsets.UTF_8));
        } catch (DataException invalid) {
            throw new IllegalArgumentException("with --json-value, VALUE must be a JSON object", invalid);
        }
    }

    @Command(description = "List the schedules of a queue with their next times.")
    void list(@Parameters(paramLabel = "QUEUE") String queue) {
        show(main.admin().queues().schedules(queue));
    }

    @Command(description = "Skip the times of a schedule until it is resumed.")
    void pause(@Parameters(paramLabel = "QUEUE") String queue, @Parameters(paramLabel = "NAME") String name) {
        update(queue, name, new SchedulePatch(true, null));
    }

    @Command(description = "Continue a paused schedule with its next time.")
    void resume(@Parameters(paramLabel = "QUEUE") String queue, @Parameters(paramLabel = "NAME") String name) {
        update(queue, name, new SchedulePatch(false, null));
    }

    private void update(String queue, String name, SchedulePatch patch) {
        show(List.of(main.admin().queues().updateSchedule(queue, name, patch)));
    }

    private void show(List<ScheduleInfo> schedules) {
        main.out()
                .list(
                        schedules,
                        text("SCHEDULE", ScheduleInfo::name),
                        text("CRON", one -> one.spec().cron()),
                        text("ZONE", one -> one.spec().timeZone()),
                        text("LAST", one -> Objects.toString(one.lastTime(), null)),
                        text(
                                "NEXT",
                                one -> Boolean.TRUE.equals(one.spec().paused())
                                        ? "paused"
                                        : Objects.toString(one.nextTime(), null)),
                        text("ERROR", ScheduleInfo::error));
    }

    @Command(description = "Delete a schedule. Its records stay.")
    void delete(@Parameters(paramLabel = "QUEUE") String queue, @Parameters(paramLabel = "NAME") String name) {
        main.admin().queues().deleteSchedule(queue, name);
        main.out().printMessage("Deleted " + name + ".");
    }
}
