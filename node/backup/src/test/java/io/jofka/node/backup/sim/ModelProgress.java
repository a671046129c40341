package io.jofka.node.backup.sim;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The groups, the one queue and the restored idempotency keys of a cluster. All groups read the same partition. */
final class ModelProgress implements QueueStates, BackupContext.IdempotencyKeys {
    final Map<String, GroupRequest.NewOffset> offsets = new TreeMap<>();
    final NavigableSet<Long> openJobs = new TreeSet<>();
    /** By the offsets of their records: whether they were settled. */
    final Map<Long, Boolean> keys = new HashMap<>();

    long nextJob;
    private final BackupWorld world;

    ModelProgress(BackupWorld world) {
        this.world = world;
    }

    long offset(String group) {
        GroupRequest.NewOffset found = offsets.get(group);
        return found == null ? 0 : found.offset();
    }

    boolean isDone(long job) {
        return job < nextJob && !openJobs.contains(job);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the proxies return the futures to their callers
    ConsumerGroups groups() {
        return TestMetadata.partial(
                ConsumerGroups.class,
                Map.of(
                        "list",
                                _ -> call(() -> new GroupResponse.Listing(offsets.keySet().stream()
                                        .map(name -> new GroupResponse.Listed(
                                                name, GroupType.CLASSIC, GroupState.EMPTY, "consumer"))
                                        .toList())),
                        "ask", arguments -> call(() -> response(arguments[0]))));
    }

    private GroupResponse response(Object request) {
        if (request instanceof GroupRequest.CommitOffsets commit) {
            offsets.put(commit.group(), commit.offsets().getFirst());
            return new GroupResponse.Committed(List.of(Optional.empty()));
        }
        GroupRequest.FetchOffsets fetch = (GroupRequest.FetchOffsets) request;
        return new GroupResponse.Offsets(Stream.ofNullable(offsets.get(fetch.group()))
                .filter(_ -> fetch.partitions().isEmpty())
                .map(one -> new GroupResponse.CommittedOffset(one, 0))
                .toList());
    }

    private CompletableFuture<Outcome<GroupResponse>> call(Supplier<GroupResponse> response) {
        world.interleave();
        return CompletableFuture.completedFuture(
                world.fails()
                        ? Outcome.rejected(Fault.COORDINATOR_NOT_AVAILABLE, "It moves.")
                        : new Outcome.Ok<>(response.get()));
    }

    @Override
    public QueueStates.Progress save(QueueRef queue, TopicPartition partition) {
        world.interleave();
        return new QueueStates.Progress(
                partition,
                nextJob,
                openJobs.stream()
                        .map(job -> ByteString.copyFromUtf8(job.toString()))
                        .toList());
    }

    @Override
    public List<Schedule> schedules(QueueRef queue) {
        return List.of();
    }

    @Override
    public OptionalLong holdSchedules(QueueRef queue, int holdMs) {
        throw new AssertionError("the queue has no schedules");
    }

    @Override
    public void restoreSchedule(String queue, Schedule saved) {
        throw new AssertionError("the queue has no schedules");
    }

    @Override
    public void restore(QueueRef saved, List<String> topics, List<QueueStates.Progress> progress) {
        for (QueueStates.Progress one : progress) {
            nextJob = one.position();
            openJobs.clear();
            if (world.fails()) {
                throw new ProblemException(Fault.COORDINATOR_NOT_AVAILABLE, "It moves.");
            }
            one.open().forEach(job -> openJobs.add(Long.valueOf(job.toStringUtf8())));
        }
    }

    @Override
    public void restore(List<LogRecord> saved, long settledOffset, long restore) {
        saved.forEach(record -> keys.put(record.offset(), record.offset() < settledOffset));
    }
}
