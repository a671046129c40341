package io.jofka.node.queues.coordinator;

import io.jofka.api.batch.Murmur2;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.DeletedSchedule;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads and changes the schedules of a queue at its coordinator. Blocks, and throws problems. */
public record QueueSchedules(QueueAdmin admin, QueueRef queue) {
    /** How many deletions a queue remembers. */
    public static final int MAX_DELETED = 1_000;

    public static boolean mayExist(Definition queue) {
        return queue.getHasSchedules() || queue.getSchedulesCount() > 0;
    }

    /** When a schedule of this name was last deleted, or 0. */
    public static long deletedMs(Definition queue, String name) {
        return queue.getDeletedSchedulesList().stream()
                .filter(one -> one.getNameHash() == hash(name))
                .mapToLong(DeletedSchedule::getTimeMs)
                .max()
                .orElse(0);
    }

    private static int hash(String name) {
        return Murmur2.hash(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Why a restore gives the queue neither the saved schedule nor its progress. */
    public static Optional<String> obstacle(Definition queue, Schedule saved, Optional<Schedule> live) {
        return live.isPresent()
                ? live.filter(one -> !one.getTopic().equals(saved.getTopic()))
                        .map(one -> "a schedule of that name writes to topic " + one.getTopic())
                : Optional.of("it was deleted after the backup")
                        .filter(_ -> deletedMs(queue, saved.getName()) > saved.getChangedMs());
    }

    /** The schedules from this name on. */
    public Reply page(String first) {
        return mayExist(queue.definition())
                ? admin.queues().ask(queue.request().setListSchedules(first))
                : Reply.getDefaultInstance();
    }

    public List<Schedule> all() {
        List<Schedule> all = new ArrayList<>();
        String next = "";
        do {
            Reply page = page(next);
            page.getSchedulesList().forEach(view -> all.add(view.getSchedule()));
            next = page.getNextSchedule();
        } while (!next.isEmpty());
        return all;
    }

    public Optional<Schedule> find(String name) {
        return admin.queues().ask(queue.request().setGetSchedule(name)).getSchedulesList().stream()
                .map(ScheduleView::getSchedule)
                .findFirst();
    }

    /** Sends a request that changes a schedule. */
    public Reply change(UnaryOperator<Request.Builder> change) {
        QueueRef marked = queue.definition().getHasSchedules()
                ? queue
                : admin.change(queue.name(), false, next -> next.setHasSchedules(true));
        if (marked.definition().getSchedulesCount() > 0) {
            // once the coordinator has answered for this revision, it has stored those of format 2 as records
            var _ = new QueueSchedules(admin, marked).find("");
            marked = admin.change(queue.name(), false, Definition.Builder::clearSchedules);
        }
        return admin.queues().ask(change.apply(marked.request()));
    }

    public QueueRef delete(String name) {
        var _ = change(request -> request.setDeleteSchedule(name));
        DeletedSchedule deleted = DeletedSchedule.newBuilder()
                .setNameHash(hash(name))
                .setTimeMs(admin.platform().clock().wallMs())
                .build();
        return admin.change(queue.name(), false, next -> {
            List<DeletedSchedule> all = Stream.concat(next.getDeletedSchedulesList().stream(), Stream.of(deleted))
                    .distinct()
                    .sorted(Comparator.comparingLong(DeletedSchedule::getTimeMs))
                    .toList();
            next.clearDeletedSchedules()
                    .addAllDeletedSchedules(all.subList(Math.max(0, all.size() - MAX_DELETED), all.size()));
        });
    }
}
