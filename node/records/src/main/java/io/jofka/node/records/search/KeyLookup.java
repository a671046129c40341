package io.jofka.node.records.search;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.Partitioner;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionCounts;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.RecordLookup;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest committed record of a key. A key moves when partitions are added or its producer changes, so it compares all
 * partitions. The {@link KeyPlacement} decides between them or, if it cannot, the timestamp. Where only that can, a partition is
 * scanned only back to the time of the best match so far.
 *
 * <p>It takes two passes. The second covers what was appended during the first, because compaction may meanwhile have
 * removed the record that the first pass would have found. Serves one request; not thread-safe.
 */
final class KeyLookup {
    private static final int TIMEOUT_MS = 15_000;
    private static final int MAX_KEY = 4_096;
    private static final int NEIGHBOURS = 16;
    private final SearchContext node;
    private final TopicImage topic;
    private final WindowScanner scanner;
    private final StoredKey key;
    private final List<Integer> partitions;
    private final List<Integer> partitionCounts;
    private final boolean awaitsHidden;
    /** Tells whether a cursor belongs to this key and these partitions. */
    private final long fingerprint;

    /** Reported only after the scan, since a record from before the topic was typed may have the key. */
    private final Optional<String> mismatch;

    private final long deadlineNanos;
    private int pass;
    /** Empty before the first pass. The bounds are where the partitions ended at its start. */
    private List<Position> positions = List.of();

    KeyLookup(SearchContext node, SearchBudget budget, TopicImage topic, Parameters params) {
        this.node = node;
        this.topic = topic;
        this.key = key(node.data(), topic, params);
        this.scanner = new WindowScanner(node, budget, key, Isolation.READ_COMMITTED, TimeRange.ALL);
        this.mismatch = params.has("key") ? key.mismatch(node.data(), topic.name()) : Optional.empty();
        this.partitions = partitions(topic.partitions().size(), params);
        this.partitionCounts = PartitionCounts.of(node.images().current(), topic);
        this.awaitsHidden = !params.has("isolation");
        String _ = params.choice("isolation", "readCommitted", "readCommitted");
        this.fingerprint =
                KeyPlacement.crc((Arrays.deepToString(key.encodings) + partitions).getBytes(StandardCharsets.UTF_8));
        this.deadlineNanos = node.data().clock().nanos()
                + TimeUnit.MILLISECONDS.toNanos(params.integer("timeoutMs", 1, Search.MAX_TIMEOUT_MS, TIMEOUT_MS));
        params.text("cursor").ifPresent(this::resume);
    }

