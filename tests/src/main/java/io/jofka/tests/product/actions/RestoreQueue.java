package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.model.BackupFacts;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Takes a queue back to its last backup in the store. Its jobs then have the states and outcomes of that time. */
final class RestoreQueue extends JobAction {
    RestoreQueue() {
        super(4);
    }

    @Override
    void run(World world, Step step, QueueFacts queue, TopicFacts topic) {
        Optional<BackupFacts> found = world.model().backups().reversed().stream()
                .filter(one -> one.folder().isEmpty()
                        && one.time().isAfter(world.calendar().instant().minus(Restore.KEEP)))
                .findFirst()
                .filter(one -> one.outcomes().containsKey(List.of(queue, topic)));
        if (found.isEmpty()) {
            return;
        }
        world.site().settle();
        RestJobWorker.awaitIdle(world, queue);
        Map<String, Object> spec = Map.of(
                "backup",
                Map.of("at", found.get().time().toString()),
                "queues",
                List.of(queue.name()),
                "acceptLoss",
                true);
        world.api().change(Request.post("/backups/restore", spec)).orFail();
        queue.reopenAllBut(Objects.requireNonNull(found.get().outcomes().get(List.of(queue, topic))));
        world.api()
                .change(Request.put("/queues/" + queue.name(), Map.of("configs", Map.of("queue.paused", false))))
                .orFail();
    }
}
