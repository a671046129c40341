package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Measures the REST API with wrk: posts of one record, of many records and of record batches, and reads. */
final class RestLoad {
    private static final double MIB = 1024.0 * 1024.0;

    private final Figures figures;
    private final Path scratch;
    private final int seconds;

    RestLoad(Figures figures, Path scratch, int seconds) {
        this.figures = figures;
        this.scratch = scratch;
        this.seconds = seconds;
    }

    void json(BenchTarget target, int size, int records, int connections) {
        String topic = target.createTopic(12);
        Load load = new Load(size, records, connections);
        post(
                target,
                "/api/v1/topics/" + topic + "/records",
                new Body(Payloads.jsonBody(scratch, size, records), "application/json"),
                "rest_json",
                load);
        target.deleteTopic(topic);
    }

    void batches(BenchTarget target, int size, int records, int connections) {
        String topic = target.createTopic(1);
        Load load = new Load(size, records, connections);
        post(
                target,
                "/api/v1/topics/" + topic + "/partitions/0/batches",
                new Body(Payloads.batchBody(scratch, size, records), "application/vnd.jofka.record-batches"),
                "rest_batches",
                load);
        target.deleteTopic(topic);
    }

    /** Reads a filled topic with one partition, page by page. */
    void read(BenchTarget target, String topic, int size, String what, int connections) {
        URI rest = target.rest().orElseThrow();
        double cpuBefore = target.cpuSeconds();
        Map<String, Double> seen = wrk(
                rest.resolve("/api/v1/topics/" + topic + "/partitions/0/" + what),
                connections,
                Map.of("SCRIPT_MODE", what, "STEP", size <= 256 ? "5000" : "900"),
                "read.lua");
        double cpu = target.cpuSeconds() - cpuBefore;
        String config = "size=" + size + ",conns=" + connections;
        figures.add(
                target.name(), "rest_read_" + what + "_mb", config, seen.getOrDefault("mb_per_s", 0.0), "MB/s of body");
        figures.add(
                target.name(), "rest_read_" + what + "_rate", config, seen.getOrDefault("records_per_s", 0.0), "rec/s");
        figures.add(
                target.name(), "rest_read_" + what + "_errors", config, seen.getOrDefault("errors", 0.0), "requests");
        figures.add(target.name(), "rest_read_" + what + "_cpu", config, cpu / seconds * 100, "% of a core");
        addCpu(target, "rest_read_" + what, config, cpu, seen.getOrDefault("records_per_s", 0.0) * seconds, size);
    }

    /** Adds the processor time of the server in the units of {@link KafkaLoad}; megabytes are those of the values. */
    private void addCpu(BenchTarget target, String metric, String config, double cpuSeconds, double records, int size) {
        double msPerRecord = cpuSeconds * 1000 / records;
        figures.add(target.name(), metric + "_cpu_per_mb", config, msPerRecord * MIB / size, "ms/MB");
        figures.add(target.name(), metric + "_cpu_per_100k", config, msPerRecord * 100_000, "ms/100,000 rec");
    }

    /** Reads the whole topic as one NDJSON stream. */
    void stream(BenchTarget target, String topic, int size, long records) {
        URI rest = target.rest().orElseThrow();
        String url = rest.resolve("/api/v1/topics/" + topic + "/records?from=earliest")
                .toString();
        long started = System.nanoTime();
        Commands.run(
                        Duration.ofMinutes(3),
                        List.of(
                                "bash",
                                "-c",
                                "curl -sN -H 'Accept: application/x-ndjson' '" + url + "' | head -n " + records
                                        + " | tail -n 1 > " + scratch.resolve("stream-end")))
                .orFail();
        double took = (System.nanoTime() - started) / 1e9;
        figures.add(target.name(), "rest_stream_ndjson", "size=" + size, records / took, "rec/s");
    }

    /** Records of this size in each request, on so many connections. */
    private record Load(int size, int records, int connections) {
        String config() {
            return "size=" + size + ",batch=" + records + ",conns=" + connections;
        }
    }

    private record Body(Path file, String type) {}

    private void post(BenchTarget target, String path, Body body, String metric, Load load) {
        String config = load.config();
        Bench.sync();
        double cpuBefore = target.cpuSeconds();
        Map<String, Double> seen = wrk(
                target.rest().orElseThrow().resolve(path),
                load.connections(),
                Map.of("BODY", body.file().toString(), "TYPE", body.type()),
                "post.lua");
        double cpu = target.cpuSeconds() - cpuBefore;
        double perSecond = seen.getOrDefault("requests_per_s", 0.0);
        figures.add(target.name(), metric + "_requests", config, perSecond, "req/s");
        figures.add(target.name(), metric + "_rate", config, perSecond * load.records(), "rec/s");
        figures.add(
                target.name(),
                metric + "_mb",
                config,
                perSecond * load.records() * load.size() / MIB,
                "MB/s of values");
        figures.add(target.name(), metric + "_p50", config, seen.getOrDefault("p50_ms", 0.0), "ms");
        figures.add(target.name(), metric + "_p99", config, seen.getOrDefault("p99_ms", 0.0), "ms");
        figures.add(target.name(), metric + "_errors", config, seen.getOrDefault("errors", 0.0), "requests");
        figures.add(target.name(), metric + "_cpu", config, cpu / seconds * 100, "% of a core");
        addCpu(target, metric, config, cpu, perSecond * seconds * load.records(), load.size());
    }

    Map<String, Double> wrk(URI url, int connections, Map<String, String> environment, String script) {
        Path lua = Folders.root().resolve("tests/bench/lua").resolve(script);
        String out = Commands.run(
                        Duration.ofSeconds(seconds + 60L),
                        List.of(
                                "wrk",
                                "-t1",
                                "-c" + connections,
                                "-d" + seconds + "s",
                                "--timeout",
                                "10s",
                                "--latency",
                                "-s",
                                lua.toString(),
                                url.toString()),
                        new byte[0],
                        environment,
                        scratch)
                .orFail();
        Map<String, Double> seen = new java.util.LinkedHashMap<>();
        for (String line :
                out.lines().filter(each -> each.startsWith("figure\t")).toList()) {
            String[] fields = line.split("\t", -1);
            seen.put(fields[1], Double.valueOf(fields[2]));
        }
        if (seen.getOrDefault("errors", 0.0) > 0) {
            try {
                Files.writeString(scratch.resolve("wrk-errors.txt"), out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            System.err.println("errors under wrk " + url + ":\n" + out);
        }
        return seen;
    }
}
