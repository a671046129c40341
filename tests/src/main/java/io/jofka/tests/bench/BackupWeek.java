package io.jofka.tests.bench;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.tests.harness.MemoryBucket;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes the backups of a week, with a new record in each partition before each, and then deletes and restores some. The node has the default
 * heap. The store is as slow as S3 for whatever is timed, and answers the other backups at once.
 */
final class BackupWeek {
    private static final int BACKUPS_A_DAY = 288;
    private static final int BACKUPS_AN_HOUR = 12;
    private static final String TOPIC = "busy";

    private final BenchOptions options;
    private final Figures figures;
    private final MemoryBucket store;
    private final int partitions;
    private final String config;
    private final List<BackupInfo> made = new ArrayList<>();

    BackupWeek(BenchOptions options, Figures figures, MemoryBucket store) {
        this.options = options;
        this.figures = figures;
        this.store = store;
        this.partitions = options.number("partitions", 1_000);
        this.config = "partitions=" + partitions;
    }

    private NodeProcess start() {
        return NodeProcess.start(store.configure(NodeOptions.fresh("backup-week"), "bench")
                .withAllCompilers()
                .withJvm(LauncherOptions.of(options, Map.of("JOFKA_HEAP", "1g")).toArray(String[]::new))
                .withProperty("jofka.controller.session", "30s")
                .withProperty("jofka.backup.interval", "0s"));
    }

    void run() {
        try (NodeProcess node = start();
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            BackupAdmin backups = client.admin().backups();
            node.api().createTopic(TOPIC, partitions, Map.of());
            IntStream.rangeClosed(1, options.number("days", 7)).forEach(day -> backUpForADay(node, backups, day));
            timed("first_cleanup", () -> deleteHours(backups, 1));
            timed("next_cleanup", () -> deleteHours(backups, 2));
        }
        try (NodeProcess node = start();
                JofkaClient client = JofkaClient.connect(node.rest().toString())) {
            BackupChoice choice = new BackupChoice(null, made.getLast().generation(), null);
            var spec = new BackupRestoreSpec(
                    choice, List.of(TOPIC), null, null, null, 0L, null, null, null, null, null, null, null, null, null);
            timed("restore", () -> client.admin().backups().restore(spec));
            long records = node.api()
                    .delete("/topics/" + TOPIC + "?dryRun=true")
                    .json()
                    .path("records")
                    .asLong();
            if (records != (long) partitions * made.size()) {
                throw new IllegalStateException("The restored topic has " + records + " records");
            }
        }
    }

    private void backUpForADay(NodeProcess node, BackupAdmin backups, int day) {
        String body = IntStream.range(0, partitions)
                .mapToObj("{\"partition\":%d,\"value\":\"x\"}"::formatted)
                .collect(Collectors.joining(",", "{\"records\":[", "]}"));
        LongSummaryStatistics calls = new LongSummaryStatistics();
        for (int i = 1; i <= BACKUPS_A_DAY; i++) {
            node.api().post("/topics/" + TOPIC + "/records", body).orFail();
            // not the last one, which merges packs
            boolean isTimed = i == BACKUPS_A_DAY - 1;
            store.setLatency(isTimed ? MemoryBucket.LATENCY : Duration.ZERO);
            long before = store.calls();
            if (isTimed) {
                timed("backup_on_day_" + day, () -> made.add(backups.create()));
            } else {
                made.add(backups.create());
            }
            calls.accept(store.calls() - before);
        }
        store.setLatency(MemoryBucket.LATENCY);
        figures.add("jofka", "mean_calls_on_day_" + day, config, calls.getAverage(), "calls");
        figures.add("jofka", "most_calls_on_day_" + day, config, (double) calls.getMax(), "calls");
    }

    private void deleteHours(BackupAdmin backups, int hours) {
        var _ = backups.delete(
                null, made.get(hours * BACKUPS_AN_HOUR).createdAt().toString(), false);
    }

    private void timed(String metric, Runnable work) {
        long began = System.nanoTime();
        work.run();
        figures.add("jofka", metric, config, (System.nanoTime() - began) / 1e9, "s");
    }
}
