package io.jofka.node.kafka;

import io.jofka.node.admin.TestAdmin;
import io.jofka.node.groups.Groups;
import io.jofka.node.queues.NoQueues;
import io.jofka.node.records.kafka.RecordApis;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.transactions.Transactions;
import java.io.IOException;
import java.util.List;

/** A Kafka listener with the APIs of all features. */
final class WholeKafkaNode extends TestNode {
    final FakeGroups groups = new FakeGroups(cluster);
    final FakeTransactions transactions = new FakeTransactions(cluster);

    WholeKafkaNode() throws IOException {
        this(KafkaLimits.defaults());
    }

    WholeKafkaNode(KafkaLimits limits) throws IOException {
        this(limits, List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0)));
    }

    WholeKafkaNode(KafkaLimits limits, List<BindAddress> binds) throws IOException {
        this(limits, binds, Enforcement.NONE);
    }

    WholeKafkaNode(KafkaLimits limits, List<BindAddress> binds, Enforcement enforcement) throws IOException {
        this(limits, binds, enforcement, ExternalAuthentication.NONE);
    }

    WholeKafkaNode(
            KafkaLimits limits, List<BindAddress> binds, Enforcement enforcement, ExternalAuthentication attestations)
            throws IOException {
        super(limits, binds, enforcement, attestations);
        with(_ -> {
            extensions.kafkaApis(RecordApis.of(platform));
            TestAdmin.serve(platform, extensions);
            Groups.serve(platform, extensions, groups);
            Transactions.serveKafka(platform, extensions, transactions, groups);
            NoQueues.serve(platform, extensions, groups);
        });
    }
}
