package io.jofka.node.records.idempotency;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.InternalTopic;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The topic that stores the keys: created on first use, with durable appends. Thread-safe; blocks. */
final class KeyTopic {
    private static final String RETENTION = "retention.ms";
    private static final int ATTEMPT_TIMEOUT_MS = 2_500;
    private static final long GRACE_MS = 1_000;
    private static final int RETRY_BACKOFF_MS = 20;

    private final MetadataImages images;
    private final InternalTopic topic;
    private final TopicAdmin admin;
    private final AtomicBoolean extending = new AtomicBoolean();
    private final ProduceService log;
    private final Clock clock;
    private final IdempotencyConfig config;

    KeyTopic(MetadataImages images, TopicAdmin admin, ProduceService log, Clock clock, IdempotencyConfig config) {
        this.clock = clock;
        this.images = images;
        // retention deletes keys an hour after they expire; there is no compaction, since the first start of a key
        // counts
        this.topic = new InternalTopic(
                IdempotencyConfig.TOPIC,
                config.shards(),
                Map.of(
                        "durability",
                        "forced",
                        "cleanup.policy",
                        "delete",
                        RETENTION,
                        Long.toString(retentionMs(config)),
                        "segment.ms",
                        "3600000",
                        "compression.type",
                        "producer"),
                images,
                admin,
                clock,
                1);
        this.admin = admin;
        this.log = log;
        this.config = config;
    }

    /** Returns the topic, and creates it if necessary; empty if that failed. */
    Optional<TopicImage> topic() throws InterruptedException {
        Optional<TopicImage> found = topic.getOrCreate(config.timeoutMs());
        found.map(image -> image.configs().get(RETENTION))
                .map(Long::parseLong)
                .filter(ms -> ms >= 0 && ms < retentionMs(config))
                .ifPresent(_ -> extendRetention());
        return found;
    }

    private static long retentionMs(IdempotencyConfig config) {
        return config.expiryMs() + 3_600_000;
    }

    /** Raises retention.ms to match a longer expiry time. If this fails, the next request tries again. */
    private void extendRetention() {
        if (extending.compareAndSet(false, true)) {
            ConfigOp longer = new ConfigOp(ConfigOp.Kind.SET, RETENTION, Long.toString(retentionMs(config)));
            ConfigChange change = new ConfigChange(
                    TopicAdmin.Resource.TOPIC, IdempotencyConfig.TOPIC, List.of(longer), Optional.empty());
            var _ = admin.alterConfigs(List.of(change), false, config.timeoutMs())
                    .whenComplete((_, _) -> extending.set(false));
        }
    }

    /**
     * Returns the offset of the entry once it is durable; empty if that is not certain. An attempt without an outcome
     * is soon repeated, since the leader may be isolated: the first entry in the log counts, so further ones do no
     * harm.
     */
    OptionalLong append(TopicPartition shard, String key, KeyEntry entry, long nowMs) throws InterruptedException {
        return append(shard, List.of(Map.entry(key, entry)), nowMs);
    }

    OptionalLong append(TopicPartition shard, List<Map.Entry<String, KeyEntry>> entries, long nowMs)
            throws InterruptedException {
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        entries.forEach(one -> batch.append(
                nowMs,
                ByteBuffer.wrap(one.getKey().getBytes(StandardCharsets.UTF_8)),
                one.getValue().encode(),
                List.of()));
        ByteBuffer bytes = batch.build(0, -1);
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(config.timeoutMs());
        while (true) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos());
            if (leftMs <= 0) {
                return OptionalLong.empty();
            }
            switch (append(shard, bytes, (int) Math.min(ATTEMPT_TIMEOUT_MS, leftMs))) {
                case ProduceOutcome.Appended appended -> {
                    return OptionalLong.of(appended.baseOffset());
                }
                case ProduceOutcome.Rejected _ -> {
                    return OptionalLong.empty();
                }
                case ProduceOutcome.Unknown _ -> images.await(images.current().index() + 1, RETRY_BACKOFF_MS);
            }
        }
    }

    private ProduceOutcome append(TopicPartition shard, ByteBuffer entry, int timeoutMs) throws InterruptedException {
        ByteBuffer copy =
                ByteBuffer.allocate(entry.remaining()).put(entry.duplicate()).flip();
        try {
            return Timeouts.get(
                    log.produce(shard, copy, new ProduceOptions(Acks.ALL, timeoutMs, true)),
                    (long) timeoutMs + GRACE_MS);
        } catch (TimeoutException late) {
            return new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The write was not acknowledged in time.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a produce request ended without an outcome", bug.getCause());
        }
    }
}
