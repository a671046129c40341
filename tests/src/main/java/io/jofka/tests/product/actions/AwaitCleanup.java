package io.jofka.tests.product.actions;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;

/** Waits until retention and compaction have removed all that is due, and until tiered topics are uploaded. */
final class AwaitCleanup extends Action {
    AwaitCleanup() {
        super(Kind.BASIC, 8);
    }

    @Override
    public void run(World world, Step step) {
        world.site().settle();
        for (TopicFacts topic : world.model().topics()) {
            if (topic.isBeingCleaned()
                    && !topic.hasRunningTransaction()
                    && !world.model().isInQueue(topic)) {
                List<RecordFacts> due = new ArrayList<>();
                world.site().eventually(Rule.CLEANUP, () -> topic.name() + " still has " + due, () -> {
                    due.clear();
                    RestReads.all(world, topic, "").stream()
                            .filter(record -> topic.isDue(record, world.site().recoveredMs()))
                            .forEach(due::add);
                    return due.isEmpty();
                });
            }
            if (topic.cleanup().isTiered() && !topic.hasRunningTransaction()) {
                String path = "/topics/" + topic.name() + "/partitions";
                world.site()
                        .eventually(
                                Rule.CLEANUP,
                                () -> "records are not uploaded: " + world.api().get(path),
                                () -> world.api()
                                        .get(path)
                                        .path("items")
                                        .valueStream()
                                        .allMatch(AwaitCleanup::isUploaded));
            }
        }
    }

    private static boolean isUploaded(JsonNode partition) {
        return Math.max(
                        partition.path("remoteEndOffset").asLong(),
                        partition.path("logStartOffset").asLong())
                >= partition.path("highWatermark").asLong();
    }
}
