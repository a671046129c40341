package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/** Cancels the last job that a queue owes, by its address or with all others of its key. Only a lock protects a job. */
final class CancelJobs extends JobAction {
    CancelJobs() {
        super(5, Parameter.optional("by", "address", "key"));
    }

    @Override
    void run(World world, Step step, QueueFacts queue, TopicFacts topic) {
        List<RecordFacts> owed =
                queue.owed(topic).stream().filter(job -> job.offset() >= 0).toList();
        if (owed.isEmpty()) {
            return;
        }
        RecordFacts last = owed.getLast();
        String key = step.is("by", "key") ? last.key() : null;
        // a late attempt would cancel later jobs with the key
        Response response = world.api()
                .change(Request.post(
                        "/queues/" + queue.name() + "/discard",
                        key == null
                                ? Map.of(
                                        "records",
                                        List.of(Map.of(
                                                "topic",
                                                topic.name(),
                                                "partition",
                                                last.partition(),
                                                "offset",
                                                last.offset())))
                                : Map.of("key", key)));
        boolean metLock = response.json().has("locked")
                || response.json().path("detail").asText().contains("is locked");
        response.expect(!metLock || key != null, "invalid-body");
        if (key != null) {
            // settles the records whose offsets are unknown
            var _ = RestReads.all(world, topic, "");
        }
        for (RecordFacts job : key == null ? List.of(last) : queue.mayBeOpen(topic, key)) {
            String state = RestJobWorker.lookUp(world, queue, job).path("state").asText();
            if (state.equals("cancelled")) {
                queue.end(job, state);
            }
            Rule.ANSWER.check(
                    state.equals("cancelled") || metLock || !owed.contains(job),
                    () -> job + " is " + state + " after " + response);
        }
    }
}
