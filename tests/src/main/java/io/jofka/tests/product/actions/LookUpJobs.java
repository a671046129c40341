package io.jofka.tests.product.actions;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.List;

/** While its topic has a record, a queue says what has become of it, and when. */
final class LookUpJobs extends JobAction {
    private static final int MAX_JOBS = 12;

    LookUpJobs() {
        super(5);
    }

    @Override
    void run(World world, Step step, QueueFacts queue, TopicFacts topic) {
        List<RecordFacts> jobs =
                topic.required().stream().filter(job -> job.offset() >= 0).toList();
        for (int i = 0; i < jobs.size(); i += Math.ceilDiv(jobs.size(), MAX_JOBS)) {
            JsonNode status = RestJobWorker.lookUp(world, queue, jobs.get(i));
            queue.checkState(jobs.get(i), status.path("state").asText(status.toString()), status.has("time"));
        }
    }
}
