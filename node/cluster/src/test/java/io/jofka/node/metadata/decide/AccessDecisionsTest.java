package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclFilter.NameMatch;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.CreateAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.NodeImage;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class AccessDecisionsTest {
    private static final QuotaEntity ANN = QuotaEntity.ofClient(Match.named("ann"), Match.IGNORED);

    private final MachineFixture cluster = new MachineFixture().nodes(3);

    private static AclRule acl(String principal, String topic) {
        return new AclRule(
                new Resource(ResourceType.TOPIC, topic),
                PatternType.LITERAL,
                principal,
                AclRule.ANY_HOST,
                AclOperation.READ,
                Permission.ALLOW);
    }

    private Outcome<Integer> create(AclRule acl) {
        return cluster.run(new CreateAcls(List.of(acl))).getFirst();
    }

    private Outcome<Integer> limit(QuotaEntity entity, QuotaKey key, OptionalDouble rate) {
        return cluster.run(new AlterQuotas(List.of(new QuotaChange(entity, new TreeMap<>(Map.of(key, rate))))))
                .getFirst();
    }

    @Test
    void anAclThatExistsIsNotWrittenAgain() {
        assertThat(MachineFixture.accepted(create(acl("User:ann", "a"))), is(1));
        int records = cluster.log.size();

        assertThat(MachineFixture.accepted(create(acl("User:ann", "a"))), is(0));

        assertThat(cluster.log.size(), is(records));
        assertThat(cluster.image.access().acls().find(AclFilter.ALL), contains(acl("User:ann", "a")));
    }

    @Test
    void anInvalidAclIsRefusedAndTheOthersOfTheCommandAreCreated() {
        List<Outcome<Integer>> results = cluster.run(new CreateAcls(
                List.of(acl("User:ann", "a"), acl("ann", "a"), acl("User:ann", ""), acl("User:b", "b"))));

        assertThat(MachineFixture.accepted(results.get(0)), is(1));
        assertThat(MachineFixture.faultOf(results.get(1)), is(Fault.INVALID_PARAMETER));
        assertThat(MachineFixture.faultOf(results.get(2)), is(Fault.INVALID_PARAMETER));
        assertThat(MachineFixture.accepted(results.get(3)), is(1));
        assertThat(cluster.image.access().acls().size(), is(2));
    }

    @Test
    void filtersDeleteWhatTheyMatchAndNothingElse() {
        create(acl("User:ann", "a"));
        create(acl("User:ann", "b"));
        create(acl("User:bob", "a"));
        AclFilter ofAnn = new AclFilter(null, null, NameMatch.ANY, "User:ann", null, null, null);

        var results = cluster.run(new DeleteAcls(List.of(ofAnn, ofAnn)));

        assertThat(
                MachineFixture.accepted(results.get(0)).acls(), contains(acl("User:ann", "a"), acl("User:ann", "b")));
        assertThat(MachineFixture.accepted(results.get(1)).acls(), is(List.of()));
        assertThat(cluster.image.access().acls().find(AclFilter.ALL), contains(acl("User:bob", "a")));
    }

    @Test
    void quotasAreSetAndRemovedOneByOne() {
        assertThat(MachineFixture.accepted(limit(ANN, QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.of(1_000))), is(1));
        assertThat(MachineFixture.accepted(limit(ANN, QuotaKey.REQUEST_PERCENTAGE, OptionalDouble.of(12.5))), is(2));
        assertThat(MachineFixture.accepted(limit(ANN, QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.empty())), is(1));

        assertThat(cluster.image.access().quotas().of(ANN), is(Map.of(QuotaKey.REQUEST_PERCENTAGE, 12.5)));
    }

    @Test
    void aQuotaMustFitItsEntityAndBePositive() {
        QuotaEntity address = QuotaEntity.ofAddress(Match.DEFAULT);
        for (double rate : List.of(0.0, -1.0, Double.NaN, Double.POSITIVE_INFINITY)) {
            Outcome<Integer> result = limit(ANN, QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.of(rate));
            assertThat(MachineFixture.faultOf(result), is(Fault.INVALID_PARAMETER));
        }
        assertThat(
                limit(address, QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.of(1))
                        .toString(),
                containsString("not IP addresses"));
        assertThat(
                limit(ANN, QuotaKey.CONNECTION_CREATION_RATE, OptionalDouble.of(1))
                        .toString(),
                containsString("limits IP addresses"));
        assertThat(cluster.image.access().quotas().isEmpty(), is(true));
    }

    @Test
    void aQuotaMustNameClientsOrAnAddress() {
        Match ann = Match.named("ann");
        for (QuotaEntity entity : List.of(
                new QuotaEntity(Match.IGNORED, Match.IGNORED, Match.IGNORED),
                new QuotaEntity(ann, Match.IGNORED, Match.named("10.0.0.1")),
                QuotaEntity.ofClient(Match.named(""), Match.IGNORED),
                QuotaEntity.ofClient(ann, Match.named("*")),
                QuotaEntity.ofAddress(Match.named("a.example")))) {
            Outcome<Integer> result = limit(entity, QuotaKey.CONNECTION_CREATION_RATE, OptionalDouble.of(1));
            assertThat(entity.toString(), MachineFixture.faultOf(result), is(Fault.INVALID_PARAMETER));
        }
    }

    @Test
    void aNodeKeepsItsLastSessionKeysUntilItLeaves() {
        for (String key : List.of("AA==", "AQ==", "AQ==", "Ag==", "Aw==")) {
            MachineFixture.accepted(cluster.run(new AddSessionKey(3, key)));
        }
        assertThat(cluster.image.access().sessionKeys().of(3), contains("AQ==", "Ag==", "Aw=="));

        NodeImage node = cluster.image.node(3).orElseThrow();
        cluster.run(new MetadataCommand.FenceNode(3, node.incarnation(), true));
        MachineFixture.accepted(cluster.run(new UnregisterNode(3)));

        assertThat(cluster.image.access().sessionKeys().of(3), is(List.of()));
    }
}
