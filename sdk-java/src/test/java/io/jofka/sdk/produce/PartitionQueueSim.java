package io.jofka.sdk.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.api.sim.Seeds;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.NotSent;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.metrics.ClientMetrics;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A queue and the leader of its partition in one world, where requests are lost, answers are lost, what was lost
 * arrives late, and gateways answer in the leader's place, before or after they have forwarded the request. Whatever
 * happens, the log has each record once and in order, every record that was acknowledged where it was said to be, and
 * none that was said to be refused. {@code -Dseed=7} repeats a history.
 */
class PartitionQueueSim {
    private static final long MS = 1_000_000;
    private static final List<GatewayError> ERRORS = GatewayError.all();
    private static final List<GatewayError> REJECTIONS = GatewayError.rejections();

    @Test
    void recordsAreStoredOnceAndInOrderWhateverIsLostOrLate() {
        Seeds.of(500).forEach(seed -> new World(seed).run());
    }

    private static void giveUp(PendingBatch batch, JofkaException why) {
        IntStream.range(0, batch.records()).forEach(record -> batch.failRecord(record, why));
    }

    /** One history. */
    private static final class World implements Transport {
        private final String name;
        private final Random random;
        private final SimulatedLeader leader = new SimulatedLeader();
        private final List<ByteBuffer> late = new ArrayList<>();
        private final Map<Integer, Long> acknowledged = new HashMap<>();
        private final Set<Integer> rejected = new HashSet<>();
        private final PartitionQueue queue;
        private final Sender sender;
        private boolean isRough;
        private long now;
        private int sent;
        private int told;

        World(long seed) {
            name = "seed " + seed;
            random = new Random(seed);
            ProduceSettings settings = new ProduceSettings(
                    "all",
                    true,
                    Compression.NONE,
                    -1,
                    200,
                    Duration.ofMillis(1),
                    1 << 20,
                    Duration.ZERO,
                    Duration.ofMillis(random.nextBoolean() ? 100 : 100_000),
                    Duration.ofSeconds(1),
                    1);
            queue = new PartitionQueue(settings, now);
            Nodes nodes = new Nodes(this, List.of(URI.create("http://n")), Duration.ofSeconds(5));
            sender = new Sender(
                    nodes,
                    new TopicLeaders(nodes),
                    settings,
                    ClientMetrics.NONE,
                    (topic, partition, records) -> List.of());
        }

        void run() {
            for (int step = 0; step < 300; step++) {
                now += random.nextInt(20) * MS;
                if (random.nextInt(3) > 0) {
                    append();
                }
                if (!late.isEmpty() && random.nextInt(4) == 0) {
                    leader.take(late.remove(random.nextInt(late.size())));
                }
                isRough = random.nextInt(3) == 0;
                sendOne();
            }
            isRough = false;
            for (int step = 0; told < sent; step++) {
                assertThat(name + ": all have their receipts in the end", step, lessThan(10_000));
                now += 100 * MS;
                sendOne();
            }
            late.forEach(leader::take);
            check();
        }

        private void append() {
            int number = sent++;
            DeliveryCallback callback = new DeliveryCallback() {
                @Override
                public void stored(int partition, long offset, long appendTimeMs) {
                    told++;
                    acknowledged.put(number, offset);
                }

                @Override
                public void failed(JofkaException why) {
                    told++;
                    if (!why.isOutcomeUnknown()) {
                        rejected.add(number);
                    }
                }
            };
            queue.append(
                    new PendingRecord(
                            1, null, ByteBuffer.allocate(4).putInt(0, number).array(), List.of(), callback),
                    now);
        }

        private void sendOne() {
            PendingBatch batch = queue.take(now);
            if (batch == null) {
                return;
            }
            RetryDecision decision = queue.handle(sender.send("t", 0, batch), now);
            if (decision instanceof RetryDecision.Done done) {
                IntStream.range(0, batch.records())
                        .forEach(record -> batch.completeRecord(record, 0, done.baseOffset(), done.appendTimeMs()));
            } else if (decision instanceof RetryDecision.GivenUp failed) {
                giveUp(batch, failed.why());
                queue.expired(now).forEach(expired -> giveUp(expired, failed.why()));
            }
        }

        /** What becomes of one request; questions for topics and producer ids always have their answer. */
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws IOException {
            if (!request.path().contains("/batches")) {
                return known(request.path());
            }
            ByteBuffer copy = ByteBuffer.allocate(request.body().remaining())
                    .put(request.body().duplicate())
                    .flip();
            if (!isRough) {
                return leader.take(copy);
            }
            switch (random.nextInt(6)) {
                case 0 -> throw new NotSent("not sent", new IOException("scripted"));
                case 1 -> {
                    return one(REJECTIONS).response();
                }
                case 2 -> {
                    return SimulatedLeader.rejected(random.nextBoolean() ? Fault.INVALID_TIMESTAMP : Fault.NOT_LEADER);
                }
                case 3 -> leader.take(copy);
                case 4 -> late.add(copy);
                default -> {
                    // it is lost on its way
                }
            }
            if (random.nextBoolean()) {
                throw new IOException("no answer");
            }
            return random.nextInt(10) == 0
                    ? SimulatedLeader.rejected(Fault.INTERNAL)
                    : one(ERRORS).response();
        }

        private GatewayError one(List<GatewayError> errors) {
            return errors.get(random.nextInt(errors.size()));
        }

        private static HttpResponse known(String path) {
            String body =
                    path.contains("/partitions") ? "{\"items\":[{\"leader\":1}]}" : "{\"producerId\":7,\"items\":[]}";
            return new HttpResponse(200, header -> Optional.empty(), body.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a producer opens no stream");
        }

        @Override
        public void close() {}

        private void check() {
            List<Integer> log = leader.log();
            for (int i = 1; i < log.size(); i++) {
                assertThat(name + ": " + log, log.get(i - 1), lessThan(log.get(i)));
            }
            acknowledged.forEach((number, offset) ->
                    assertThat(name + ": record " + number, log.get(offset.intValue()), is(number)));
            rejected.forEach(number -> assertThat(name + ": it was refused", log, not(hasItem(number))));
        }
    }
}
