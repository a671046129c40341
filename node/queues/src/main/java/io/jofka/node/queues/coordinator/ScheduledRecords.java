package io.jofka.node.queues.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.machine.Ids;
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

    /** Follows the due time if a rewind repeats that. */
    public static final String RESENT_HEADER = "jofka-resent-at";

    private static final ProduceService.ProduceOptions OPTIONS =
            new ProduceService.ProduceOptions(ProduceService.Acks.ALL, 10_000, false);

    Fired fire(String queue, Schedule schedule) {
        Fired.Builder result =
                Fired.newBuilder().setSchedule(schedule.getName()).setAttempt(schedule.getState());
        try {
            return (schedule.getState().hasProducerId()
                            ? produce(queue, schedule, result)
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

    private Fired.Builder produce(String queue, Schedule schedule, Fired.Builder result) {
        TopicImage topic = TopicLookup.find(platform.images(), schedule.getTopic());
        if (!new RunAsIdentity(platform, schedule.getPrincipalsList(), schedule.getClientAddress(), schedule.getUser())
                .permits(AclOperation.WRITE, ResourceType.TOPIC, topic.name())) {
            return result.setProblem(schedule.getPrincipals(0) + " has set it, and may no longer write to its topic.");
        }

        TopicPartition partition = new TopicPartition(
                topic.id(),
                schedule.getState().getPartition() % topic.partitions().size());
        return switch (platform.internalProduce()
                .produce(partition, batch(queue, schedule), OPTIONS)
                .join()) {
            case ProduceOutcome.Appended appended -> {
                produced.increment();
                yield result.setJob(Ids.offset(partition, appended.baseOffset()));
            }
            case ProduceOutcome.Rejected rejected ->
                result.setProblem("The topic rejects the record. " + rejected.detail());
            case ProduceOutcome.Unknown unknown ->
                result.setProblem("The record was not acknowledged. " + unknown.detail());
        };
    }

    private ByteBuffer batch(String queue, Schedule schedule) {
        ScheduleState state = schedule.getState();
        LogRecord record = BatchReader.of(ByteBuffer.wrap(schedule.getBatch().toByteArray()), 0, QueueReader.INFLATION)
                .toList()
                .getFirst();
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.add(
                new RecordHeader("jofka-schedule", StandardCharsets.UTF_8.encode(queue + "/" + schedule.getName())));
        headers.add(new RecordHeader(DUE_TIME_HEADER, DueTime.value(state.getPendingMs())));
        if (state.getResentMs() > 0) {
            headers.add(new RecordHeader(RESENT_HEADER, DueTime.value(state.getResentMs())));
        }
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(platform.clock().wallMs(), record.key(), record.value(), headers);
        ByteBuffer batch = builder.build(0, -1);
        BatchFields.setProducer(batch, 0, state.getProducerId(), (short) state.getEpoch(), 0);
        return batch;
    }
}
