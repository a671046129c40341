package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.records.kafka.PlainData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends every API in every version with and without the permissions that {@link ApiRights} lists: an API whose handler
 * does not ask for one of them fails here.
 */
final class AccessMatrixTest {
    private static final Set<Errors> DENIED = EnumSet.of(
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED);

    /** Lists leave out what the client may not see. */
    private static final Set<ApiKeys> LISTS = EnumSet.of(ApiKeys.LIST_GROUPS, ApiKeys.LIST_TRANSACTIONS);

    /** Identify topics by id, from version 13 on. */
    private static final Set<ApiKeys> BY_ID = EnumSet.of(ApiKeys.PRODUCE, ApiKeys.FETCH);

    /** Rights that no sample needs: the fake coordinators have no open transactions and no members. */
    private static final Map<ApiKeys, Set<ResourceType>> UNTESTED = Map.of(
            ApiKeys.PRODUCE, Set.of(ResourceType.TRANSACTIONAL_ID),
            ApiKeys.DESCRIBE_TRANSACTIONS, Set.of(ResourceType.TOPIC),
            ApiKeys.CONSUMER_GROUP_DESCRIBE, Set.of(ResourceType.TOPIC),
            ApiKeys.SHARE_GROUP_DESCRIBE, Set.of(ResourceType.TOPIC),
            ApiKeys.DESCRIBE_CONFIGS, Set.of(ResourceType.GROUP),
            ApiKeys.ALTER_CONFIGS, Set.of(ResourceType.GROUP, ResourceType.CLUSTER),
            ApiKeys.INCREMENTAL_ALTER_CONFIGS, Set.of(ResourceType.GROUP, ResourceType.CLUSTER));

    private WholeKafkaNode node;
    private Samples samples;

    @BeforeEach
    void open() throws IOException {
        node = new WholeKafkaNode();
        node.cluster.add("t", 2, Map.of());
        node.cluster.configure("", Map.of("security.mode", "enforce"));
        samples = new Samples(node.cluster);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    /** Permits exactly the operations of an API, on resources of these types. */
    private void permit(ApiKeys api, Set<ResourceType> types) {
        var _ = node.cluster.access.deleteAcls(List.of(AclFilter.ALL), false, 1);
        for (ResourceType type : types) {
            allow(node.apis.rights(api).operation(type), type);
        }
        if (api == ApiKeys.METADATA && !types.isEmpty()) {
            // old versions create the topic
            allow(AclOperation.CREATE, ResourceType.TOPIC);
        }
    }

    private void allow(AclOperation operation, ResourceType type) {
        allow(operation, type == ResourceType.CLUSTER ? Resource.CLUSTER : Resource.all(type));
    }

    private void allow(AclOperation operation, Resource resource) {
        var _ = node.cluster.access.createAcls(
                List.of(new AclRule(
                        resource, PatternType.LITERAL, "User:ANONYMOUS", "127.0.0.1", operation, Permission.ALLOW)),
                1);
    }

    /** Whether a request is denied, in part or as a whole. */
    private boolean isDenied(ApiKeys api, int version, ApiMessage request) {
        node.denials.clear();
        try (Wire wire = node.connect()) {
            List<Errors> errors = wire.errors(api, version, request);
            boolean fits = node.denials.isEmpty()
                    ? errors.stream().noneMatch(DENIED::contains)
                    : !errors.isEmpty() || isSilent(api, version);
            assertThat(api + " v" + version + " answers " + errors + " to " + node.denials, fits, is(true));
            return !node.denials.isEmpty();
        } catch (IOException e) {
            throw new AssertionError(api + " v" + version + " has no answer, denials " + node.denials, e);
        }
    }

    /** The response has no field for the error and is empty, or Kafka's class does not count the error. */
    private static boolean isSilent(ApiKeys api, int version) {
        return (api == ApiKeys.DESCRIBE_LOG_DIRS && version < 3) || api == ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
    }

    @Test
    void everyPermissionOfEveryApiIsNeededAndAllTogetherSuffice() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (ServedApi<?> api : node.apis.all()) {
            ApiKeys key = api.key();
            Set<ResourceType> types = node.apis.rights(key).byType().keySet();
            Set<ResourceType> needed = EnumSet.noneOf(ResourceType.class);
            for (int version = api.oldestVersion(); version <= api.newestVersion(); version++) {
                for (String topic : List.of("t", "absent")) {
                    permit(key, types);
                    if (isDenied(key, version, samples.of(key, version, topic))) {
                        wrong.add(key + " v" + version + " is denied with all permissions: " + node.denials);
                    }
                    permit(key, Set.of());
                    // an id that does not exist gives nothing away
                    boolean byUnknownId = topic.equals("absent") && version >= 13 && BY_ID.contains(key);
                    boolean open = types.isEmpty() || LISTS.contains(key) || byUnknownId;
                    if (isDenied(key, version, samples.of(key, version, topic)) == open) {
                        wrong.add(key + " v" + version + " for " + topic + (open ? " needs" : " needs no")
                                + " permission");
                    }
                    for (ResourceType type : types) {
                        Set<ResourceType> others = EnumSet.copyOf(types);
                        others.remove(type);
                        permit(key, others);
                        if (isDenied(key, version, samples.of(key, version, topic))) {
                            needed.add(type);
                        }
                    }
                }
            }
            needed.addAll(UNTESTED.getOrDefault(key, Set.of()));
            if (!needed.equals(types) && !LISTS.contains(key)) {
                wrong.add(key + " asks for " + needed + " of " + types);
            }
        }
        assertThat(wrong, empty());
    }

