package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the SDK over REST, with the load that {@link KafkaLoad} creates with kafka-clients. */
final class SdkComparison {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final double MIB = 1024.0 * 1024.0;

    private final Figures figures;
    private final Path scratch;
    private final double scale;

    SdkComparison(Figures figures, Path scratch, double scale) {
        this.figures = figures;
        this.scratch = scratch;
        this.scale = scale;
    }

    void produce(BenchTarget target, URI rest, int size, int partitions, String acks) {
        String topic = target.createTopic(partitions);
        int records = (int) ((size <= 256 ? 1_000_000 : 250_000) * scale);
        run(
                target,
                "produce",
                "size=" + size + ",parts=" + partitions + ",acks=" + acks,
                List.of(
                        "produce",
                        rest.toString(),
                        topic,
                        Integer.toString(records),
                        Integer.toString(records / 5),
                        Payloads.file(scratch, size).toString(),
                        acks));
        target.deleteTopic(topic);
    }

    void consume(BenchTarget target, URI rest, String topic, int size, int partitions) {
        run(
                target,
                "consume",
                "size=" + size + ",parts=" + partitions,
                List.of("consume", rest.toString(), topic, Integer.toString(partitions)));
    }

    /** Reads as a group, with a loop and with a listener. */
    void listen(BenchTarget target, URI rest, String topic, int size, int partitions) {
        for (String way : List.of("loop", "listener")) {
            run(target, way, "size=" + size + ",parts=" + partitions, List.of("group-" + way, rest.toString(), topic));
        }
    }

    private void run(BenchTarget target, String what, String config, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                KafkaLoad.java(),
                "-Xms512m",
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                SdkProgram.class.getName()));
        command.addAll(arguments);
        double cpuBefore = target.cpuSeconds();
        String[] fields = Commands.run(DEADLINE, command).orFail().strip().split("\t", -1);
        double cpu = target.cpuSeconds() - cpuBefore;
        double megabytes = Double.parseDouble(fields[1]) / MIB;
        double seconds = Double.parseDouble(fields[2]);
        String name = target.name() + "-sdk";
        figures.add(name, what + "_mb", config, megabytes / seconds, "MB/s");
        figures.add(name, what + "_rate", config, Double.parseDouble(fields[0]) / seconds, "rec/s");
        figures.add(name, what + "_cpu_per_mb", config, cpu * 1000 / megabytes, "ms/MB");
    }
}
