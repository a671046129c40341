package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.Map;
import java.util.Optional;

/** Changes retention, compaction and tiering. A topic that is tiered stays so, and cannot become compacted. */
final class ConfigureTopic extends Action {
    ConfigureTopic() {
        super(Kind.OPTIONAL, 8, CleanupSettings.PARAMETERS);
    }

    @Override
    public void run(World world, Step step) {
        Optional<TopicFacts> topic = world.model().topic(step.text("topic"));
        TopicFacts.Cleanup asked = CleanupSettings.of(step);
        boolean isTiered = asked.isTiered()
                || topic.filter(facts -> facts.cleanup().isTiered()).isPresent();
        var cleanup = new TopicFacts.Cleanup(asked.deletes(), asked.retentionMs(), asked.compacts(), isTiered);
        Response response = world.api()
                .change(Request.patch(
                        "/topics/" + step.text("topic") + "/configs",
                        Map.of("configs", CleanupSettings.configs(step, cleanup))));
        response.expect(
                topic.isPresent() && !(isTiered && cleanup.compacts()), "unknown-topic-or-partition|invalid-config");
        if (response.isOk()) {
            topic.orElseThrow().configure(cleanup);
            world.model().noteChange();
        }
    }
}
