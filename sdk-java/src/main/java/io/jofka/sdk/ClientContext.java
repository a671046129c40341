package io.jofka.sdk;

import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.TaggedMeter;
import java.util.Map;

/** What the producers, consumers, listeners and workers of one client share. */
record ClientContext(
        Nodes nodes,
        TopicLeaders topics,
        Admin admin,
        SchemaConversions schemas,
        DelayChecks delays,
        ClientMetrics metrics) {
    static ClientContext of(Nodes nodes, ClientMetrics metrics) {
        Admin admin = new Admin(nodes);
        return new ClientContext(
                nodes,
                new TopicLeaders(nodes),
                admin,
                new SchemaConversions(nodes, admin),
                new DelayChecks(nodes),
                metrics);
    }

    /** @param outcome as listed at {@link TaggedMeter#HANDLER_RECORDS} */
    void countHandled(String group, String topic, String outcome, int records) {
        if (records > 0) {
            metrics.count(
                    TaggedMeter.HANDLER_RECORDS, Map.of("group", group, "topic", topic, "outcome", outcome), records);
        }
    }
}
