package io.jofka.tests.sdk;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that send numbered records with one producer, and consumers of one group that read them. */
final class SdkLoad implements AutoCloseable {
    private static final Executor THREADS =
            task -> Thread.ofPlatform().daemon().name("sdk-load").start(task);
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int STEP = 10;

    private final JofkaClient client;
    private final String topic;
    private final Ledger ledger;
    private final AtomicInteger sent = new AtomicInteger();
    private final List<CompletableFuture<Void>> consumers = new ArrayList<>();
    private volatile Runnable pause = () -> {};
    private volatile boolean isDone;

    SdkLoad(JofkaClient client, String topic, Ledger ledger) {
        this.client = client;
        this.topic = topic;
        this.ledger = ledger;
    }

    /** From now on, each thread runs this after about ten records. */
    void pace(Runnable between) {
        pause = between;
    }

    /** Sends the remaining records at full speed, and waits until all are acknowledged and read. */
    void finish(CompletableFuture<Void> producing, String group) {
        pace(() -> {});
        Await.until(DEADLINE, () -> "all are acknowledged; " + sent + " were sent", producing::isDone);
        producing.join();
        Await.until(
                DEADLINE,
                () -> "all are read; " + ledger.seen() + " of " + ledger.records() + " were; "
                        + client.admin().groups().members(group)
                        + client.admin().groups().lag(group),
                () -> ledger.seen() == ledger.records() || ledger.isSpoilt());
    }

    /** Sends all records; thread {@code i} those of every {@code threads}-th key. Done when all are acknowledged. */
    CompletableFuture<Void> produce(int threads) {
        Producer<String, String> producer = client.producer(Serde.text(), Serde.text());
        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int first = i;
            running.add(CompletableFuture.runAsync(() -> send(producer, first, threads), THREADS));
        }
        return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
                .whenCompleteAsync((done, failure) -> producer.close(), THREADS);
    }

    private void send(Producer<String, String> producer, int first, int step) {
        for (int number = first; ledger.admit(number); number += step) {
            int one = number;
            CompletableFuture<Void> told = producer.send(topic, ledger.key(one), Integer.toString(one))
                    .handle((stored, failure) -> {
                        if (failure == null) {
                            ledger.acknowledged(one, stored.offset());
                        } else {
                            ledger.complain(one + " failed: " + failure);
                        }
                        return null;
                    });
            if (sent.incrementAndGet() % STEP == 0 && !told.isCompletedExceptionally()) {
                pause.run();
            }
        }
    }

    /** Begins to read with one more member of the group. */
    void consume(String group) {
        consumers.add(CompletableFuture.runAsync(
                () -> {
                    try (Consumer<String, String> consumer =
                            client.consumer(new ConsumerConfig(group), Serde.text(), Serde.text())) {
                        consumer.subscribe(topic);
                        while (!isDone) {
                            consumer.poll(Duration.ofMillis(200)).forEach(ledger::read);
                        }
                    } catch (RuntimeException e) {
                        ledger.complain("a consumer failed: " + e);
                        throw e;
                    }
                },
                THREADS));
    }

    /** Ends the consumers. */
    @Override
    public void close() {
        isDone = true;
        consumers.forEach(CompletableFuture::join);
    }
}
