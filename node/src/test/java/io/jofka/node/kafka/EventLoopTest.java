package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.common.DeferredWork;
import io.jofka.node.records.kafka.PlainData;
import io.jofka.node.tls.TestKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections share event loops and the threads that complete their responses, and still never wait for each other. */
@ParameterizedClass
@EnumSource(names = {"PLAINTEXT", "SSL"})
final class EventLoopTest {
    /** So many connections in a row use every loop. */
    private static final int MAX_LOOPS = 8;

    private final ListenerProtocol protocol;
    private WholeKafkaNode node;

    EventLoopTest(ListenerProtocol protocol) {
        this.protocol = protocol;
    }

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode(
                TestNode.limits(limits -> limits.put("maxOutstanding", 1_000)),
                List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, protocol)));
        node.cluster.add("t", 2, Map.of());
        node.clock.stop();
    }

    @AfterEach
    void close() throws IOException {
        TestNode.await("the connections to end", () -> node.listener.connections() == 0);
        TestNode.await("the memory of requests to be released", () -> node.lentBytes() == 0);
        node.close();
        assertThat("slices left open", node.log.openSlices.get(), is(0));
        assertThat(node.counter("jofka.kafka.faults"), is(0.0));
    }

    private Wire connect() throws IOException {
        Socket socket = protocol.encrypted() ? TestKeys.NODE.socket("TLSv1.3") : new Socket();
        socket.setReceiveBufferSize(64 << 10);
        return new Wire(node.port(), socket);
    }

    private ProduceRequestData produce(int partition, MemoryRecords records) {
        return PlainData.produce(node.cluster, "t", partition, -1, records);
    }

    private void produceUntilOnLoop(Wire wire) throws IOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Wire.TIMEOUT_MS);
        do {
            wire.call(ApiKeys.PRODUCE, 9, produce(1, PlainData.records("x")));
        } while (!node.log.producingThread.startsWith("kafka-produce-") && System.nanoTime() - deadline < 0);
        assertThat(node.log.producingThread, startsWith("kafka-produce-"));
    }

    private static long offset(Wire wire, int correlationId) throws IOException {
        return wire.receive(ProduceResponseData.class, ApiKeys.PRODUCE, 9, correlationId)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst()
                .baseOffset();
    }

    /** A request whose response has about 10 KiB, since all its batches but the first are rejected with a message. */
    private ProduceRequestData withLargeResponse() {
        ProduceRequestData request = produce(0, PlainData.records("x"));
        var topic = request.topicData().iterator().next();
        List<ProduceRequestData.PartitionProduceData> partitions = new ArrayList<>(topic.partitionData());
        for (int i = 0; i < 100; i++) {
            partitions.add(new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.EMPTY));
        }
        topic.setPartitionData(partitions);
        return request;
    }

    private void serveOthers() throws IOException {
        for (int i = 0; i < MAX_LOOPS; i++) {
            try (Wire other = connect()) {
                produceUntilOnLoop(other);
            }
        }
    }

    /** @param quick true: a loop sends the responses; false: the thread that completes them does */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientThatStopsReadingDelaysNobodyAndLosesNothing(boolean quick) throws Exception {
        int requests = 900;
        node.log.quick = quick;
        node.log.holdProduces = true;
        try (Wire deaf = connect()) {
            ProduceRequestData request = withLargeResponse();
            for (int i = 0; i < requests; i++) {
                deaf.send(ApiKeys.PRODUCE, 9, i, request);
            }
            TestNode.await("all requests", () -> node.log.held.size() == requests);
            Thread flush = Thread.ofPlatform().start(() -> node.log.held.forEach(Runnable::run));
            assertThat("the flush thread is free again", flush.join(Duration.ofMinutes(1)), is(true));
            node.log.holdProduces = false;
            node.log.quick = true;
            serveOthers();
            for (int i = 0; i < requests; i++) {
                assertThat(offset(deaf, i), is((long) i));
            }
        }
    }

    @Test
    void aClientThatStopsReadingItsAcknowledgementsIsCutOff() throws IOException {
        try (Wire deaf = connect()) {
            produceUntilOnLoop(deaf);
            byte[] frame = Wire.frame(ApiKeys.PRODUCE, 9, 1, withLargeResponse());
            Thread.ofVirtual().start(() -> {
                while (deaf.trySend(frame)) {
                    LockSupport.parkNanos(1);
                }
            });
            TestNode.await("the connection to be cut", () -> {
                node.clock.advance(Duration.ofMillis(100));
                return node.listener.connections() == 0;
            });
            assertThat(node.counter("jofka.kafka.connections.timed.out"), greaterThan(0.0));
        }
    }

    /** For example, the retention of that log flushes a file. The write may be part of the request, or deferred. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWriteThatWaitsDoesNotStopTheProducersOfOtherPartitions(boolean deferred) throws Exception {
        CompletableFuture<Boolean> unlocked = new CompletableFuture<>();
        BlockingQueue<Boolean> writesOnLoop = new LinkedBlockingQueue<>();
        Runnable write = () -> {
            boolean onLoop = Thread.currentThread().getName().startsWith("kafka-produce-");
            writesOnLoop.add(onLoop);
            if (onLoop) {
                unlocked.join();
            }
        };
        Executor writes = deferred ? DeferredWork::submit : Runnable::run;
        node.log.onWrite = partition -> writes.execute(partition.partition() == 0 ? write : () -> {});
        try (Wire wire = connect()) {
            // a request can reach the connection's thread before that has lent the input
            long stored = 0;
            wire.send(ApiKeys.PRODUCE, 9, 1, produce(0, PlainData.records("x")));
            while (!writesOnLoop.take()) {
                assertThat(offset(wire, 1), is(stored++));
                wire.send(ApiKeys.PRODUCE, 9, 1, produce(0, PlainData.records("x")));
            }
            wire.send(ApiKeys.PRODUCE, 9, 2, produce(1, PlainData.records("behind")));
            serveOthers();
            unlocked.complete(true);
            assertThat(offset(wire, 1), is(stored));
            wire.receive(ApiKeys.PRODUCE, 9, 2);
        } finally {
            unlocked.complete(true);
        }
    }

    @Test
    void aProducerThatPollsWaitsOnItsOwnThread() throws IOException {
        try (Wire both = connect()) {
            produceUntilOnLoop(both);
            both.send(ApiKeys.FETCH, 12, 5, PlainData.fetch(node.cluster, "t", 0, 0, 3 * Wire.TIMEOUT_MS));
            TestNode.await("the fetch to wait", () -> node.log.waitingFetches.get() == 1);
            serveOthers();
            try (Wire other = connect()) {
                other.call(ApiKeys.PRODUCE, 9, produce(0, PlainData.records("now")));
            }
            FetchResponseData fetched = both.receive(FetchResponseData.class, ApiKeys.FETCH, 12, 5);
            assertThat(PlainData.records(fetched).remaining(), greaterThan(60));
            produceUntilOnLoop(both);
        }
    }

    @Test
    void requestsThatAreLargeOrSlowOrFindAFullQueueLeaveTheLoop() throws IOException {
        try (Wire wire = connect()) {
            produceUntilOnLoop(wire);
            wire.call(ApiKeys.PRODUCE, 9, produce(1, PlainData.bytes(ReceivedRequest.MAX_QUICK_BYTES)));
            assertThat(node.log.producingThread, is("kafka-connection"));

            produceUntilOnLoop(wire);
            node.log.quick = false;
            wire.call(ApiKeys.PRODUCE, 9, produce(1, PlainData.records("x")));
            assertThat(node.log.producingThread, is("kafka-connection"));

            node.log.quick = true;
            produceUntilOnLoop(wire);
            CompletableFuture<Boolean> room = new CompletableFuture<>();
            node.log.room = room;
            wire.send(ApiKeys.PRODUCE, 9, 1, produce(0, PlainData.records("x")));
            TestNode.await("the request to wait for room", () -> room.getNumberOfDependents() > 0);
            node.log.room = CompletableFuture.completedFuture(true);
            serveOthers();
            room.complete(true);
            assertThat(offset(wire, 1), is(0L));
        }
    }

    @Test
    void requestsBeforeAnInvalidOneAreAnsweredAndThoseAfterItAreNotCarriedOut() throws IOException {
        try (Wire wire = connect();
                Wire other = connect()) {
            produceUntilOnLoop(wire);
            byte[] valid = Wire.frame(ApiKeys.PRODUCE, 9, 1, produce(0, PlainData.records("x")));
            byte[] invalid = valid.clone();
            invalid[4] = 0x7f;
            ByteArrayOutputStream burst = new ByteArrayOutputStream();
            List.of(valid, invalid, valid).forEach(burst::writeBytes);
            wire.send(burst.toByteArray());
            assertThat(offset(wire, 1), is(0L));
            assertThat(wire.closedByServer(), is(true));
            assertThat(offset(other.send(valid), 1), is(1L));
        }
    }

    /** The input changes hands between the loop and the thread in the middle of requests and of TLS records. */
    @Test
    void requestsOfAllKindsInArbitraryPiecesAreAnsweredInOrder() throws Exception {
        Random random = new Random(1);
        List<ApiKeys> sent = new ArrayList<>();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < 1_000; i++) {
            sent.add(random.nextInt(10) == 0 ? ApiKeys.LIST_OFFSETS : ApiKeys.PRODUCE);
            int size = 1 + random.nextInt(random.nextInt(20) == 0 ? 150_000 : 3_000);
            all.writeBytes(Wire.frame(
                    sent.getLast(),
                    9,
                    i,
                    sent.getLast() == ApiKeys.PRODUCE
                            ? produce(0, PlainData.bytes(size))
                            : PlainData.listOffsets("t", 0, -1)));
        }
        node.log.holdProduces = true;
        List<Thread> flushes = List.of(startFlushing(), startFlushing());
        try (Wire wire = connect()) {
            Thread.ofVirtual().start(() -> sendInPieces(wire, all.toByteArray(), random));
            long next = 0;
            for (int i = 0; i < sent.size(); i++) {
                if (sent.get(i) == ApiKeys.PRODUCE) {
                    assertThat(offset(wire, i), is(next++));
                } else {
                    wire.receive(ApiKeys.LIST_OFFSETS, 9, i);
                }
            }
        } finally {
            flushes.forEach(Thread::interrupt);
        }
    }

    private Thread startFlushing() {
        return Thread.ofPlatform().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                Runnable completion = node.log.held.poll();
                if (completion == null) {
                    LockSupport.parkNanos(100_000);
                } else {
                    completion.run();
                }
            }
        });
    }

    private static void sendInPieces(Wire wire, byte[] bytes, Random random) {
        for (int from = 0; from < bytes.length; ) {
            int to = Math.min(bytes.length, from + 1 + random.nextInt(random.nextBoolean() ? 8 : 20_000));
            from = wire.trySend(Arrays.copyOfRange(bytes, from, to)) ? to : bytes.length;
            // lets the node run dry, so that the input goes back to the loop
            LockSupport.parkNanos(random.nextInt(100_000));
        }
    }
}
