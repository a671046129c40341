package io.jofka.node.queues.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.model.BackupKeys;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.proto.Fired;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Produces the records of schedules. Thread-safe; blocks. */
public record ScheduledRecords(Platform platform, LongAdder produced) {
    public static final String DUE_TIME_HEADER = "jofka-scheduled-at";

    private static final ProduceService.ProduceOptions OPTIONS =
            new ProduceService.ProduceOptions(ProduceService.Acks.ALL, 10_000, false);

    Fired fire(Schedule schedule, ScheduleState state) {
        Fired.Builder result = Fired.newBuilder().setSchedule(schedule.getId());
        try {
            return (state.hasProducerId()
                            ? result.setProblem(produce(schedule, state))
                            : result.setProducerId(
                                    valueOrThrow(platform.producerIds().next().join())))
                    .build();
        } catch (RuntimeException failure) {
            return result.setProblem(
                            failure instanceof ProblemException known
                                    ? known.problem().detail()
                                    : failure.toString())
                    .build();
        }
    }

    /** Returns why it has failed, or empty. */
    private String produce(Schedule schedule, ScheduleState state) {
        TopicImage topic = TopicLookup.find(platform.images(), schedule.getTopic());
        if (!new RunAsIdentity(platform, schedule.getPrincipalsList(), schedule.getClientAddress(), schedule.getUser())
                .permits(AclOperation.WRITE, ResourceType.TOPIC, topic.name())) {
            return schedule.getPrincipals(0) + " has set it, and may no longer write to its topic.";
        }
        if (BackupKeys.isBeingRestored(topic.configs())) {
            return "Its topic is being restored.";
        }
        TopicPartition partition = new TopicPartition(
                topic.id(), state.getPartition() % topic.partitions().size());
        return switch (platform.internalProduce()
                .produce(partition, batch(schedule, state), OPTIONS)
                .join()) {
            case ProduceOutcome.Appended _ -> {
                produced.increment();
                yield "";
            }
            case ProduceOutcome.Rejected rejected -> "The topic rejects the record. " + rejected.detail();
            case ProduceOutcome.Unknown unknown -> "The record was not acknowledged. " + unknown.detail();
        };
    }

    private ByteBuffer batch(Schedule schedule, ScheduleState state) {
        LogRecord record = BatchReader.of(ByteBuffer.wrap(schedule.getBatch().toByteArray()), 0, QueueReader.INFLATION)
                .toList()
                .getFirst();
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.add(new RecordHeader("jofka-schedule", StandardCharsets.UTF_8.encode(schedule.getName())));
        headers.add(new RecordHeader(DUE_TIME_HEADER, DueTime.value(state.getPendingMs())));
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(platform.clock().wallMs(), record.key(), record.value(), headers);
        ByteBuffer batch = builder.build(0, -1);
        BatchFields.setProducer(batch, 0, state.getProducerId(), (short) state.getEpoch(), 0);
        return batch;
    }
}
