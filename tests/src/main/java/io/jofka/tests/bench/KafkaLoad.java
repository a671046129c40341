package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Produces and consumes over the Kafka protocol, with Kafka's own producer tool and a consumer without a group. */
final class KafkaLoad {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final Pattern PRODUCED =
            Pattern.compile("([0-9.]+) records/sec \\(([0-9.]+) MB/sec\\).*?([0-9.]+) ms avg latency");
    private static final double MIB = 1024.0 * 1024.0;

    private final Figures figures;
    private final Path scratch;
    private final double scale;

    KafkaLoad(Figures figures, Path scratch, double scale) {
        this.figures = figures;
        this.scratch = scratch;
        this.scale = scale;
    }

    private int records(int size) {
        return (int) ((size <= 256 ? 1_000_000 : 250_000) * scale);
    }

    /** Runs the producer tool once, after a warm-up with a fifth as many records. */
    void produce(BenchTarget target, int size, int partitions) {
        String topic = target.createTopic(partitions);
        int counted = records(size);
        int warm = counted / 5;
        ProcessCounters before = ProcessCounters.of(target.server().pids());
        List<Double> cpuBefore = target.cpuByProcess();
        String out = perf(
                target,
                topic,
                counted + warm,
                size,
                List.of("--warmup-records", Integer.toString(warm)),
                Map.of("acks", "all"));
        List<Double> cpuAfter = target.cpuByProcess();
        ProcessCounters after = ProcessCounters.of(target.server().pids());
        double residentMiB = target.residentMiB();
        target.deleteTopic(topic);
        Matcher match = last(out);
        String config = "size=" + size + ",parts=" + partitions + ",acks=all";
        figures.add(target.name(), "produce_mb", config, Double.parseDouble(match.group(2)), "MB/s");
        figures.add(target.name(), "produce_memory", config, residentMiB, "MiB");
        figures.add(target.name(), "produce_rate", config, Double.parseDouble(match.group(1)), "rec/s");
        figures.add(target.name(), "produce_saturated_latency", config, Double.parseDouble(match.group(3)), "ms avg");
        addCpu(target.name(), "produce", config, cpuBefore, cpuAfter, new Amount(counted + warm, size));
        after.report(before, figures, target.name(), config, new Amount(counted + warm, size).megabytes(), "MB");
    }

    /** What the servers handled while their processor time was measured. */
    private record Amount(double records, double recordBytes) {
        double megabytes() {
            return records * recordBytes / MIB;
        }
    }

    /** Adds the processor time of the servers, together and, if there are several, of each. */
    private void addCpu(
            String name, String what, String config, List<Double> before, List<Double> after, Amount handled) {
        double total = 0;
        for (int i = 0; i < after.size(); i++) {
            double cpuMs = (after.get(i) - before.get(i)) * 1000;
            total += cpuMs;
            if (after.size() > 1) {
                String process = config + ",process=" + (i + 1);
                figures.add(name, what + "_cpu_per_mb", process, cpuMs / handled.megabytes(), "ms/MB");
            }
        }
        figures.add(name, what + "_cpu_per_mb", config, total / handled.megabytes(), "ms/MB");
        figures.add(name, what + "_cpu_per_100k", config, total * 100_000 / handled.records(), "ms/100,000 rec");
    }

    /** Fills a topic for {@link #consume}. */
    String fill(BenchTarget target, int size, int partitions) {
        String topic = target.createTopic(partitions);
        perf(
                target,
                topic,
                records(size) * 3,
                size,
                List.of(),
                Map.of("acks", "1", "batch.size", "65536", "linger.ms", "20"));
        return topic;
    }

    private static String read(BenchTarget target, String topic, int partitions) {
        // the first use of memory costs more than a fetch, and how much is used depends on the size of responses
        List<String> command = new ArrayList<>(List.of(java(), "-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch"));
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                AssignConsumer.class.getName(),
                topic,
                Integer.toString(partitions)));
        target.client().forEach((key, value) -> command.add(key + "=" + value));
        return Commands.run(DEADLINE, command).orFail();
    }

    void consume(BenchTarget target, String topic, int size, int partitions) {
        List<Double> cpuBefore = target.cpuByProcess();
        String out = read(target, topic, partitions);
        List<Double> cpuAfter = target.cpuByProcess();
        String[] fields = out.strip().split("\t", -1);
        String config = "size=" + size + ",parts=" + partitions;
        double records = Double.parseDouble(fields[0]);
        double bytes = Double.parseDouble(fields[1]);
        double seconds = Double.parseDouble(fields[2]);
        figures.add(target.name(), "consume_mb", config, bytes / MIB / seconds, "MB/s");
        figures.add(target.name(), "consume_rate", config, records / seconds, "rec/s");
        addCpu(target.name(), "consume", config, cpuBefore, cpuAfter, new Amount(records, bytes / records));
        double clientCpu = Double.parseDouble(fields[3]);
        figures.add(target.name(), "consume_client_cpu_per_mb", config, clientCpu * 1000 / (bytes / MIB), "ms/MB");
        figures.add(target.name(), "consume_fetch_latency", config, Double.parseDouble(fields[4]), "ms");
    }

    private String perf(
            BenchTarget target, String topic, int count, int size, List<String> more, Map<String, String> properties) {
        List<String> command = new ArrayList<>(List.of(
                java(),
                "-Xms512m",
                "-Xmx512m",
                "-cp",
                Folders.target().resolve("kafka/tools") + "/*",
                "org.apache.kafka.tools.ProducerPerformance",
                "--bootstrap-server",
                target.server().kafka(),
                "--topic",
                topic,
                "--num-records",
                Integer.toString(count),
                "--payload-file",
                Payloads.file(scratch, size).toString(),
                "--throughput",
                "-1",
                "--reporting-interval",
                "600000"));
        if (!target.login().isEmpty()) {
            command.addAll(List.of("--command-config", loginFile(target).toString()));
        }
        command.addAll(more);
        command.add("--command-property");
        properties.forEach((key, value) -> command.add(key + "=" + value));
        return Commands.run(DEADLINE, command).orFail();
    }

    private Path loginFile(BenchTarget target) {
        List<String> lines = new ArrayList<>();
        target.login().forEach((key, value) -> lines.add(key + "=" + value));
        try {
            return Files.write(scratch.resolve("login.properties"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Matcher last(String out) {
        String line = out.lines()
                .filter(each -> each.contains("records sent"))
                .reduce((first, second) -> second)
                .orElse(out);
        Matcher match = PRODUCED.matcher(line);
        if (!match.find()) {
            throw new IllegalStateException("not the output of ProducerPerformance: " + out);
        }
        return match;
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
