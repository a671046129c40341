package io.jofka.streams.test;

import io.jofka.api.batch.Partitioner;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.ProducerRecord;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.HeapStore;
import io.jofka.streams.state.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Topics in memory and the tasks that read them. With random numbers, the tasks read, commit and crash at random
 * moments.
 */
final class SimulatedCluster {
    private static final int ALL = 1_000_000;
    private static final int MAX_TURNS = 100_000;
    /** Each crash causes more work, so that a large topology would never finish if they continued. */
    private static final int DISTURBED_TURNS = 200;

    private static final TimeSettings TIME = TimeSettings.DEFAULTS;

    private final Plan plan;
    private final int partitions;
    private final @Nullable Random random;
    private final Map<String, List<List<ConsumerRecord<byte[], byte[]>>>> topics = new HashMap<>();
    private final List<Member> members = new ArrayList<>();
    /** When each partition got its last record. */
    private final Map<String, Long> written = new HashMap<>();
    /** How many errors of each partition were given to the topology again. */
    private final Map<Integer, Integer> resent = new HashMap<>();

    private final long beganMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private long nowMs = beganMs;
    /** The event time up to which the test has advanced. */
    private long advancedMs = Long.MIN_VALUE;

    private int keyless;
    private boolean isAdvancing;
    private boolean isExactlyOnce = true;

    SimulatedCluster(Plan plan, int partitions, @Nullable Random random) {
        this.plan = plan;
        this.partitions = partitions;
        this.random = random;
        for (int i = 0; i < partitions; i++) {
            members.add(new Member(i));
        }
    }

    /** A task with its stored rows. */
    private final class Member {
        private final int number;
        private final HeapStore store = new HeapStore();
        private Task task;
        private final Map<String, Integer> given = new LinkedHashMap<>();

        /** The records of the open transaction. */
        private final List<ProducerRecord<byte[], byte[]>> uncommitted = new ArrayList<>();

        Member(int number) {
            this.number = number;
            this.task = begin();
        }

        private Task begin() {
            Map<String, Integer> counts = new HashMap<>();
            plan.sources().keySet().forEach(topic -> counts.put(topic, partitions));
            Task fresh = new Task(plan, number, partitions, counts, store, TIME, environment());
            given.clear();
            fresh.positions().forEach((topic, offset) -> given.put(topic, Math.max(0, offset.intValue())));
            return fresh;
        }

        private TaskEnvironment environment() {
            return new TaskEnvironment(new SimulatedWorkers(random), SimulatedCluster.this::globalRow);
        }

        void crash() {
            uncommitted.clear();
            task = begin();
        }

        /** Gives records to the task and runs it. Returns whether there was anything to do. */
        boolean turn() {
            boolean isGiven = false;
            for (Map.Entry<String, Integer> at : given.entrySet()) {
                List<ConsumerRecord<byte[], byte[]>> log = log(at.getKey()).get(number);
                int end = at.getValue() + randomCount(log.size() - at.getValue());
                log.subList(at.getValue(), end).forEach(task::add);
                isGiven |= end > at.getValue();
                at.setValue(end);
                task.received(at.getKey(), written.getOrDefault(at.getKey() + number, beganMs));
                task.atEnd(at.getKey(), end == log.size(), end == log.size() ? nowMs : Task.NOT_CAUGHT_UP);
            }
            task.advanceEventTime(advancedMs);
            if (isAdvancing) {
                task.expediteWatermarks();
            }
            boolean isRun = task.run(nowMs, random == null ? ALL : 1 + random.nextInt(4)) > 0;
            boolean isWritten = write();
            return isGiven || isRun || isWritten;
        }

        private boolean write() {
            List<ProducerRecord<byte[], byte[]>> outputs = task.takeOutputs();
            outputs.forEach(isExactlyOnce ? uncommitted::add : SimulatedCluster.this::append);
            return !outputs.isEmpty();
        }

        /** Returns whether there was anything to commit. */
        boolean commit() {
            boolean isCalling = task.hasPendingCalls();
            while (!task.drainCalls()) {
                // the functions return at random moments
            }
            List<Row> rows = task.prepare();
            boolean isWritten = write() || isCalling || !uncommitted.isEmpty();
            uncommitted.forEach(SimulatedCluster.this::append);
            uncommitted.clear();
            if (!rows.isEmpty()) {
                task.committed(rows, store.nextOffset() + rows.size());
            }
            return isWritten || !rows.isEmpty();
        }
    }

    /** A random part of what there is; all of it without random numbers. */
    private int randomCount(int available) {
        return random == null || available == 0 ? available : random.nextInt(available + 1);
    }

    void exactlyOnce(boolean isOn) {
        runUntilIdle();
        isExactlyOnce = isOn;
    }

