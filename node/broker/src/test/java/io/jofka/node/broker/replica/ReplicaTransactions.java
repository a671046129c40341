package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Transactional producers, and a reader of committed records for each partition. The coordinator is ideal: it never
 * fails, but its messages are delayed and lost like all others. Each reader must get exactly the records of committed
 * transactions, in the order of the log; and each replica must hide the same records.
 */
public final class ReplicaTransactions {
    private static final long MS = ReplicaWorld.MS;
    /** Network address of the coordinator; producers and readers have the next ones. */
    private static final int ADDRESS = 70;

    private final ReplicaWorld world;
    private final Map<Long, ReplicaTransactionalProducer> producers = new TreeMap<>();
    private final List<Reader> readers = new ArrayList<>();

    public ReplicaTransactions(ReplicaWorld world) {
        this.world = world;
        world.admissions = this::admit;
        world.hasTransactions = true;
        world.removable = value -> producers.values().stream().anyMatch(producer -> producer.hasAborted(value));
        int count = 1 + world.random.nextInt(3);
        for (int i = 1; i <= count; i++) {
            ReplicaTransactionalProducer producer = new ReplicaTransactionalProducer(world, ADDRESS + i, 5_000 + i);
            producers.put(producer.id, producer);
            world.after(i * MS, producer::begin);
        }
        for (int p = 0; p < world.checks.partitions(); p++) {
            Reader reader = new Reader(p);
            readers.add(reader);
            world.after(p * MS, reader::read);
        }
    }

    public void end() {
        producers.values().forEach(ReplicaTransactionalProducer::end);
    }

    /** What is not finished yet, or an empty text. */
    public String unsettled() {
        for (ReplicaTransactionalProducer producer : producers.values()) {
            if (!producer.isIdle()) {
                return "a transaction is open: " + producer;
            }
        }
        for (Reader reader : readers) {
            ReplicaNode leader =
                    world.nodes.get(world.controller.partition(reader.partition).leader());
            if (leader == null || reader.position < leader.logEnd(reader.partition)) {
                return "a reader of committed records is at " + reader.position;
            }
        }
        return "";
    }

