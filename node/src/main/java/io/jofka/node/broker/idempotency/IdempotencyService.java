package io.jofka.node.broker.idempotency;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.OffsetService.Result;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.RecordReplay;
import io.jofka.node.broker.idempotency.IdempotencyMachine.Decision;
import io.jofka.node.broker.idempotency.KeyEntry.PartitionResult;
import io.jofka.node.broker.idempotency.KeyedRequest.Ticket;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes a produce request with a key take effect once within the expiry time: on any node, and across crashes and
 * restarts. Everything that must outlive the process is in the topic {@link IdempotencyConfig#TOPIC}, sharded by the
 * hash of the key. Nodes do not coordinate: each appends a start and reads it back, and the first start of a key in the
 * log counts for all. So a repeat through another node, even at the same time, produces the same batches, which the log
 * recognizes. Thread-safe; every method blocks, call on virtual threads.
 */
public final class IdempotencyService implements AutoCloseable {
    private final MetadataImages images;
    private final KeyTopic topic;
    private final RecordReplay log;
    private final ProducerIds producerIds;
    private final Clock clock;
    private final IdempotencyConfig config;
    private final Map<TopicPartition, KeyShard> shards = new ConcurrentHashMap<>();

    public IdempotencyService(
            MetadataImages images,
            TopicAdmin admin,
            ProduceService produce,
            FetchService fetch,
            ProducerIds producerIds,
            Clock clock,
            IdempotencyConfig config) {
        this.images = images;
        this.topic = new KeyTopic(images, admin, produce, clock, config);
        this.log = new RecordReplay(fetch);
        this.producerIds = producerIds;
        this.clock = clock;
        this.config = config;
    }

    /**
     * @param digest SHA-256 of everything that makes up the request
     * @param partitions current partition count of the topic
     * @param timeMs timestamp for records that have none
     */
    public KeyedRequest begin(String key, byte[] digest, int partitions, long timeMs) {
        try {
            Optional<TopicImage> found = topic.topic();
            if (found.isEmpty()) {
                return unavailable("The topic of idempotency keys could not be created in time.");
            }
            TopicPartition shard = shardOf(found.get(), key);
            int epoch = found.get().partitions().get(shard.partition()).leaderEpoch();
            KeyShard keys = shards.computeIfAbsent(shard, this::open);
            KeyShard.Answer answer = Timeouts.get(keys.decide(key, digest, clock.wallMs(), epoch), config.timeoutMs());
            return switch (answer) {
                case KeyShard.Answer.Decided(Decision.Start()) ->
                    start(key, shard, KeyEntry.started(digest, -1, partitions, timeMs));
                case KeyShard.Answer.Decided(Decision decision) -> act(decision, key, shard);
                case KeyShard.Answer.Unavailable(String detail) ->
                    unavailable("The idempotency keys cannot be read: " + detail + ".");
                case KeyShard.Answer.Busy() ->
                    new KeyedRequest.Refused(Fault.OVERLOADED, "Too many requests with idempotency keys are waiting.");
            };
        } catch (TimeoutException late) {
            return unavailable("The idempotency keys could not be read in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new KeyedRequest.Refused(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a shard failed without an answer", bug.getCause());
        }
    }

    private static KeyedRequest unavailable(String detail) {
        return new KeyedRequest.Refused(Fault.COORDINATOR_NOT_AVAILABLE, detail);
    }

    private KeyShard open(TopicPartition shard) {
        return new KeyShard(
                shard.partition(),
                config,
                (from, machine) -> log.read(shard, from, 0, stored -> replay(stored, machine)));
    }

    private static void replay(LogRecord stored, IdempotencyMachine into) {
        ByteBuffer key = stored.key();
        ByteBuffer value = stored.value();
        if (key != null && value != null) {
            String text = StandardCharsets.UTF_8.decode(key.duplicate()).toString();
            KeyEntry.decode(value).ifPresent(entry -> into.replay(text, entry));
        }
    }

    private static TopicPartition shardOf(TopicImage topic, String key) {
        int hash = Murmur2.hash(key.getBytes(StandardCharsets.UTF_8)) & 0x7fff_ffff;
        return new TopicPartition(topic.id(), hash % topic.partitions().size());
    }

    private KeyedRequest act(Decision decision, String key, TopicPartition shard) {
        return switch (decision) {
            case Decision.Start() -> throw new IllegalStateException("the start must be recorded first");
            case Decision.Resume(KeyEntry entry) -> new KeyedRequest.Resumed(new Ticket(key, shard.partition(), entry));
            case Decision.Replay(KeyEntry entry) -> new KeyedRequest.Replay(entry);
            case Decision.Running() ->
                new KeyedRequest.Refused(
                        Fault.REQUEST_RUNNING, "A request with this idempotency key is still running.");
            case Decision.Reused() ->
                new KeyedRequest.Refused(Fault.KEY_REUSED, "This idempotency key was used for another request.");
            case Decision.Full() ->
                new KeyedRequest.Refused(
                        Fault.TOO_MANY_REQUESTS,
                        "This shard has reached its limit of " + config.maxKeysPerShard()
                                + " idempotency keys; keys expire after "
                                + TimeUnit.MILLISECONDS.toHours(config.expiryMs()) + " hours.");
        };
    }

    private KeyedRequest start(String key, TopicPartition shard, KeyEntry wanted)
            throws InterruptedException, ExecutionException, TimeoutException {
        boolean started = false;
        try {
            Result<Long> next = nextProducerId();
            if (next instanceof Result.Refused<Long>(Fault fault, String detail)) {
                return new KeyedRequest.Refused(fault, detail);
            }
            long id = ((Result.Ok<Long>) next).value();
            KeyEntry entry = KeyEntry.started(wanted.digest(), id, wanted.partitions(), wanted.timeMs());
            OptionalLong offset = topic.append(shard, key, entry, clock.wallMs());
            if (offset.isEmpty()) {
                return unavailable("The start of the request could not be recorded.");
            }
            KeyShard.Answer confirmed = Timeouts.get(
                    keysOf(shard).confirm(key, entry.digest(), id, offset.getAsLong()), config.timeoutMs());
            KeyedRequest begun = switch (confirmed) {
                case KeyShard.Answer.Decided(Decision.Start()) ->
                    new KeyedRequest.Fresh(new Ticket(key, shard.partition(), entry));
                case KeyShard.Answer.Decided(Decision other) -> act(other, key, shard);
                case KeyShard.Answer.Unavailable(String detail) ->
                    unavailable("The start of the request could not be read back: " + detail + ".");
                case KeyShard.Answer.Busy() ->
                    new KeyedRequest.Refused(Fault.OVERLOADED, "Too many requests with idempotency keys are waiting.");
            };
            started = begun instanceof KeyedRequest.Fresh || begun instanceof KeyedRequest.Resumed;
            return begun;
        } finally {
            if (!started) {
                keysOf(shard).release(key);
            }
        }
    }

    private Result<Long> nextProducerId() throws InterruptedException {
        CompletableFuture<Result<Long>> next = producerIds.next();
        try {
            return next.get(config.timeoutMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            return new Result.Refused<>(Fault.NOT_CONTROLLER, "The controller did not assign a producer id in time.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a producer id request ended without an outcome", bug.getCause());
        }
    }

    /** Called when all records of the request are appended; repeats are answered with these results. */
    public void finish(Ticket ticket, List<PartitionResult> results) {
        end(ticket, Optional.of(ticket.entry().finished(results)));
    }

    /** Called when the request did not succeed; a repeat carries it out again. */
    public void release(Ticket ticket) {
        end(ticket, Optional.empty());
    }

    private void end(Ticket ticket, Optional<KeyEntry> done) {
        Optional<TopicImage> now = images.current().topic(IdempotencyConfig.TOPIC);
        if (now.isEmpty()) {
            return;
        }
        TopicPartition shard = new TopicPartition(now.get().id(), ticket.shard());
        try {
            // if the end cannot be recorded the request is still done: a repeat finds its records in the log
            if (done.isPresent()
                    && topic.append(shard, ticket.key(), done.get(), clock.wallMs())
                            .isPresent()) {
                keysOf(shard).apply(ticket.key(), done.get(), true);
            } else {
                keysOf(shard).release(ticket.key());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private KeyShard keysOf(TopicPartition shard) {
        return shards.computeIfAbsent(shard, this::open);
    }

    @Override
    public void close() {
        shards.values().forEach(KeyShard::close);
    }
}
