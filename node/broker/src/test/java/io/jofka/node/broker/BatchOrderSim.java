package io.jofka.node.broker;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.BatchOrder.Arrival;
import io.jofka.node.broker.replica.Batches;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * A producer with up to five batches in flight meets a partition that does not know it. Batches are rejected at random, and
 * some are still on their way to another broker or on a closed connection. No batch may be stored before the oldest one that
 * the producer has not given up. {@code -Dseed=} runs one seed, {@code -Dseeds=} sets their number.
 */
final class BatchOrderSim {
    private static final int IN_FLIGHT = 5;
    private static final List<Arrival> ARRIVALS = List.of(Arrival.values());
    private static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 1), 0);

    private static final class Run {
        private final Random random;
        private final BatchOrder order;
        /** Whether the producer sends one retry at a time, or all of them once nothing is in flight. */
        private final boolean retriesSingly;

        private int oldest;
        private final Deque<Integer> toOtherBroker = new ArrayDeque<>();
        private final Deque<Integer> requests = new ArrayDeque<>();
        private final Deque<Integer> errors = new ArrayDeque<>();
        private final TreeSet<Integer> failed = new TreeSet<>();
        private final Map<Long, Deque<Integer>> closed = new HashMap<>();
        private long connection;
        private int next;

        Run(long seed) {
            random = new Random(seed);
            oldest = random.nextInt(3);
            next = oldest;
            boolean severalBrokers = random.nextInt(3) > 0;
            order = new BatchOrder(() -> severalBrokers);
            retriesSingly = random.nextBoolean();
            for (int i = severalBrokers ? random.nextInt(IN_FLIGHT) : 0; i > 0; i--) {
                toOtherBroker.add(next++);
            }
        }

        private void send() {
            if (failed.isEmpty()) {
                if (next - oldest < IN_FLIGHT) {
                    requests.add(next++);
                }
            } else if (retriesSingly) {
                if (failed.remove(oldest)) {
                    if (random.nextInt(4) == 0) {
                        // its retries are used up
                        oldest++;
                    } else {
                        requests.add(oldest);
                    }
                }
            } else if (failed.size() == next - oldest) {
                requests.addAll(failed);
                failed.clear();
            }
        }

        /** The requests of the old connection still arrive, but their answers do not. */
        private void reconnect() {
            failed.addAll(requests);
            failed.addAll(errors);
            closed.put(connection++, new ArrayDeque<>(requests));
            requests.clear();
            errors.clear();
        }

        /** Whether the leader stores the batch. */
        private boolean stores(int sequence, long over) {
            ByteBuffer batch = Batches.producer(7, 0, sequence, 0, "v");
            BatchOrder.Check check = new BatchOrder.Check(order, over, ARRIVALS.get(random.nextInt(ARRIVALS.size())));
            if (random.nextInt(3) == 0 && (sequence == 0 || check.admits(PARTITION, BatchHeader.read(batch, 0)))) {
                return true;
            }
            check.notStored(PARTITION, batch);
            if (over == connection) {
                errors.add(sequence);
            }
            return false;
        }

        /** Returns the sequence of the first batch that is stored. */
        int firstStored() {
            for (int step = 0; ; step++) {
                assertThat("the producer makes progress", step, lessThan(100_000));
                int event = random.nextInt(12);
                if (event < 3) {
                    send();
                } else if (event < 6 && !requests.isEmpty()) {
                    int sequence = requests.remove();
                    if (stores(sequence, connection)) {
                        return sequence;
                    }
                } else if (event < 9 && !errors.isEmpty()) {
                    failed.add(errors.remove());
                } else if (event == 9 && !toOtherBroker.isEmpty()) {
                    failed.add(toOtherBroker.remove());
                } else if (event == 10 && random.nextInt(4) == 0) {
                    reconnect();
                } else if (event == 11 && connection > 0) {
                    long over = random.nextLong(Math.max(0, connection - 2), connection);
                    Integer late = closed.getOrDefault(over, new ArrayDeque<>()).poll();
                    if (late != null && stores(late, over)) {
                        return late;
                    }
                }
            }
        }
    }

    @Test
    void noBatchOvertakesAnEarlierOne() {
        Seeds.of(20_000).forEach(seed -> {
            Run run = new Run(seed);
            assertThat(run.firstStored(), lessThanOrEqualTo(run.oldest));
        });
    }
}
