package io.jofka.tests.groups;

import io.jofka.tests.harness.Await;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * A Java consumer in a group, with a thread of its own: commits after each poll and before partitions are taken from it, and
 * writes down what it has and what it read.
 */
public final class Member implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    private final String name;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Set<TopicPartition> assigned = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile boolean leaving;
    private volatile boolean dying;
    private volatile @Nullable Throwable failure;

    /** Partition and offset of every record that any member of the test has read, with repetitions. */
    private final Queue<String> seen;

    public Member(String name, Map<String, Object> config, String topic, Queue<String> seen) {
        this.name = name;
        this.seen = seen;
        this.consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.thread = Thread.ofPlatform().name(name).start(() -> run(topic));
    }

    /** The settings of a member; {@code protocol} is "consumer" or the name of a client-side assignor. */
    public static Map<String, Object> config(String kafka, String group, String protocol) {
        Map<String, Object> config = new HashMap<>(Map.of(
                "bootstrap.servers",
                kafka,
                "group.id",
                group,
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest"));
        if (protocol.equals("consumer")) {
            config.put("group.protocol", "consumer");
        } else {
            config.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + protocol + "Assignor");
            config.put("heartbeat.interval.ms", 300);
        }
        return config;
    }

    public static Queue<String> nothingSeen() {
        return new ConcurrentLinkedQueue<>();
    }

    private void run(String topic) {
        try {
            consumer.subscribe(List.of(topic), new Listener());
            boolean due = false;
            while (!leaving) {
                var records = consumer.poll(POLL);
                for (ConsumerRecord<byte[], byte[]> one : records) {
                    seen.add(one.partition() + ":" + one.offset());
                }
                due |= !records.isEmpty();
                if (due) {
                    due = !committed();
                }
            }
        } catch (WakeupException closing) {
            // the test ends
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            consumer.close(CloseOptions.groupMembershipOperation(
                    dying ? GroupMembershipOperation.REMAIN_IN_GROUP : GroupMembershipOperation.LEAVE_GROUP));
        }
    }

    /** Whether the commit was possible: during a cooperative rebalance it is not, until a later poll has ended that. */
    private boolean committed() {
        try {
            consumer.commitSync();
            return true;
        } catch (RebalanceInProgressException e) {
            return false;
        }
    }

    private final class Listener implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            consumer.commitSync();
            assigned.removeAll(partitions);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            assigned.removeAll(partitions);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            assigned.addAll(partitions);
        }
    }

    Set<TopicPartition> assigned() {
        Throwable broken = failure;
        if (broken != null) {
            throw new AssertionError(name + " has failed", broken);
        }
        return Set.copyOf(assigned);
    }

    /** Milliseconds until the members share all partitions, none without one. */
    public static long awaitShared(Duration deadline, int partitions, Member... members) {
        long since = System.nanoTime();
        Await.until(deadline, () -> partitions + " partitions to be shared: " + describe(members), () -> {
            Set<TopicPartition> all = new java.util.HashSet<>();
            int sum = 0;
            for (Member member : members) {
                Set<TopicPartition> has = member.assigned();
                sum += has.isEmpty() ? partitions : has.size();
                all.addAll(has);
            }
            return all.size() == partitions && sum == partitions;
        });
        return (System.nanoTime() - since) / 1_000_000;
    }

    private static String describe(Member... members) {
        StringBuilder text = new StringBuilder();
        for (Member member : members) {
            text.append(member.name).append(' ').append(member.assigned()).append("; ");
        }
        return text.toString();
    }

    /** Falls silent without a word to the group, which has to find out. */
    public void die() {
        dying = true;
        leave();
    }

    @Override
    public void close() {
        leave();
    }

    /** Ends the member, unless it has ended. Fails if it has met an error. */
    public void leave() {
        leaving = true;
        if (!Await.within(Duration.ofSeconds(20), () -> !thread.isAlive())) {
            consumer.wakeup();
            throw new AssertionError(name + " does not end");
        }
        var _ = assigned();
    }
}
