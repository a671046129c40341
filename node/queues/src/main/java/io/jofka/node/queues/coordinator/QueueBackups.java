package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Saves and restores the whole state of queues. Thread-safe; blocks, and throws problems. */
public record QueueBackups(QueueAdmin admin) implements QueueStates {
    /** Returns the queues defined in an image, which may belong to another cluster. */
    public static List<QueueRef> in(ClusterImage image) {
        return image.table(QueueCatalog.TABLE).rows().entrySet().stream()
                .map(row -> new QueueRef(row.getKey(), Ids.parse(Definition.parser(), row.getValue())))
                .toList();
    }

    /** The record that puts a queue into an image. */
    public static MetadataRecord record(QueueRef queue) {
        return new MetadataRecord.TableChange(
                QueueCatalog.TABLE,
                1,
                Map.of(queue.name(), Optional.of(queue.definition().toByteString())));
    }

    @Override
    public Progress save(QueueRef queue, TopicPartition partition) {
        SaveOpen.Builder request =
                SaveOpen.newBuilder().setFrom(Ids.offset(partition, 0)).setBefore(Long.MAX_VALUE);
        List<ByteString> pages = new ArrayList<>();
        while (true) {
            Reply reply = admin.queues().ask(queue.request().setSaveOpen(request));
            if (!pages.isEmpty() && reply.getPosition() != request.getBefore()) {
                throw new ProblemException(
                        Fault.COORDINATOR_NOT_AVAILABLE, "Queue " + queue.name() + " was reset meanwhile.");
            }
            if (reply.hasPage()) {
                pages.add(reply.getPage().toByteString());
            }
            if (!reply.hasNext()) {
                return new Progress(partition, reply.getPosition(), pages);
            }
            request.setFrom(reply.getNext()).setBefore(reply.getPosition());
        }
    }

    @Override
    public List<Schedule> schedules(QueueRef queue) {
        return new QueueSchedules(admin, queue).all();
    }

    @Override
    public OptionalLong holdSchedules(QueueRef queue, int holdMs) {
        Reply reply = admin.queues().ask(queue.request().setHoldSchedulesMs(holdMs));
        return reply.hasFiredSum() ? OptionalLong.of(reply.getFiredSum()) : OptionalLong.empty();
    }

    @Override
    public void restoreSchedule(String queue, Schedule saved) {
        var _ = new QueueSchedules(admin, admin.queues().catalog().get(queue))
                .change(request -> request.setRestoreSchedule(saved));
    }

    @Override
    public void restore(QueueRef saved, List<String> topics, List<Progress> progress) {
        boolean isNew = !admin.has(saved.name());
        if (isNew) {
            admin.requireCreatable(saved.name());
        }
        QueueRef queue = admin.change(saved.name(), true, next -> {
            if (isNew) {
                next.mergeFrom(saved.definition().toBuilder()
                        .clearId()
                        .clearRevision()
                        .clearSources()
                        .clearSchedules()
                        .clearHasSchedules()
                        .build());
            }
            List<String> present = new QueueRef(saved.name(), next.build()).topics();

            topics.stream()
                    .filter(topic -> !present.contains(topic))
                    .forEach(topic -> next.addSourcesBuilder().setTopic(topic).setSince(next.getRevision()));
        });
        if (!progress.isEmpty()) {
            new QueuePositions(admin.queues(), queue)
                    .restore(progress.stream()
                            .map(one -> admin.seekTo(one.partition(), one.position()))
                            .toList());
        }
        progress.forEach(one -> one.open().forEach(page -> restoreOpen(queue, one.partition(), page)));
        // the brokers may still know a hold from before these pages
        admin.queues()
                .holds()
                .holdForReopening(
                        queue,
                        progress.stream()
                                .filter(one -> !one.open().isEmpty())
                                .map(one -> Ids.offset(one.partition(), 0))
                                .toList());
    }

    private void restoreOpen(QueueRef queue, TopicPartition partition, ByteString page) {
        try {
            var _ = admin.queues()
                    .ask(queue.request()
                            .setRestoreOpen(RestoreOpen.newBuilder()
                                    .setPartition(Ids.toProto(partition))
                                    .setPage(OpenPage.parseFrom(page))));
        } catch (InvalidProtocolBufferException e) {
            throw new ProblemException(Fault.INVALID_BODY, "The page of open records is damaged.");
        }
    }

    /** The schedules that a backup has as bytes. */
    public static List<Schedule> schedules(List<ByteString> saved) {
        return saved.stream().map(one -> Ids.parse(Schedule.parser(), one)).toList();
    }

    /** Without what the restore from a folder sets anew. */
    public static Schedule withoutOwner(Schedule schedule) {
        return schedule.toBuilder()
                .clearBatch()
                .clearPrincipals()
                .clearClientAddress()
                .clearUser()
                .build();
    }

    /** The first offset that a saved queue still needs. */
    public static long firstNeeded(long position, List<ByteString> pages) {
        return pages.stream()
                .flatMap(page -> Ids.parse(OpenPage.parser(), page).getRunsList().stream())
                .mapToLong(run -> run.getRange().getFirst())
                .reduce(position, Math::min);
    }

    public static ByteString withoutReasons(ByteString page) {
        OpenPage.Builder changed = Ids.parse(OpenPage.parser(), page).toBuilder();
        changed.getRunsBuilderList().forEach(run -> run.getRangeBuilder().clearReason());
        changed.getOutcomesBuilder().getOutcomesBuilderList().forEach(JobOutcome.Builder::clearReason);
        return changed.build().toByteString();
    }
}
