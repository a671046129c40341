package io.jofka.node.admin.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.admin.TestAdmin;
import io.jofka.node.kafka.FakeAdmin;
import io.jofka.node.kafka.FakeCluster;
import io.jofka.node.kafka.FakeQuorum;
import io.jofka.node.kafka.TestNode;
import io.jofka.node.kafka.Wire;
import java.io.IOException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What operators change with Kafka's tools: features, voters and nodes. */
final class OperationsTest {
    private static final Uuid DIRECTORY =
            new Uuid(FakeQuorum.DIRECTORY.getMostSignificantBits(), FakeQuorum.DIRECTORY.getLeastSignificantBits());

    private TestNode node;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode().with(it -> TestAdmin.serve(it.platform, it.extensions));
        wire = node.connect();
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        node.close();
    }

    private Errors update(int version, String feature, int level) throws IOException {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates().add(new FeatureUpdateKey().setFeature(feature).setMaxVersionLevel((short) level));
        UpdateFeaturesResponseData response =
                wire.call(UpdateFeaturesResponseData.class, ApiKeys.UPDATE_FEATURES, version, request);
        return Errors.forCode(response.errorCode());
    }

    @Test
    void featuresStayAtTheLevelsTheyHave() throws IOException {
        for (int version : new int[] {0, 1, 2}) {
            assertThat(update(version, "metadata.version", 33), is(Errors.NONE));
            assertThat(update(version, "metadata.version", 32), is(Errors.INVALID_UPDATE_VERSION));
            assertThat(update(version, "kraft.version", 0), is(Errors.NONE));
            assertThat(update(version, "kraft.version", 1), is(Errors.INVALID_UPDATE_VERSION));
        }
    }

    private Errors unregister(int broker) throws IOException {
        return Errors.forCode(wire.call(
                        UnregisterBrokerResponseData.class,
                        ApiKeys.UNREGISTER_BROKER,
                        0,
                        new UnregisterBrokerRequestData().setBrokerId(broker))
                .errorCode());
    }

    @Test
    void aBrokerThatIsGoneIsForgottenAndOneThatRunsIsNot() throws IOException {
        assertThat(unregister(FakeAdmin.GONE), is(Errors.NONE));
        assertThat(unregister(FakeCluster.NODE), is(Errors.DUPLICATE_BROKER_REGISTRATION));
        assertThat(unregister(99), is(Errors.BROKER_ID_NOT_REGISTERED));
    }

    private Errors add(String cluster, int voter, Uuid directory) throws IOException {
        AddRaftVoterRequestData request = new AddRaftVoterRequestData()
                .setClusterId(cluster)
                .setVoterId(voter)
                .setVoterDirectoryId(directory);
        return Errors.forCode(wire.call(AddRaftVoterResponseData.class, ApiKeys.ADD_RAFT_VOTER, 0, request)
                .errorCode());
    }

    private Errors remove(int voter, Uuid directory) throws IOException {
        RemoveRaftVoterRequestData request = new RemoveRaftVoterRequestData()
                .setClusterId(null)
                .setVoterId(voter)
                .setVoterDirectoryId(directory);
        return Errors.forCode(wire.call(RemoveRaftVoterResponseData.class, ApiKeys.REMOVE_RAFT_VOTER, 0, request)
                .errorCode());
    }

    @Test
    void votersAreThoseThatHaveTheFolder() throws IOException {
        Errors asked = Errors.forCode(io.jofka.api.fault.Fault.NOT_IMPLEMENTED.kafkaCode());
        assertThat("the quorum decides", add("test-cluster-id-000000", 4, DIRECTORY), is(asked));
        assertThat("the quorum decides", remove(2, DIRECTORY), is(asked));
        assertThat(add("another", 4, DIRECTORY), is(Errors.INCONSISTENT_CLUSTER_ID));
        assertThat(add("test-cluster-id-000000", 2, DIRECTORY), is(Errors.DUPLICATE_VOTER));
        assertThat(add("test-cluster-id-000000", 4, new Uuid(1, 1)), is(Errors.INVALID_REQUEST));
        assertThat(remove(2, new Uuid(1, 1)), is(Errors.VOTER_NOT_FOUND));
        assertThat(remove(4, DIRECTORY), is(Errors.VOTER_NOT_FOUND));
    }
}
