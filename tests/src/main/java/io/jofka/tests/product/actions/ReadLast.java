package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Reads the last two records of a partition, wherever markers and compaction have left gaps. */
final class ReadLast extends Action {
    ReadLast() {
        super(Kind.BASIC, 6, Parameter.TOPIC, Parameter.PARTITION);
    }

    @Override
    public void run(World world, Step step) {
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            int partition = step.number("partition") % topic.partitions();
            RestReads.awaitEndedTransactions(world, topic);
            String path =
                    "/topics/" + topic.name() + "/partitions/" + partition + "/records?maxBytes=4000000&offset=-2";
            List<RecordFacts> read = world.api()
                    .get(path)
                    .path("records")
                    .valueStream()
                    .map(record -> topic.observeCurrent(RestReads.seen(record)))
                    .toList();
            List<RecordFacts> required = topic.required().stream()
                    .filter(record -> record.partition() == partition)
                    .toList();
            // a page may end early, so only its start is checked
            long start = read.isEmpty() ? Long.MAX_VALUE : read.getFirst().offset();
            long skipped =
                    required.stream().filter(record -> record.offset() < start).count();
            long later = topic.countFrom(partition, start);
            Rule.ANSWER.check(skipped == 0 || later >= 2, () -> path + " has returned only " + read);
        });
    }
}
