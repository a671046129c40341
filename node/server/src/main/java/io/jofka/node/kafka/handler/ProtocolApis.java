package io.jofka.node.kafka.handler;

import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.ResourceType.GROUP;
import static io.jofka.node.access.ResourceType.TRANSACTIONAL_ID;
import static io.jofka.node.kafka.ApiRights.NOTHING;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.ApiTable;
import io.jofka.node.kafka.ServedApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The Kafka APIs of the platform itself: versions, logins, and finding a coordinator. */
public final class ProtocolApis {
    /** Feature levels of Kafka 4.4, from which tools derive the capabilities of a cluster. They cannot be changed. */
    public static final Map<String, Short> FEATURE_LEVELS = Map.of(
            "metadata.version",
            (short) 33,
            "group.version",
            (short) 1,
            "transaction.version",
            (short) 2,
            "streams.version",
            (short) 1,
            "share.version",
            (short) 2);

    private ProtocolApis() {}

    /** Adds them to the APIs of the features. ApiVersions lists exactly the result. */
    public static ApiTable with(
            List<ServedApi<?>> ofFeatures, Map<Byte, CoordinatorKeyType> keyTypes, int nodeId, MetadataImages images) {
        List<ServedApi<?>> apis = new ArrayList<>(ofFeatures);
        apis.addAll(SaslHandlers.all());
        apis.add(new ServedApi<FindCoordinatorRequestData>(
                ApiKeys.FIND_COORDINATOR,
                needs(GROUP, DESCRIBE).and(TRANSACTIONAL_ID, DESCRIBE),
                FindCoordinatorRequestData::new,
                new FindCoordinatorHandler(keyTypes, images)::handle,
                "groups and transactional ids"));
        ApiVersionsHandler versions = new ApiVersionsHandler(apis, nodeId, images);
        apis.add(new ServedApi<ApiVersionsRequestData>(
                ApiKeys.API_VERSIONS,
                NOTHING,
                ApiVersionsHandler::read,
                versions::handle,
                "announces exactly this table, and the features metadata.version, group.version,"
                        + " transaction.version, streams.version and share.version of Kafka 4.4"));
        return new ApiTable(apis);
    }
}