    @Test
    void aDeniedRequestBeginsNoneOfItsTransactions() throws IOException {
        allow(AclOperation.WRITE, ResourceType.TOPIC);
        allow(AclOperation.WRITE, new Resource(ResourceType.TRANSACTIONAL_ID, "mine"));
        try (Wire wire = node.connect()) {
            InitProducerIdResponseData owner = wire.call(
                    InitProducerIdResponseData.class,
                    ApiKeys.INIT_PRODUCER_ID,
                    4,
                    new InitProducerIdRequestData().setTransactionalId("mine").setTransactionTimeoutMs(60_000));
            AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
            for (String id : List.of("mine", "another")) {
                AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
                topics.add(new AddPartitionsToTxnTopic().setName("t").setPartitions(List.of(0)));
                request.transactions()
                        .add(new AddPartitionsToTxnTransaction()
                                .setTransactionalId(id)
                                .setProducerId(owner.producerId())
                                .setProducerEpoch(owner.producerEpoch())
                                .setTopics(topics));
            }
            assertThat(
                    wire.errors(ApiKeys.ADD_PARTITIONS_TO_TXN, 4, request),
                    hasItem(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
            DescribeTransactionsResponseData described = wire.call(
                    DescribeTransactionsResponseData.class,
                    ApiKeys.DESCRIBE_TRANSACTIONS,
                    0,
                    new DescribeTransactionsRequestData().setTransactionalIds(List.of("mine")));
            assertThat(described.transactionStates().getFirst().transactionState(), is("Empty"));
        }
    }

    @Test
    void deletingATopicByIdNeedsTheRightForItsName() throws IOException {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData()
                .setTimeoutMs(60_000)
                .setTopics(List.of(new DeleteTopicState().setTopicId(PlainData.id(node.cluster, "t"))));
        allow(AclOperation.DELETE, new Resource(ResourceType.TOPIC, "another"));
        try (Wire wire = node.connect()) {
            assertThat(wire.errors(ApiKeys.DELETE_TOPICS, 6, request), contains(Errors.TOPIC_AUTHORIZATION_FAILED));
            assertThat(node.cluster.current().topic("t").isPresent(), is(true));

            allow(AclOperation.DELETE, new Resource(ResourceType.TOPIC, "t"));

            assertThat(wire.errors(ApiKeys.DELETE_TOPICS, 6, request), empty());
            assertThat(node.cluster.current().topic("t").isPresent(), is(false));
        }
    }

    @Test
    void anOpenConnectionLosesARightWhenItsAclIsDeleted() throws IOException {
        permit(ApiKeys.PRODUCE, Set.of(ResourceType.TOPIC));
        try (Wire wire = node.connect()) {
            assertThat(wire.errors(ApiKeys.PRODUCE, 9, samples.of(ApiKeys.PRODUCE, 9, "t")), empty());

            permit(ApiKeys.PRODUCE, Set.of());

            assertThat(
                    wire.errors(ApiKeys.PRODUCE, 9, samples.of(ApiKeys.PRODUCE, 9, "t")),
                    hasItem(Errors.TOPIC_AUTHORIZATION_FAILED));
        }
    }

    /** Whoever may change users could otherwise log in as a super user. */
    @Test
    void nobodyButASuperUserChangesASuperUser() throws IOException {
        allow(AclOperation.ALTER, ResourceType.CLUSTER);
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData();
        for (String user : List.of("ann", "root")) {
            request.upsertions()
                    .add(new ScramCredentialUpsertion()
                            .setName(user)
                            .setMechanism((byte) 1)
                            .setIterations(4_096)
                            .setSalt(new byte[16])
                            .setSaltedPassword(new byte[32]));
        }
        try (Wire wire = node.connect()) {
            Map<String, Errors> results = wire
                    .call(AlterUserScramCredentialsResponseData.class, ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, request)
                    .results()
                    .stream()
                    .collect(Collectors.toMap(
                            AlterUserScramCredentialsResult::user, result -> Errors.forCode(result.errorCode())));
            assertThat(results, is(Map.of("ann", Errors.NONE, "root", Errors.CLUSTER_AUTHORIZATION_FAILED)));
        }
        assertThat(node.users.get().names(), contains("ann"));
    }

    @Test
    void withoutEnforcementNothingIsDenied() throws IOException {
        node.cluster.configure("", Map.of("security.mode", "observe"));
        ApiMessage request = samples.of(ApiKeys.PRODUCE, 9, "t");
        node.denials.clear();
        try (Wire wire = node.connect()) {
            assertThat(wire.errors(ApiKeys.PRODUCE, 9, request), is(List.of()));
        }
        assertThat("the denial is reported", node.denials, not(empty()));
        assertThat(node.denials.getFirst().rejected(), is(false));
    }
}
