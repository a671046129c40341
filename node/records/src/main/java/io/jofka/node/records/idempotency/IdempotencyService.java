package io.jofka.node.records.idempotency;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.RecordReplay;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.idempotency.IdempotencyMachine.Decision;
import io.jofka.node.records.idempotency.KeyEntry.PartitionResult;
import io.jofka.node.records.idempotency.KeyShard.Unavailable;
import io.jofka.node.records.idempotency.KeyedRequest.Ticket;
import io.jofka.node.records.idempotency.ProducerPool.Lease;
import io.jofka.node.rest.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a produce request with a key take effect once within the expiry time: on any node, and across crashes and
 * restarts. Everything that must outlive the process is in the topic {@link IdempotencyConfig#TOPIC}, sharded by the
 * hash of the key. Nodes do not coordinate: each appends a start and reads it back, and the first start of a key in the
 * log counts for all. So a repeat through another node, even at the same time, produces the same batches, which the log
 * recognizes. Thread-safe; every method blocks, call on virtual threads.
 */
public final class IdempotencyService {
    /** A look-up reads the whole batch of its key. */
    private static final int RESTORED_BATCH_BYTES = 32 << 10;

    private final MetadataImages images;
    private final KeyTopic topic;
    private final RecordReplay log;
    private final ProducerPool producers;
    private final Clock clock;
    private final MemoryBudget.Account memory;
    private final IdempotencyConfig config;
    private final Map<TopicPartition, KeyShard> shards = new ConcurrentHashMap<>();

    public IdempotencyService(
            MetadataImages images,
            TopicAdmin admin,
            ProduceService produce,
            FetchService fetch,
            ProducerIds producerIds,
            NodeContext node,
            IdempotencyConfig config) {
        this.images = images;
        this.topic = new KeyTopic(images, admin, produce, node.clock(), config);
        this.log = new RecordReplay(fetch);
        this.producers = new ProducerPool(producerIds, config.timeoutMs());
        this.clock = node.clock();
        this.memory = node.memory().account(MemoryBudget.Part.IDEMPOTENCY_KEYS);
        this.config = config;
    }

    /**
     * @param digest SHA-256 of everything that makes up the request
     * @param partitions current partition count of the topic
     * @param timeMs timestamp for records that have none
     * @param schemas see {@link KeyEntry}
     */
    public KeyedRequest begin(IdempotencyKey key, byte[] digest, int partitions, long timeMs, String schemas) {
        return begin(key, digest, partitions, timeMs, schemas, Lease::epoch);
    }

    /** @param prepare called before the start of a new request is recorded; returns the epoch to store with it */
    public KeyedRequest begin(
            IdempotencyKey key,
            byte[] digest,
            int partitions,
            long timeMs,
            String schemas,
            Function<Lease, Short> prepare) {
        try {
            TopicImage found =
                    topic.topic().orElseThrow(() -> new Unavailable("their topic could not be created in time"));
            TopicPartition shard = shardOf(key, found);
            KeyShard keys = keyShard(shard, found);
            Decision decision = keys.decide(
                    key,
                    digest,
                    clock.wallMs(),
                    found.partitions().get(shard.partition()).leaderEpoch());
            boolean mustRelease = decision instanceof Decision.Start || decision instanceof Decision.Resume;
            try {
                KeyedRequest begun;
                if (decision instanceof Decision.Start) {
                    Lease lease = producers.acquire();
                    KeyEntry entry = KeyEntry.started(
                                    key, digest, lease.producerId(), prepare.apply(lease), partitions, timeMs)
                            .encodedWith(schemas);
                    Ticket ticket = new Ticket(key, shard, entry, Optional.of(lease));
                    Decision confirmed = recordStart(ticket);
                    begun = confirmed instanceof Decision.Start
                            ? new KeyedRequest.Fresh(ticket)
                            : toKeyedRequest(confirmed, key, shard);
                } else {
                    begun = toKeyedRequest(decision, key, shard);
                }
                mustRelease &= !(begun instanceof KeyedRequest.Fresh || begun instanceof KeyedRequest.Resumed);
                return begun;
            } finally {
                if (mustRelease) {
                    keys.release(key);
                }
            }
        } catch (Unavailable e) {
            return new KeyedRequest.Rejected(e.fault, String.valueOf(e.getMessage()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return shuttingDown();
        }
    }

    private static TopicPartition shardOf(IdempotencyKey key, TopicImage found) {
        int hash = Murmur2.hash(key.text().getBytes(StandardCharsets.UTF_8)) & Integer.MAX_VALUE;
        return new TopicPartition(found.id(), hash % found.partitions().size());
    }

    private KeyShard keyShard(TopicPartition shard, TopicImage found) {
        shards.forEach((known, keys) -> {
            if (!known.topicId().equals(found.id()) && shards.remove(known, keys)) {
                keys.releaseMemory();
            }
        });
        return shards.computeIfAbsent(
                shard,
                _ -> new KeyShard(
                        shard,
                        log,
                        config,
                        Math.ceilDiv(config.maxKeys(), found.partitions().size()),
                        memory));
    }

    /**
     * The first request with this key, without starting one. Throws a problem if the keys cannot be read.
     *
     * @param digest with which another principal's request counts too; empty if it is not known
     */
    public Optional<KeyEntry> find(IdempotencyKey key, byte[] digest) {
        TopicImage found = images.current().topic(IdempotencyConfig.TOPIC).orElse(null);
        try {
            return found == null
                    ? Optional.empty()
                    : keyShard(shardOf(key, found), found)
                            .lookUp(key, digest)
                            .filter(entry -> clock.wallMs() - entry.timeMs() <= config.expiryMs());
        } catch (Unavailable e) {
            throw new ProblemException(e.fault, String.valueOf(e.getMessage()));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Fault.SHUTTING_DOWN, "The node is shutting down.");
        }
    }

    /**
     * The key under which a request to these topics is stored. Each restore copies the saved keys under its number, and its topics use only those
     * from then on, so no key confirms a record that the backup lacks. Throws a problem while a topic is being restored, or if only some have the records.
     */
    public IdempotencyKey restoreScopedKey(IdempotencyKey key, byte[] digest, List<TopicImage> topics) {
        ClusterImage image = images.current();
        for (TopicImage one : topics) {
            if (image.table(TierTables.RESTORING).rows().containsKey(one.id().toString())) {
                throw new ProblemException(
                        Fault.NOT_ENOUGH_REPLICAS,
                        "Topic " + one.name() + " is being restored. If that was interrupted, repeat the restore.");
            }
        }
        List<IdempotencyKey> keys = keysForTopics(key, topics);
        IdempotencyKey main = keys.getLast();
        if (keys.size() == 1) {
            return main;
        }
        // the main one is read last, since it is written first
        Map<IdempotencyKey, KeyEntry> found = new HashMap<>();
        keys.forEach(one -> find(one, digest).ifPresent(entry -> found.put(one, entry)));
        if (found.isEmpty() || (found.containsKey(main) && !found.get(main).isRestored())) {
            return main;
        }
        List<String> lacking = topics.stream()
                .filter(one -> {
                    KeyEntry entry = found.get(key.withRestoreSuffix(restores(one)));
                    return entry == null || (entry.isRestored() && !entry.done());
                })
                .map(TopicImage::name)
                .toList();
        if (!lacking.isEmpty()) {
            throw new ProblemException(
                    Fault.DUPLICATE_SEQUENCE,
                    "The first request with this idempotency key was not complete at the backup of "
                            + String.join(", ", lacking)
                            + ". Check which of its records are stored, and send the others with a new key.");
        }
        return main;
    }

    private List<Long> restores(TopicImage target) {
        return Stream.of(TierTables.lineage(images.current(), target.id()).split(" ", -1))
                .skip(1)
                .map(Long::valueOf)
                .toList();
    }

    /** The key with the restore suffix of each topic. The last, of the latest restore, is the main one. */
    private List<IdempotencyKey> keysForTopics(IdempotencyKey key, List<TopicImage> topics) {
        if (topics.isEmpty()
                || images.current().table(TierTables.RESTORE).rows().isEmpty()) {
            return List.of(key);
        }
        return topics.stream()
                .map(this::restores)
                .distinct()
                .sorted(Comparator.comparing(
                        (List<Long> restores) -> restores.reversed().toArray(Long[]::new), Arrays::compare))
                .map(key::withRestoreSuffix)
                .toList();
    }

    /**
     * Records the start or end of a request also for its topics that do not use the main key, so that each keeps knowing it if another is restored.
     * Throws a problem if that fails.
     */
    public void copyToTopics(IdempotencyKey key, List<TopicImage> topics, KeyEntry entry) {
        List<IdempotencyKey> keys = keysForTopics(key, topics);
        try {
            for (IdempotencyKey copy : keys.subList(0, keys.size() - 1)) {
                TopicPartition shard = shardOf(copy, topic.topic().orElseThrow(IdempotencyService::notStored));
                var _ = topic.append(shard, copy.text(), entry, clock.wallMs())
                        .orElseThrow(IdempotencyService::notStored);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw notStored();
        }
    }

    /** The id that the topic had before any restore. It is part of the digest of a request. */
    public String originalTopicId(TopicImage target) {
        return TierTables.firstId(images.current(), target.id());
    }

    /**
     * Adds records of the keys of a backup. Can be repeated; throws a problem if it fails.
     *
     * @param settledOffset the backup may lack records of the requests that ended at or after it, so those stay unfinished
     * @param restore see {@link #restoreScopedKey}
     */
    public void restore(List<LogRecord> saved, long settledOffset, long restore) {
        try {
            TopicImage found = topic.topic().orElseThrow(IdempotencyService::notStored);
            Map<TopicPartition, List<KeyShard.Stored>> byShard = saved.stream()
                    .flatMap(record -> KeyShard.Stored.of(record).stream())
                    .filter(one -> one.offset() < settledOffset || !one.entry().done())
                    .filter(one -> clock.wallMs() - one.entry().timeMs() <= config.expiryMs())
                    .map(one -> new KeyShard.Stored(
                            one.offset(), one.key().withRestoreSuffix(List.of(restore)), one.entry()))
                    // the end of a request replaces its start, which would count towards the limit of keys
                    .collect(Collectors.toMap(
                            one -> List.<Object>of(
                                    one.key(),
                                    one.entry().producerId(),
                                    one.entry().epoch()),
                            one -> one,
                            (first, later) -> first.entry().done() ? first : later,
                            LinkedHashMap::new))
                    .values()
                    .stream()
                    .collect(Collectors.groupingBy(one -> shardOf(one.key(), found)));
            for (var shard : byShard.entrySet()) {
                for (Iterator<KeyShard.Stored> rest = shard.getValue().iterator(); rest.hasNext(); ) {
                    if (topic.append(shard.getKey(), nextRestoredBatch(rest), clock.wallMs())
                            .isEmpty()) {
                        throw notStored();
                    }
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw notStored();
        }
    }

    private static List<Map.Entry<String, KeyEntry>> nextRestoredBatch(Iterator<KeyShard.Stored> rest) {
        List<Map.Entry<String, KeyEntry>> batch = new ArrayList<>();
        for (int bytes = 0; bytes < RESTORED_BATCH_BYTES && rest.hasNext(); ) {
            KeyShard.Stored one = rest.next();
            batch.add(Map.entry(one.key().text(), one.entry().restored()));
            bytes += one.key().text().length() + one.entry().encode().remaining();
        }
        return batch;
    }

    private static ProblemException notStored() {
        return new ProblemException(Fault.COORDINATOR_NOT_AVAILABLE, "The idempotency keys could not be stored.");
    }

    private static KeyedRequest shuttingDown() {
        return new KeyedRequest.Rejected(Fault.SHUTTING_DOWN, "The node is shutting down.");
    }

    /** Appends the start and reads it back, together with everything that other nodes have recorded before. */
    private Decision recordStart(Ticket ticket) throws Unavailable, InterruptedException {
        OptionalLong offset = topic.append(ticket.shard(), ticket.key().text(), ticket.entry(), clock.wallMs());
        KeyShard keys = shards.get(ticket.shard());
        if (offset.isEmpty() || keys == null) {
            throw new Unavailable(Fault.COORDINATOR_NOT_AVAILABLE, "The start of the request could not be recorded.");
        }
        return keys.confirm(ticket.key(), ticket.entry(), offset.getAsLong());
    }

    private KeyedRequest toKeyedRequest(Decision decision, IdempotencyKey key, TopicPartition shard) {
        return switch (decision) {
            case Decision.Start() -> throw new IllegalStateException("the start must be recorded first");
            case Decision.Resume(KeyEntry entry)
            when entry.isRestored() ->
                new KeyedRequest.Rejected(
                        Fault.DUPLICATE_SEQUENCE,
                        "The first request with this idempotency key was not complete at the backup from which this cluster was restored. Some of its records may be stored.");
            case Decision.Resume(KeyEntry entry)
            when clock.wallMs() - entry.timeMs() > config.resumeMs() ->
                new KeyedRequest.Rejected(
                        Fault.DUPLICATE_SEQUENCE,
                        "The first request with this idempotency key did not complete, and is too old to be completed. Some of its records may be stored.");
            case Decision.Resume(KeyEntry entry) ->
                new KeyedRequest.Resumed(new Ticket(key, shard, entry, Optional.empty()));
            case Decision.Replay(KeyEntry entry) -> new KeyedRequest.Replay(entry);
            case Decision.Running() ->
                new KeyedRequest.Rejected(
                        Fault.REQUEST_RUNNING, "A request with this idempotency key is still running.");
            case Decision.Reused() ->
                new KeyedRequest.Rejected(Fault.KEY_REUSED, "This idempotency key was used for another request.");
            case Decision.Full() ->
                new KeyedRequest.Rejected(
                        Fault.TOO_MANY_REQUESTS,
                        "This partition of the idempotency keys has its share of at most " + config.maxKeys()
                                + " keys, or the node has no memory for more. Raise jofka.idempotency.max-keys and the heap, or lower jofka.idempotency.retention.");
        };
    }

    /**
     * For a resumed request: its replay if another node has finished it meanwhile, so that its producer may already serve
     * another request; a refusal if that is not known; empty if it is still unfinished.
     */
    public Optional<KeyedRequest> checkFinishedElsewhere(Ticket ticket) {
        try {
            return ticket.lease().isEmpty() && recordStart(ticket) instanceof Decision.Replay(KeyEntry done)
                    ? Optional.of(new KeyedRequest.Replay(done))
                    : Optional.empty();
        } catch (Unavailable e) {
            return Optional.of(new KeyedRequest.Rejected(e.fault, String.valueOf(e.getMessage())));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.of(shuttingDown());
        }
    }

    /** Called when all records of the request are appended; repeats are answered with these results. */
    public void finish(Ticket ticket, List<PartitionResult> results) {
        try {
            // if the end cannot be recorded the request is still done: a repeat finds its records in the log
            if (topic.append(ticket.shard(), ticket.key().text(), ticket.entry().finished(results), clock.wallMs())
                    .isPresent()) {
                ticket.lease().ifPresent(producers::release);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            release(ticket);
        }
    }

    /** Called when the request did not succeed; a repeat carries it out again. */
    public void release(Ticket ticket) {
        KeyShard keys = shards.get(ticket.shard());
        if (keys != null) {
            keys.release(ticket.key());
        }
    }
}