    /** Asks the coordinator on behalf of a broker, which gives up after a while. */
    private CompletableFuture<Response> admit(
            ReplicaBroker broker, TopicPartition partition, TransactionAdmission.Producer producer) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        int node = broker.node().id;
        world.send(node, ADDRESS, () -> {
            Response decided =
                    Objects.requireNonNull(producers.get(producer.producerId())).admit(partition.partition(), producer);
            world.send(ADDRESS, node, () -> broker.schedule(0, () -> response.complete(decided)));
        });
        broker.schedule(
                300 * MS,
                () -> response.complete(new Response.Rejected(Fault.COORDINATOR_NOT_AVAILABLE, "no answer in time")));
        return response;
    }

    /** Compares what readers got, and what each replica would show, with the decisions of the coordinator. */
    public void verify() {
        for (Reader reader : readers) {
            List<String> expected = new ArrayList<>();
            for (int id : world.controller.partition(reader.partition).replicas()) {
                ReplicaNode node = world.nodes.get(id);
                Log log = node == null || world.controller.isGone(id) ? null : node.log(reader.partition);
                if (log != null) {
                    List<String> shown = shown(log);
                    checkDecisions(reader.partition, shown);
                    if (!expected.isEmpty() && !expected.equals(shown)) {
                        throw new AssertionError("G1a node " + id + " shows " + shown + ", others " + expected);
                    }
                    expected = shown;
                }
            }
            if (!reader.seen.equals(expected)) {
                throw new AssertionError("a reader of partition " + reader.partition + " got " + reader.seen
                        + " instead of " + expected);
            }
        }
    }

    private void checkDecisions(int partition, List<String> shown) {
        List<String> committed = producers.values().stream()
                .flatMap(producer -> producer.committed(partition).stream())
                .sorted()
                .toList();
        List<String> sorted = shown.stream().sorted().toList();
        if (!sorted.equals(committed)) {
            throw new AssertionError(
                    "G1a partition " + partition + " shows " + sorted + ", but committed is " + committed);
        }
    }

    /** The transactional values that a reader of committed records gets from this log. */
    private static List<String> shown(Log log) {
        List<String> shown = new ArrayList<>();
        long next = log.logStartOffset();
        while (next < log.logEndOffset()) {
            try (LogSlice slice = log.read(next, 1 << 20, log.logEndOffset(), true)) {
                visible(slice.toBuffer(), next, log.abortedIn(next, slice.nextOffset()), shown);
                next = slice.nextOffset();
            }
        }
        return shown;
    }

    /** Adds the values of transactions that are not aborted, as a client selects them. */
    private static void visible(
            ByteBuffer batches, long from, Collection<AbortedTransaction> aborted, List<String> values) {
        for (BatchReader reader : BatchSequence.of(batches, InflationLimits.defaults())) {
            if (!reader.header().isTransactional() || reader.header().isControl()) {
                continue;
            }
            for (LogRecord record : reader) {
                boolean hidden = aborted.stream()
                        .anyMatch(one -> one.producerId() == reader.header().producerId()
                                && one.firstOffset() <= record.offset()
                                && record.offset() <= one.lastOffset());
                if (record.offset() >= from && !hidden) {
                    ByteBuffer value = Objects.requireNonNull(record.value());
                    values.add(StandardCharsets.UTF_8.decode(value.duplicate()).toString());
                }
            }
        }
    }

    /** Reads committed records from the first one on, at the leader it knows, while everything else goes on. */
    private final class Reader {
        final int partition;
        final List<String> seen = new ArrayList<>();
        long position;

        Reader(int partition) {
            this.partition = partition;
        }

        void read() {
            PartitionImage state = world.controller.partition(partition);
            int id = state.leader() > 0 && world.random.nextInt(4) > 0
                    ? state.leader()
                    : 1 + world.random.nextInt(world.nodes.size());
            world.send(ADDRESS + 10 + partition, id, () -> {
                ReplicaNode node = world.nodes.get(id);
                ReplicaBroker broker = node == null ? null : node.broker();
                if (broker != null) {
                    readFollowers();
                    read(broker, state.leaderEpoch());
                }
            });
            world.after((5 + world.random.nextInt(40)) * MS, this::read);
        }

        private void read(@Nullable ReplicaBroker broker, int epoch) {
            FetchPosition from = new FetchPosition(
                    ReplicaController.id(partition), position, epoch, -1, 200 + world.random.nextInt(4_000));
            FetchOutcome outcome = Objects.requireNonNull(broker)
                    .fetch()
                    .fetch(new FetchRequest(List.of(from), 0, 1 << 20, 0, Isolation.READ_COMMITTED))
                    .getFirst();
            if (outcome instanceof FetchOutcome.Data data) {
                world.checks.fetched(partition, broker.node().id, Isolation.READ_COMMITTED, data);
                try (LogSlice slice = data.slice()) {
                    int before = seen.size();
                    visible(slice.toBuffer(), position, data.aborted(), seen);
                    seen.subList(before, seen.size()).forEach(this::checkCommitted);
                    position = Math.max(position, slice.nextOffset());
                }
            }
        }

        private void readFollowers() {
            long from = Math.max(0, position - 5);
            RackReader.read(world, partition, from, Isolation.READ_COMMITTED, data -> {
                List<String> values = new ArrayList<>();
                visible(data.slice().toBuffer(), from, data.aborted(), values);
                values.forEach(this::checkCommitted);
            });
        }

        private void checkCommitted(String value) {
            if (producers.values().stream()
                    .noneMatch(producer -> producer.committed(partition).contains(value))) {
                throw new AssertionError("G1a a reader of partition " + partition + " got " + value
                        + " although its transaction is not committed");
            }
            world.mark(Mark.COMMITTED_READ);
        }
    }
}
