package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Saves and restores the whole state of queues. Thread-safe; blocks, and throws problems. */
public record QueueBackups(QueueAdmin admin) implements QueueStates {
    /** Returns the queues defined in an image, which may belong to another cluster. */
    public static List<QueueRef> in(ClusterImage image) {
        return image.table(QueueCatalog.TABLE).rows().entrySet().stream()
                .map(row -> new QueueRef(
                        row.getKey(),
                        QueueKind.parse(Definition.parser(), row.getValue().toByteArray())))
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
    public List<ScheduleStatus> holdSchedules(QueueRef queue, int holdMs) {
        return admin.queues()
                .ask(queue.request().setHoldSchedulesMs(holdMs))
                .getDescription()
                .getSchedulesList();
    }

    @Override
    public void restore(
            QueueRef saved,
            List<String> topics,
            List<Progress> progress,
            Function<String, Optional<Long>> savedUntilMs) {
        boolean isNew = !admin.has(saved.name());
        Map<Long, ScheduleStatus> statuses = isNew
                ? Map.of()
                : admin.scheduleStatuses(admin.queues().catalog().get(saved.name()));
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
                        .build());
            }
            List<String> present = new QueueRef(saved.name(), next.build()).topics();
            for (Schedule one : saved.definition().getSchedulesList()) {
                boolean fits = next.getSchedulesCount() < Ids.MAX_SCHEDULES
                        || RestoredSchedules.named(next, one.getName()).isPresent();
                if (fits && topics.contains(one.getTopic()) && RestoredSchedules.isNewer(next, one)) {
                    RestoredSchedules.put(next, one);
                }
            }
            RestoredSchedules.continueAfter(
                    next,
                    one -> topics.contains(one.getTopic()) ? savedUntilMs.apply(one.getName()) : Optional.empty(),
                    statuses);
            topics.stream()
                    .filter(topic -> !present.contains(topic))
                    .forEach(topic -> next.addSourcesBuilder().setTopic(topic).setSince(next.getRevision()));
        });
        if (!progress.isEmpty()) {
            Seek.Builder seek = Seek.newBuilder().setIncludesCancelled(true).setRestores(true);
            progress.forEach(one -> seek.addOffsets(admin.seekTo(one.partition(), one.position())));
            var _ = admin.queues().seek(queue, seek.build());
        }
        progress.forEach(one -> one.open().forEach(page -> restoreOpen(queue, one.partition(), page)));
    }

    public Reply restoreOpen(QueueRef queue, TopicPartition partition, ByteString page) {
        try {
            return admin.queues()
                    .ask(queue.request()
                            .setRestoreOpen(RestoreOpen.newBuilder()
                                    .setPartition(Ids.toProto(partition))
                                    .setPage(OpenPage.parseFrom(page))));
        } catch (InvalidProtocolBufferException e) {
            throw new ProblemException(Fault.INVALID_BODY, "The page of open records is damaged.");
        }
    }

    /** The definitions of the schedules that write to a topic, without what a restore sets anew. */
    public static Definition schedules(QueueRef queue, String topic) {
        Definition.Builder saved = Definition.newBuilder()
                .addAllDeletedSchedules(queue.definition().getDeletedSchedulesList());
        queue.definition().getSchedulesList().stream()
                .filter(one -> one.getTopic().equals(topic))
                .forEach(one -> saved.addSchedules(one.toBuilder()
                        .clearBatch()
                        .clearPrincipals()
                        .clearClientAddress()
                        .clearUser()));
        return saved.build();
    }

    /** The first offset that a saved queue still needs. */
    public static long firstNeeded(long position, List<ByteString> pages) {
        return pages.stream()
                .flatMap(page -> QueueKind.parse(OpenPage.parser(), page.toByteArray()).getRunsList().stream())
                .mapToLong(run -> run.getRange().getFirst())
                .reduce(position, Math::min);
    }

    public static ByteString withoutReasons(ByteString page) {
        OpenPage.Builder changed = QueueKind.parse(OpenPage.parser(), page.toByteArray()).toBuilder();
        changed.getRunsBuilderList().forEach(run -> run.getRangeBuilder().clearReason());
        return changed.build().toByteString();
    }
}
