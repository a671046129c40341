package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

final class ApiRightsTest {
    private static final List<String> ALICE = List.of("User:alice");
    private static final String HOST = "10.0.0.1";
    private static final Resource ORDERS = new Resource(ResourceType.TOPIC, "orders");
    private static final Resource PAYMENTS = new Resource(ResourceType.TOPIC, "payments");

    private static ApiRights rights(ApiKeys api) {
        try (WholeKafkaNode node = new WholeKafkaNode()) {
            return node.apis.rights(api);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void topicIsCreatedWithPermissionForItsName() {
        AclRule create = allow(AclOperation.CREATE, ORDERS);
        assertThat(decide(ApiKeys.CREATE_TOPICS, create, ORDERS), is(new Verdict.Matched(create)));
        assertThat(
                decide(ApiKeys.CREATE_TOPICS, create, PAYMENTS),
                is(new Verdict.Missing(AclOperation.CREATE, PAYMENTS)));
    }

    @Test
    void anyTopicIsCreatedWithPermissionForTheCluster() {
        AclRule create = allow(AclOperation.CREATE, Resource.CLUSTER);
        assertThat(decide(ApiKeys.CREATE_TOPICS, create, PAYMENTS), is(new Verdict.Matched(create)));
    }

    /** It needs no permission for the cluster, although the operation for it has a name of its own (KIP-679). */
    @Test
    void idempotentProducerNeedsOnlyATopicToWriteTo() {
        AclRule write = allow(AclOperation.WRITE, ORDERS);
        ApiRights rights = rights(ApiKeys.INIT_PRODUCER_ID);
        assertThat(rights.decideAny(rules(write), ALICE, HOST, ResourceType.TOPIC), is(new Verdict.Matched(write)));
        AclRule read = allow(AclOperation.READ, ORDERS);
        assertThat(
                rights.decideAny(rules(read), ALICE, HOST, ResourceType.TOPIC),
                is(new Verdict.Missing(AclOperation.WRITE, Resource.all(ResourceType.TOPIC))));
    }

    @Test
    void transactionalProducerNeedsItsTransactionalId() {
        AclRule idempotent = allow(AclOperation.IDEMPOTENT_WRITE, Resource.CLUSTER);
        Resource id = new Resource(ResourceType.TRANSACTIONAL_ID, "billing");
        assertThat(decide(ApiKeys.INIT_PRODUCER_ID, idempotent, id), is(new Verdict.Missing(AclOperation.WRITE, id)));
    }

    private static Verdict decide(ApiKeys api, AclRule acl, Resource resource) {
        return rights(api).decide(rules(acl), ALICE, HOST, resource);
    }

    private static AccessRules rules(AclRule acl) {
        return new AccessRules(AclIndex.empty().plus(acl), Set.of(), false);
    }

    private static AclRule allow(AclOperation operation, Resource resource) {
        return new AclRule(
                resource, PatternType.LITERAL, ALICE.getFirst(), AclRule.ANY_HOST, operation, Permission.ALLOW);
    }
}
