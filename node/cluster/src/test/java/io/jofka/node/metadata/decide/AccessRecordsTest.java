package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.access.Verdict;
import io.jofka.node.metadata.MetadataCommand;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AccessRecordsTest {
    private final MachineFixture cluster = new MachineFixture().nodes(1);

    private void set(int saltBytes, ScramMechanism... mechanisms) {
        List<ScramCredential> credentials = Stream.of(mechanisms)
                .map(mechanism -> ScramCredential.ofSalted(mechanism, new byte[] {1}, new byte[saltBytes], 4_096))
                .toList();
        MachineFixture.accepted(cluster.run(new MetadataCommand.AlterUsers(
                        List.of(new MetadataCommand.UserChange("ann", credentials, List.of())), "seed"))
                .getFirst());
    }

    @Test
    void aNewPasswordEndsTheOtherCredentialOnlyIfBothCameFromOnePassword() {
        set(UserTable.SALT_BYTES, ScramMechanism.values());
        set(26, ScramMechanism.SHA_512);
        assertThat(cluster.image.users().credentials("ann").keySet(), contains(ScramMechanism.SHA_512));
        set(26, ScramMechanism.SHA_256);
        set(26, ScramMechanism.SHA_512);
        assertThat(cluster.image.users().credentials("ann").keySet(), hasSize(2));
    }

    @Test
    void anAclMatchesAnAddressRange() {
        Resource topic = new Resource(ResourceType.TOPIC, "t");
        AclRule deny =
                new AclRule(topic, PatternType.LITERAL, "User:*", "10.9.0.0/16", AclOperation.READ, Permission.DENY);
        MachineFixture.accepted(
                cluster.run(new MetadataCommand.CreateAcls(List.of(deny))).getFirst());
        assertThat(
                new AccessRules(cluster.image.access().acls(), Set.of(), true)
                        .decide(List.of("User:ann"), "10.9.1.1", AclOperation.READ, topic),
                is(new Verdict.Matched(deny)));
    }
}