    /** Sets the clock, and runs until the watermarks have passed all repartition topics. */
    void advance(long timeMs) {
        runUntilIdle();
        nowMs = timeMs;
        advancedMs = timeMs - TIME.idleMs();
        isAdvancing = true;
        runUntilIdle();
        isAdvancing = false;
    }

    void clock(long timeMs) {
        nowMs = timeMs;
    }

    void send(String topic, byte @Nullable [] key, byte @Nullable [] value, long timeMs) {
        append(new ProducerRecord<>(topic, null, Instant.ofEpochMilli(timeMs), key, value, List.of()));
        if (random == null) {
            runUntilIdle();
        } else {
            runRandomSteps();
        }
    }

    private void runRandomSteps() {
        Random chance = random;
        while (chance != null && chance.nextInt(3) > 0) {
            Member member = members.get(chance.nextInt(partitions));
            switch (chance.nextInt(8)) {
                case 0 -> member.crash();
                case 1, 2 -> member.commit();
                default -> member.turn();
            }
        }
    }

    private void append(ProducerRecord<byte[], byte[]> record) {
        byte[] key = record.key();
        Integer partition = record.partition();
        if (partition == null) {
            partition = key == null ? keyless++ % partitions : Partitioner.forKey(key, partitions);
        }
        Instant time = record.timestamp();
        List<ConsumerRecord<byte[], byte[]>> log = log(record.topic()).get(partition);
        written.put(record.topic() + partition, nowMs);
        log.add(new ConsumerRecord<>(
                record.topic(),
                partition,
                log.size(),
                time == null ? nowMs : time.toEpochMilli(),
                key,
                record.value(),
                record.headers()));
    }

    private byte @Nullable [] globalRow(String topic, Bytes key) {
        for (ConsumerRecord<byte[], byte[]> record :
                log(topic).get(Partitioner.forKey(key.array(), partitions)).reversed()) {
            byte[] recordKey = record.key();
            if (recordKey != null && Bytes.of(recordKey).equals(key)) {
                return record.value();
            }
        }
        return null;
    }

    private List<List<ConsumerRecord<byte[], byte[]>>> log(String topic) {
        return topics.computeIfAbsent(topic, any -> {
            List<List<ConsumerRecord<byte[], byte[]>>> logs = new ArrayList<>();
            for (int i = 0; i < partitions; i++) {
                logs.add(new ArrayList<>());
            }
            return logs;
        });
    }

    void crash() {
        members.forEach(Member::crash);
    }

    void resend() {
        runUntilIdle();
        for (int partition = 0; partition < partitions; partition++) {
            List<ConsumerRecord<byte[], byte[]>> errors = log(plan.errorTopic()).get(partition);
            int from = resent.getOrDefault(partition, 0);
            resent.put(partition, errors.size());
            List.copyOf(errors.subList(from, errors.size())).forEach(this::resend);
        }
        runUntilIdle();
    }

    private void resend(ConsumerRecord<byte[], byte[]> error) {
        String number = error.header("jofka-partition");
        if (number != null && "error".equals(error.header("jofka-kind"))) {
            append(new ProducerRecord<>(
                    plan.resentTopic(), Integer.valueOf(number), null, error.key(), error.value(), error.headers()));
        }
    }

    /** Lets all tasks handle and commit everything that there is. */
    void runUntilIdle() {
        for (int turn = 0; turn < MAX_TURNS; turn++) {
            if (turn < DISTURBED_TURNS) {
                runRandomSteps();
            }
            boolean isBusy = false;
            for (Member member : members) {
                isBusy |= member.turn();
            }
            if (!isBusy) {
                for (Member member : members) {
                    isBusy |= member.commit();
                }
            }
            if (!isBusy && isAllInputDelivered()) {
                return;
            }
        }
        throw new AssertionError("The topology does not finish. Does it write to a topic that it reads?");
    }

    private boolean isAllInputDelivered() {
        return members.stream()
                .allMatch(member -> member.given.entrySet().stream()
                        .allMatch(at -> at.getValue()
                                == log(at.getKey()).get(member.number).size()));
    }

    List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        runUntilIdle();
        return log(topic).stream()
                .flatMap(List::stream)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Frees the memory of all records; offsets continue. Global tables keep theirs, since tasks look rows up in them. */
    void forget() {
        runUntilIdle();
        topics.forEach((topic, logs) -> {
            if (!plan.globals().contains(topic)) {
                logs.forEach(SimulatedCluster::forget);
            }
        });
    }

    private static void forget(List<@Nullable ConsumerRecord<byte[], byte[]>> log) {
        for (int i = log.size() - 1; i >= 0 && log.get(i) != null; i--) {
            log.set(i, null);
        }
    }

    Map<Object, Object> rows(String state) {
        runUntilIdle();
        Map<Object, Object> all = new LinkedHashMap<>();
        members.forEach(member -> all.putAll(member.task.stored(state)));
        return all;
    }
}
