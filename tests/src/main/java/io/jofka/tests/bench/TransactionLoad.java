package io.jofka.tests.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Producers that write transactions one after the other, each over all partitions of a topic. */
final class TransactionLoad {
    /** Enough for the producers to connect, if the server and this JVM are warm. */
    static final Duration SHORT_LEAD_IN = Duration.ofMillis(500);

    private static final int PARTITIONS = 4;
    private static final int RECORDS = 100;
    private static final int SIZE = 1_024;

    private final Figures figures;
    private final Duration leadIn;
    private final LongAdder committed = new LongAdder();

    TransactionLoad(Figures figures) {
        this(figures, Duration.ofSeconds(4));
    }

    /** @param leadIn how long the producers run before their commits are measured */
    TransactionLoad(Figures figures, Duration leadIn) {
        this.figures = figures;
        this.leadIn = leadIn;
    }

    static String config(int producers, int rate) {
        return "producers=" + producers + (rate == 0 ? "" : ",rate=" + rate);
    }

    /** As fast as the producers can. Returns the transactions a second. */
    double run(BenchTarget target, int producers, int seconds) {
        return run(target, producers, seconds, 0);
    }

    /** @param rate transactions that each producer begins in a second, if it can; 0 for as many as it can */
    double run(BenchTarget target, int producers, int seconds, int rate) {
        String topic = target.createTopic(PARTITIONS);
        List<Long> commits = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(producers)) {
            // the first transaction creates the topic of the coordinators
            produce(target, topic, "first", new Schedule(0, 0, 0));
            storeAs(target);
            committed.reset();
            double cpuBefore = target.cpuSeconds();
            long counted = System.nanoTime() + leadIn.toNanos();
            Schedule schedule = new Schedule(
                    counted,
                    counted + TimeUnit.SECONDS.toNanos(seconds),
                    rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate);
            List<Future<List<Long>>> running = new ArrayList<>();
            for (int i = 0; i < producers; i++) {
                String id = "bench-" + i;
                running.add(threads.submit(() -> produce(target, topic, id, schedule)));
            }
            for (Future<List<Long>> each : running) {
                commits.addAll(each.get());
            }
            report(target, config(producers, rate), seconds, commits, target.cpuSeconds() - cpuBefore);
        } catch (ExecutionException e) {
            throw new IllegalStateException(target.name(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        target.deleteTopic(topic);
        return (double) commits.size() / seconds;
    }

    /** The coordinators' records get the durability of the other records, which is that of Apache Kafka or stricter. */
    private static void storeAs(BenchTarget target) {
        ConfigResource state = new ConfigResource(ConfigResource.Type.TOPIC, "__transaction_state");
        Collection<AlterConfigOp> changes = target.topicConfigs().entrySet().stream()
                .map(config -> new AlterConfigOp(
                        new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        if (!changes.isEmpty()) {
            target.admin(admin ->
                    admin.incrementalAlterConfigs(Map.of(state, changes)).all().get());
        }
    }

    /**
     * When a producer writes, in the time of {@link System#nanoTime}.
     *
     * @param counted commits that begin later are reported
     * @param interval from the begin of a transaction to that of the next; 0 for none
     */
    private record Schedule(long counted, long end, long interval) {}

    /** Returns how long each counted commit took, in nanoseconds. */
    private List<Long> produce(BenchTarget target, String topic, String id, Schedule schedule) {
        List<Long> commits = new ArrayList<>();
        Map<String, Object> settings = target.client();
        settings.put("transactional.id", id);
        settings.put("linger.ms", "0");
        settings.put("buffer.memory", 4 << 20);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            long next = System.nanoTime();
            do {
                while (schedule.interval > 0 && next - System.nanoTime() > 0) {
                    LockSupport.parkNanos(next - System.nanoTime());
                }
                next += schedule.interval;
                producer.beginTransaction();
                for (int i = 0; i < RECORDS; i++) {
                    var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[SIZE]));
                }
                producer.flush();
                long began = System.nanoTime();
                producer.commitTransaction();
                committed.increment();
                if (began > schedule.counted) {
                    commits.add(System.nanoTime() - began);
                }
            } while (System.nanoTime() < schedule.end);
        }
        return commits;
    }

    private void report(BenchTarget target, String config, int seconds, List<Long> commits, double cpu) {
        long[] sorted = commits.stream().mapToLong(Long::longValue).toArray();
        Arrays.sort(sorted);
        double perSecond = (double) sorted.length / seconds;
        figures.add(target.name(), "transactions", config, perSecond, "per second");
        figures.add(target.name(), "commit_p50", config, BenchTarget.quantile(sorted, 0.5) / 1e6, "ms");
        figures.add(target.name(), "commit_p99", config, BenchTarget.quantile(sorted, 0.99) / 1e6, "ms");
        figures.add(target.name(), "transaction_cpu", config, cpu * 1_000 / committed.sum(), "ms each");
    }
}
