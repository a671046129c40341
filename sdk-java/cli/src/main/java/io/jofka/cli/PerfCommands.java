package io.jofka.cli;

import io.jofka.api.batch.Compression;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.JofkaException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "perf",
        addMethodSubcommands = false,
        description = "Measure how fast this machine writes to and reads from a topic.")
final class PerfCommands {
    private static final String TOPIC = "TOPIC";
    private static final String MILLION = "1000000";
    private static final Duration WAIT = Duration.ofMillis(500);

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Command(
            description = "Write records with random values, and show throughput and latency.",
            footer = "%nWithout --rate, latency includes time in a full queue. Set a rate to measure normal latency.")
    void produce(
            @Parameters(paramLabel = TOPIC) String topic,
            @Option(
                            names = {"-n", "--records"},
                            defaultValue = MILLION,
                            paramLabel = "N",
                            description = "Number of records; default: 1000000.")
                    long records,
            @Option(
                            names = "--size",
                            defaultValue = "100",
                            paramLabel = "BYTES",
                            description = "Size of each value; default: 100.")
                    int size,
            @Option(
                            names = "--rate",
                            defaultValue = "0",
                            paramLabel = "N",
                            description = "Maximum number of records per second; unlimited by default.")
                    long rate,
            @Option(
                            names = "--acks",
                            defaultValue = "all",
                            paramLabel = "all|leader|none",
                            description = "Replicas that must acknowledge a record.")
                    ProducerConfig.Acks acks,
            @Option(
                            names = {"-z", "--compression"},
                            defaultValue = "none",
                            paramLabel = "CODEC",
                            description = "none, gzip, snappy, lz4 or zstd.")
                    Compression compression) {
        byte[] value = new byte[size];
        new Random(1).nextBytes(value);
        ProducerConfig settings = new ProducerConfig().acks(acks).compression(compression);
        PerfStats stats;
        try (Progress progress = main.progress();
                Producer<byte[], byte[]> producer = main.client().producer(settings, Serde.bytes(), Serde.bytes())) {
            stats = new PerfStats(progress, records);
            AtomicReference<@Nullable JofkaException> failed = new AtomicReference<>();
            long start = System.nanoTime();
            for (long i = 0;
                    i < records && failed.get() == null && !main.interruption().requested();
                    i++) {
                if (rate > 0) {
                    awaitTurn(start + i * 1_000_000_000 / rate);
                }
                long sent = System.nanoTime();
                producer.send(new ProducerRecord<>(topic, null, value), (place, failure) -> {
                    if (failure == null) {
                        stats.done(size, (System.nanoTime() - sent) / 1000);
                    } else {
                        failed.compareAndSet(null, failure);
                    }
                });
                stats.show();
            }
            producer.flush();
            JofkaException failure = failed.get();
            if (failure != null) {
                throw failure;
            }
        }
        report(stats, true);
    }

    private static void awaitTurn(long nanoTime) {
        for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Command(description = "Read a topic from the beginning, and show throughput.")
    void consume(
            @Parameters(paramLabel = TOPIC) String topic,
            @Option(
                            names = {"-n", "--records"},
                            defaultValue = MILLION,
                            paramLabel = "N",
                            description = "Stop after N records or at the current end of the topic; default: 1000000.")
                    long records) {
        PerfStats stats;
        ConsumerConfig settings = new ConsumerConfig().maxRecords(10_000);
        try (Progress progress = main.progress();
                Consumer<byte[], byte[]> consumer = main.client().consumer(settings, Serde.bytes(), Serde.bytes())) {
            main.interruption().onRequest(consumer::wakeUp);
            StartPosition reading = new StartPosition(consumer, main);
            reading.assign(List.of(topic), null, StartOffset.of("earliest"));
            stats = new PerfStats(progress, records);
            do {
                List<ConsumerRecord<byte[], byte[]>> page = consumer.poll(WAIT);
                for (ConsumerRecord<byte[], byte[]> record :
                        page.subList(0, Math.clamp(records - stats.count(), 0, page.size()))) {
                    byte[] value = record.value();
                    stats.done(value == null ? 0 : value.length, 0);
                }
                stats.show();
            } while (stats.count() < records
                    && !reading.atEnd()
                    && !main.interruption().requested());
        }
        report(stats, false);
    }

    private void report(PerfStats stats, boolean times) {
        if (main.out().json()) {
            main.out().json(stats.result(times));
        } else {
            main.out().line(stats.rates());
            if (times) {
                main.out().print(stats.histogram());
            }
        }
    }
}