    private static StoredKey key(DataContext context, TopicImage topic, Parameters params) {
        if (params.has("key") == params.has("keyBase64")) {
            throw ProblemException.parameter("key", "Exactly one of key and keyBase64 is required.");
        } else if (params.has("key")) {
            return StoredKey.of(
                    context, topic.name(), params.text("key", MAX_KEY).orElseThrow());
        }
        // In a query, a + that was not percent-encoded is decoded as a space.
        String base64 = params.text("keyBase64", 2 * MAX_KEY).orElseThrow().replace(' ', '+');
        try {
            return StoredKey.ofBytes(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException invalid) {
            throw ProblemException.parameter("keyBase64", "'keyBase64' is not valid base64.");
        }
    }

    private static List<Integer> partitions(int count, Parameters params) {
        return params.text("partition").orElse("all").equals("all")
                ? IntStream.range(0, count).boxed().toList()
                : List.of(params.integer("partition", 0, count - 1, 0));
    }

    private void resume(String text) {
        SearchCursor cursor = SearchCursor.decode(text, SearchCursor.LATEST, topic)
                .filter(found -> found.numbers().getFirst() == fingerprint)
                .orElseThrow(
                        () -> ProblemException.parameter(
                                "cursor",
                                "The value is not a cursor for this key, or the topic's partitions or key schemas have changed."));
        pass = Math.clamp(cursor.numbers().getLast(), 0, 1);
        positions = cursor.positions();
    }

    /** Returns the scan whose match is the record, or throws a problem. */
    BackwardScan find() {
        try {
            if (positions.isEmpty()) {
                positions = start();
            }
            for (; pass < 2; pass++) {
                BackwardScan found = scanPass();
                if (found != null) {
                    return requireValue(found);
                } else if (isFirstPass()) {
                    moveToEnds(positions);
                }
            }
        } catch (ProblemException stopped) {
            if (!stopped.problem().fault().retriable()) {
                throw stopped;
            }
            String cursor =
                    new SearchCursor(List.of(fingerprint, (long) pass), positions).encode(SearchCursor.LATEST, topic);
            throw new ProblemException(Problem.of(
                            Fault.SEARCH_INCOMPLETE,
                            stopped.problem().detail() + " Repeat the request with the cursor.")
                    .extra(Map.of("cursor", cursor)));
        }
        if (mismatch.isPresent()) {
            throw ProblemException.parameter("key", mismatch.get());
        }
        throw new ProblemException(
                Fault.UNKNOWN_KEY, "No committed record with this key was found in topic '" + topic.name() + "'.");
    }

    /** Returns the ends of the partitions, once no open transaction hides a record of the key. */
    private List<Position> start() {
        List<Position> all = partitions.stream()
                .map(partition -> new Position(topic.name(), new TopicPartition(topic.id(), partition), 0))
                .toList();
        moveToEnds(all);
        List<Position> blocked = all.stream()
                .filter(position -> position.next() < position.offsets().highWatermark())
                .toList();
        if (awaitsHidden && !blocked.isEmpty()) {
            new HiddenMatches(node, scanner.budget, () -> key, TimeRange.ALL).await(blocked);
            scanner.budget.admit();
            moveToEnds(blocked);
        }
        all.forEach(position -> position.bound(position.next()));
        return all;
    }

    private boolean isFirstPass() {
        return pass == 0;
    }

    private void moveToEnds(List<Position> group) {
        scanner.budget.checkCancelled();
        node.refreshOffsets(group);
        group.forEach(position -> position.moveTo(position.offsets().lastStableOffset()));
    }

    /** A position stays after its match, so that a resumed lookup finds it again at once. */
    private @Nullable BackwardScan scanPass() {
        List<BackwardScan> scans = new ArrayList<>();
        for (Position saved : positions) {
            Position position = new Position(saved.topic(), saved.partition(), saved.next());
            position.bound(isFirstPass() ? 0 : saved.bound());
            scans.add(new BackwardScan(scanner, position, Long.MAX_VALUE));
        }
        try {
            return newest(scans);
        } finally {
            for (int i = 0; i < scans.size(); i++) {
                positions.get(i).moveTo(scans.get(i).position.next());
            }
        }
    }

    private @Nullable BackwardScan newest(List<BackwardScan> scans) {
        PriorityQueue<BackwardScan> open = new PriorityQueue<>(BackwardScan.NEWEST_FIRST);
        scans.stream().filter(BackwardScan::isOpen).forEach(open::add);
        Set<BackwardScan> narrowed = new HashSet<>();
        BackwardScan best = null;
        while (!open.isEmpty()) {
            if (scanner.advancedOffsets() >= SearchPage.MIN_OFFSETS && scanner.budget.isPast(deadlineNanos)) {
                throw new ProblemException(Fault.SEARCH_INCOMPLETE, "The search has timed out.");
            }
            BackwardScan scan = open.remove();
            if (best != null && narrowed.add(scan) && !mayHaveGotKeyByGrowth(scan)) {
                skipOlder(scan.position, best.match().record().timestampMs());
            }
            if (scan.isOpen()) {
                scan.scan(1, _ -> {});
                requireReadable(scan);
            }
            if (scan.hasMatch()) {
                best = best == null ? scan : keepNewer(best, scan);
            } else if (scan.isOpen()) {
                open.add(scan);
            }
        }
        return best;
    }

    private void skipOlder(Position position, long timestampMs) {
        if (timestampMs > 0) {
            scanner.budget.checkCancelled();
            position.bound(Math.max(
                    position.bound(),
                    new OffsetSpec.AtTime(timestampMs)
                            .resolve(node.log().offsets(), position.partition(), Isolation.READ_COMMITTED)));
        }
    }

    private KeyPlacement placement(BackwardScan found) {
        ByteBuffer stored = Objects.requireNonNull(found.match().record().key());
        return KeyPlacement.of(stored, found.position.partition().partition(), partitionCounts);
    }

    /** The keys around a match show which partitioner its producers have. */
    private long evidenceOfLibrdkafka(BackwardScan found) {
        scanner.budget.checkCancelled();
        node.refreshOffsets(List.of(found.position));
        PartitionOffsets offsets = found.position.offsets();
        int partition = found.position.partition().partition();
        long offset = found.match().record().offset();
        IntStream.Builder evidence = IntStream.builder();
        boolean _ = new RecordLookup(node.data(), node.log().fetch())
                .read(
                        topic,
                        partition,
                        Math.max(offsets.logStartOffset(), offset - NEIGHBOURS),
                        Math.min(offsets.lastStableOffset() - 1, offset + NEIGHBOURS),
                        record -> Optional.ofNullable(record.key())
                                .map(other -> KeyPlacement.of(other, partition, partitionCounts))
                                .ifPresent(other -> evidence.add(other.evidenceOfLibrdkafka())));
        return evidence.build().sum();
    }

    /** A record of such a partition can be the newest whatever its timestamp. */
    private boolean mayHaveGotKeyByGrowth(BackwardScan scan) {
        int partition = scan.position.partition().partition();
        return Arrays.stream(key.encodings)
                .anyMatch(bytes -> KeyPlacement.of(ByteBuffer.wrap(bytes), partition, partitionCounts)
                        .needsMoreThan(partitionCounts.getFirst()));
    }

    private BackwardScan keepNewer(BackwardScan one, BackwardScan other) {
        int order = partitionCounts.size() == 1
                ? 0
                : placement(one)
                        .order(placement(other), () -> evidenceOfLibrdkafka(one) + evidenceOfLibrdkafka(other) > 0);
        boolean keepsOne = order == 0 ? isLaterByTime(one, other) : order > 0;
        (keepsOne ? other : one).discard();
        return keepsOne ? one : other;
    }

    private boolean isLaterByTime(BackwardScan one, BackwardScan other) {
        return Comparator.<BackwardScan>comparingLong(
                                scan -> scan.match().record().timestampMs())
                        .thenComparingInt(
                                scan -> -rank(scan.position.partition().partition()))
                        .compare(one, other)
                > 0;
    }

    /**
     * Decides between equal timestamps. First come the partitions that the key would get now, by the newest key schema first, and
     * then those that it got with fewer partitions.
     */
    private int rank(int partition) {
        int rank = 0;
        for (int count = topic.partitions().size(); count > partition; count--) {
            for (byte[] bytes : key.encodings) {
                if (Partitioner.forKey(bytes, count) == partition) {
                    return rank;
                } else if (KeyPlacement.crc(bytes) % count == partition) {
                    return rank + 1;
                }
                rank += 2;
            }
        }
        return Integer.MAX_VALUE;
    }

    /** Records that cannot be read may have the key. */
    private static void requireReadable(BackwardScan scan) {
        Rejected rejected = scan.position.rejected();
        int partition = scan.position.partition().partition();
        if (rejected != null) {
            throw new ProblemException(
                    rejected.fault(), "Partition " + partition + " cannot be read. " + rejected.detail());
        } else if (scan.hasMatch() && !scan.match().unreadable().isEmpty()) {
            throw new ProblemException(
                    Fault.RECORDS_LOST,
                    "Partition " + partition + " cannot be read at offset "
                            + scan.match().record().offset() + ". "
                            + scan.match().unreadable());
        }
    }

    private static BackwardScan requireValue(BackwardScan scan) {
        LogRecord record = scan.match().record();
        if (record.value() == null) {
            throw new ProblemException(
                    Fault.KEY_DELETED,
                    "The key was deleted at offset " + record.offset() + " of partition "
                            + scan.position.partition().partition() + ".");
        }
        return scan;
    }
}
