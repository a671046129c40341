package io.jofka.tests.bench;

import static io.jofka.tests.bench.PumpTopic.FULL_BATCH;
import static io.jofka.tests.bench.PumpTopic.PARTITIONS;
import static io.jofka.tests.bench.PumpTopic.RECORD_BYTES;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The loads of the {@link Pump} on one topic of a target. Each adds the figures of one round, and returns its rate. */
final class PumpLoad implements AutoCloseable {
    /** The usual number of connections that send single records. */
    static final int CONNECTIONS = 48;

    private static final double MIB = 1 << 20;
    private static final int BATCH_CONNECTIONS = 6;
    private static final int BATCHES_IN_FLIGHT = 5;
    /** A topic whose replicas hold more is replaced before the next round, so that the disk does not fill up. */
    private static final double MAX_STORED_MIB = 3_072;

    private final Figures figures;
    private final Pump pump;
    private final BenchTarget target;
    private PumpTopic topic;
    private double storedMiB;

    PumpLoad(Figures figures, Pump pump, BenchTarget target) {
        this.figures = figures;
        this.pump = pump;
        this.target = target;
        topic = PumpTopic.create(target);
    }

    /** Each connection sends one record to one partition, and waits for the acknowledgement. */
    double singleRecords(String config, int connections, double seconds) {
        makeRoom();
        return addRequests(config, pump.run(target, producers(connections), 1, seconds));
    }

    /** Single records, while each partition has a reader that waits for them. */
    double tail(String config, double seconds) {
        makeRoom();
        List<String> connections = new ArrayList<>();
        List<Long> ends = topic.appendOrFail(1);
        for (int i = 0; i < PARTITIONS; i++) {
            connections.add(pump.connection("follow", topic.ports().get(i), topic.fetch(i, ends.get(i))));
        }
        connections.addAll(producers(CONNECTIONS));
        Pump.Result result = pump.run(target, connections, 1, seconds);
        figures.add(target.name(), "read_p50", config, result.get("read_p50"), "ms");
        figures.add(target.name(), "read_p99", config, result.get("read_p99"), "ms");
        return addRequests(config, result);
    }

    /** Each request has a full batch for every partition of its leader. */
    double fullBatches(String config, double seconds) {
        makeRoom();
        List<String> leaders = new ArrayList<>();
        Map<Integer, List<Integer>> led = topic.partitionsByPort();
        led.forEach((port, partitions) ->
                leaders.add(pump.connection("produce", port, topic.produce(partitions, FULL_BATCH))));
        Pump.Result result = pump.run(target, repeat(leaders, BATCH_CONNECTIONS), BATCHES_IN_FLIGHT, seconds);
        double mib = result.get("batches") * FULL_BATCH * RECORD_BYTES / MIB;
        storedMiB += mib * target.replicas();
        return addBytes(config, result, mib);
    }

    /** Appends so many MiB in full batches, for {@link #backlog}. */
    void fill(int mib) {
        for (long bytes = 0; bytes < mib * MIB; bytes += (long) PARTITIONS * FULL_BATCH * RECORD_BYTES) {
            var _ = topic.appendOrFail(FULL_BATCH);
        }
    }

    /** Each partition has a reader that reads it from its start, again and again. */
    double backlog(String config, double seconds) {
        List<String> readers = IntStream.range(0, PARTITIONS)
                .mapToObj(i -> pump.connection("replay", topic.ports().get(i), topic.fetch(i, 0)))
                .toList();
        Pump.Result result = pump.run(target, readers, 1, seconds);
        return addBytes(config, result, result.get("fetched_bytes") / MIB);
    }

    private List<String> producers(int count) {
        return repeat(
                IntStream.range(0, PARTITIONS)
                        .mapToObj(i -> pump.connection("produce", topic.ports().get(i), topic.produce(List.of(i), 1)))
                        .toList(),
                count);
    }

    private static List<String> repeat(List<String> connections, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> connections.get(i % connections.size()))
                .toList();
    }

    private double addRequests(String config, Pump.Result result) {
        double requests = result.get("requests");
        storedMiB += requests * RECORD_BYTES * target.replicas() / MIB;
        double rate = requests / result.get("seconds");
        figures.add(target.name(), "rate", config, rate, "records/s");
        figures.add(target.name(), "cpu", config, cpuSeconds(result) * 1e6 / requests, "us/record");
        figures.add(target.name(), "p50", config, result.get("p50"), "ms");
        figures.add(target.name(), "p99", config, result.get("p99"), "ms");
        result.after().report(result.before(), figures, target.name(), config, requests, "record");
        return rate;
    }

    private double addBytes(String config, Pump.Result result, double mib) {
        double rate = mib / result.get("seconds");
        figures.add(target.name(), "rate", config, rate, "MiB/s");
        figures.add(target.name(), "cpu", config, cpuSeconds(result) * 1e3 / mib, "ms/MiB");
        figures.add(target.name(), "p99", config, result.get("p99"), "ms");
        return rate;
    }

    private static double cpuSeconds(Pump.Result result) {
        return result.after().cpuSeconds() - result.before().cpuSeconds();
    }

    private void makeRoom() {
        if (storedMiB > MAX_STORED_MIB) {
            close();
            topic = PumpTopic.create(target);
            storedMiB = 0;
            Rounds.awaitQuiet();
        }
    }

    @Override
    public void close() {
        if (!(target.server() instanceof LimitServer)) {
            target.deleteTopic(topic.name());
        }
    }
}
