package io.jofka.node.transactions.kafka;

import static io.jofka.node.access.AclOperation.ALTER;
import static io.jofka.node.access.AclOperation.CLUSTER_ACTION;
import static io.jofka.node.access.AclOperation.IDEMPOTENT_WRITE;
import static io.jofka.node.access.AclOperation.READ;
import static io.jofka.node.access.AclOperation.WRITE;
import static io.jofka.node.access.ResourceType.CLUSTER;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TOPIC;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.kafka.GroupService;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.server.Platform;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The Kafka APIs of idempotent and transactional producers. */
public final class TransactionApis {
    private TransactionApis() {}

    public static List<ServedApi<?>> of(Platform platform, TransactionalProducers transactions, ConsumerGroups groups) {
        WriteTxnMarkersHandler markers = new WriteTxnMarkersHandler(transactions, platform.images(), platform.nodeId());
        List<ServedApi<?>> apis = new ArrayList<>(List.of(
                new ServedApi<InitProducerIdRequestData>(
                        ApiKeys.INIT_PRODUCER_ID,
                        needs(TOPIC, WRITE, IDEMPOTENT_WRITE).and(TRANSACTIONAL_ID, WRITE),
                        InitProducerIdRequestData::new,
                        new InitProducerIdHandler(platform.producerIds(), transactions)::handle,
                        ""),
                new ServedApi<TxnOffsetCommitRequestData>(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        needs(TRANSACTIONAL_ID, WRITE).and(GROUP, READ).and(TOPIC, READ),
                        TxnOffsetCommitRequestData::new,
                        new TxnOffsetCommitHandler(new GroupService(groups), transactions, platform.images())::handle,
                        ""),
                new ServedApi<WriteTxnMarkersRequestData>(
                        ApiKeys.WRITE_TXN_MARKERS,
                        needs(CLUSTER, CLUSTER_ACTION, ALTER),
                        WriteTxnMarkersRequestData::new,
                        (request, _) -> markers.handle(request),
                        "ends transactions that no coordinator knows")));
        apis.addAll(new TransactionHandlers(transactions, platform.images()).all());
        apis.addAll(new TransactionAdminHandlers(transactions, platform.images(), platform.clock()).all());
        return apis;
    }
}
