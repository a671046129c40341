package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.controller.runtime.AuditEntries.Item;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.ConfigOp.Kind;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the audit log says about changes. */
final class AuditEntriesTest {
    private static String words(MetadataCommand<?> command) {
        return AuditEntries.of(command, MetadataImage.empty()).stream()
                .map(item -> item.operation() + " | " + item.resource() + " | " + item.details())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void topicsAndConfigurationsHaveTheirNamesAndValues() {
        UUID id = new UUID(0, 7);
        assertThat(
                words(new CreateTopics(List.of(
                        new NewTopic("a", id, 3, 1, Map.of(), Map.of("retention.ms", "5")),
                        new NewTopic("b", id, -1, -1, Map.of(), Map.of())))),
                is("createTopic | topic a | partitions=3, retention.ms=5\ncreateTopic | topic b | partitions=default"));
        assertThat(
                words(new DeleteTopics(List.of(new TopicKey(Optional.empty(), Optional.of(id), Optional.empty())))),
                is("deleteTopic | topic " + id + " | "));
        assertThat(
                words(new AlterConfigs(List.of(new ConfigChange(
                        false,
                        "",
                        List.of(new ConfigOp(Kind.SET, "security.mode", "off"), new ConfigOp(Kind.DELETE, "x", "")),
                        Optional.empty())))),
                is("alterConfigs | all nodes | security.mode=off, x reset"));
        assertThat(words(new DrainNode(3, true)), is("drainNode | node 3 | "));
    }

    @Test
    void configurationsOfGroupsAreNotThoseOfNodes() {
        List<ConfigOp> reset = List.of(new ConfigOp(Kind.DELETE, "x", ""));
        assertThat(
                words(new AlterConfigs(List.of(
                        new ConfigChange(false, "3", reset, Optional.empty()),
                        new ConfigChange(false, NamedConfigs.GROUP.key("billing"), reset, Optional.empty())))),
                is("alterConfigs | node 3 | x reset\nalterConfigs | group billing | x reset"));
    }

    @Test
    void oneLineDoesNotNameAllAclsOfTheCluster() {
        List<MetadataRecord> acls = IntStream.range(0, 250)
                .<MetadataRecord>mapToObj(i -> new MetadataRecord.Acl(new AclRule(
                        new Resource(ResourceType.TOPIC, "t" + i),
                        PatternType.LITERAL,
                        "User:ann",
                        AclRule.ANY_HOST,
                        AclOperation.READ,
                        Permission.ALLOW)))
                .toList();
        Item item = AuditEntries.of(new DeleteAcls(List.of(AclFilter.ALL)), ImageRecords.image(acls, 1, 1))
                .getFirst();
        assertThat(item.resource().split("; ", -1).length, is(100));
        assertThat(item.details(), is("and 150 more"));
    }

    @Test
    void passwordsAndTheirHashesAreNotNamed() {
        ScramCredential credential = ScramCredential.of(ScramMechanism.SHA_256, "secret", new byte[16], 4_096);
        String words = words(new AlterUsers(
                List.of(new UserChange("ann", List.of(credential), List.of(ScramMechanism.SHA_512))), "seed"));
        assertThat(words, is("alterUser | user ann | SCRAM-SHA-256 set, SCRAM-SHA-512 removed"));
        assertThat(words, not(containsString(credential.storedKey())));
    }

    @Test
    void quotasHaveTheirClientsAndRates() {
        Map<QuotaKey, OptionalDouble> rates = Map.of(
                QuotaKey.PRODUCER_BYTE_RATE, OptionalDouble.of(5), QuotaKey.REQUEST_PERCENTAGE, OptionalDouble.empty());
        QuotaEntity ann = QuotaEntity.ofClient(Match.named("ann"), Match.DEFAULT);
        assertThat(
                words(new AlterQuotas(List.of(new QuotaChange(ann, new TreeMap<>(rates))))),
                is("alterQuotas | user ann, any client id | producer_byte_rate=5.0, request_percentage removed"));
        assertThat(words(new DeleteAcls(List.of(AclFilter.ALL))), is("deleteAcls |  | "));
    }
}
