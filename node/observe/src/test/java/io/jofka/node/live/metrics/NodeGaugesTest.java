package io.jofka.node.live.metrics;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;

import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.live.QuietNode;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Scrapes of nodes 1, the active controller, and 2. */
class NodeGaugesTest {
    private static final TopicImage ORDERS = new TopicImage(
            "orders",
            new UUID(1, 1),
            false,
            List.of(
                    partition(0, List.of(1, 2, 3), 1),
                    partition(1, List.of(1, 2), 1),
                    partition(2, List.of(1), 1),
                    partition(3, List.of(2), 2),
                    partition(4, List.of(3), -1)),
            Map.of("min.insync.replicas", "2"),
            0,
            0);

    private static PartitionImage partition(int number, List<Integer> isr, int leader) {
        return new PartitionImage(number, List.of(1, 2, 3), isr, List.of(), leader, 0, 0);
    }

    private static List<String> scraped(int node, List<TopicLag> lags) {
        return scraped(node, new QuietNode(List.of(ORDERS), 1, 2, 3), lags);
    }

    private static List<String> scraped(int node, QuietNode cluster, List<TopicLag> lags) {
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new NodeGauges(node, cluster, new EffectiveConfigs(node, Map.of()), cluster, cluster, () -> lags)
                .register(metrics, "1.2.3");
        return metrics.scrape().lines().toList();
    }

    @Test
    void eachPartitionIsCountedByOneNode() {
        assertThat(
                scraped(1, List.of()),
                hasItems(
                        "jofka_partitions{state=\"led\"} 3.0",
                        "jofka_partitions{state=\"under_replicated\"} 2.0",
                        "jofka_partitions{state=\"under_min_isr\"} 1.0",
                        "jofka_partitions{state=\"offline\"} 1.0",
                        "jofka_controller_active 1.0"));
        assertThat(
                scraped(2, List.of()),
                hasItems(
                        "jofka_partitions{state=\"led\"} 1.0",
                        "jofka_partitions{state=\"under_replicated\"} 1.0",
                        "jofka_partitions{state=\"under_min_isr\"} 1.0",
                        "jofka_partitions{state=\"offline\"} 0.0",
                        "jofka_controller_active 0.0"));
    }

    @Test
    void lagsHaveTheirGroupAndTopic() {
        assertThat(
                scraped(1, List.of(new TopicLag("a \"b\"", "orders", 7), new TopicLag("c", "orders", 0))),
                hasItems(
                        "jofka_group_lag{group=\"a \\\"b\\\"\",topic=\"orders\"} 7.0",
                        "jofka_group_lag{group=\"c\",topic=\"orders\"} 0.0"));
    }

    @Test
    void theVersionIsALabel() {
        assertThat(scraped(1, List.of()), hasItem("jofka_build_info{version=\"1.2.3\"} 1"));
    }

    @Test
    void theProcessIsDescribed() {
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (ProcessGauges process = new ProcessGauges()) {
            process.register(metrics);
        }
        String all = metrics.scrape();
        for (String name : List.of(
                "jvm_memory_used_bytes{area=\"heap\"",
                "jvm_gc_memory_allocated_bytes_total",
                "jvm_threads_live_threads",
                "process_cpu_usage",
                "process_files_open_files",
                "process_uptime_seconds",
                "process_start_time_seconds")) {
            assertThat(all, containsString("\n" + name));
        }
    }

    @Test
    void aDiskOfUnknownSizeIsNotReportedAsFull() {
        LogDirectory known = new LogDirectory(Path.of("log"), true, "", 1_000, 250);
        assertThat(
                scrapedDisk(known),
                hasItems("jofka_disk_free_bytes 250.0", "jofka_disk_total_bytes 1000.0", "jofka_disk_low 0.0"));
        LogDirectory broken = new LogDirectory(Path.of("log"), false, "I/O error", 0, 0);
        assertThat(
                scrapedDisk(broken),
                hasItems("jofka_disk_free_bytes NaN", "jofka_disk_total_bytes NaN", "jofka_disk_low NaN"));
    }

    private static List<String> scrapedDisk(LogDirectory directory) {
        QuietNode cluster = new QuietNode(List.of(ORDERS), 1);
        cluster.directories = List.of(directory);
        return scraped(1, cluster, List.of());
    }
}
