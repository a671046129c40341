package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./jofka import kafka} copies from a real Kafka. */
@Tag("cluster")
@Tag("extended")
class KafkaImportIT {

    private static final AclBinding READ = acl("User:ann", PatternType.PREFIXED, "orders-", AclPermissionType.ALLOW);
    private static final AclBinding DENY = acl("User:*", PatternType.LITERAL, "*", AclPermissionType.DENY);
    private static final ClientQuotaEntity ANN = new ClientQuotaEntity(Map.of("user", "ann"));

    private static AclBinding acl(String principal, PatternType pattern, String topic, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry(principal, "*", AclOperation.READ, permission));
    }

    private static Admin admin(String address) {
        return Admin.create(Map.of("bootstrap.servers", address));
    }

    private static String copy(String from, String to, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "-cp",
                NodeProcess.jar().toString(),
                "io.jofka.node.kafka.migration.ImportCommand",
                "--from",
                from,
                "--to",
                to));
        command.addAll(List.of(options));
        return Commands.run(Duration.ofMinutes(2), Commands.java(command)).orFail();
    }

    private static Collection<AclBinding> acls(Admin admin) throws Exception {
        return admin.describeAcls(AclBindingFilter.ANY).values().get();
    }

    @Test
    void aclsAndQuotasAreCopiedOnceAndUsersAreNamed() throws Exception {
        assumeTrue(KafkaNode.prepared(), "Kafka is not there (tests/bench/prepare): nothing is imported");
        Map<String, String> settings = Map.of(
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS");
        try (KafkaNode kafka = KafkaNode.startQuickly(settings);
                TestNode jofka = TestNode.start("import");
                Admin source = admin(kafka.kafka());
                Admin target = admin(jofka.kafka())) {
            source.createAcls(List.of(READ, DENY)).all().get();
            source.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            ANN,
                            List.of(
                                    new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0),
                                    new ClientQuotaAlteration.Op("consumer_byte_rate", 2000.0)))))
                    .all()
                    .get();
            source.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret")))
                    .all()
                    .get();
            // Kafka applies changes after it has answered; this one is the last
            Await.until(
                    Duration.ofMinutes(1),
                    "Kafka knows the user",
                    () -> !source.describeUserScramCredentials()
                            .users()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .isEmpty());
            target.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            ANN, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 5.0)))))
                    .all()
                    .get();

            assertThat(
                    copy(kafka.kafka(), jofka.kafka(), "--dry-run"), containsString("Would copy ACLs: 2, quotas: 1"));
            assertThat(acls(target).size(), is(0));
            assertThat(
                    copy(kafka.kafka(), jofka.kafka()),
                    allOf(
                            containsString("Copied ACLs: 2, quotas: 1"),
                            containsString("need one"),
                            containsString(": ann")));

            assertThat(acls(target), containsInAnyOrder(READ, DENY));
            assertThat(
                    target.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get(),
                    is(Map.of(ANN, Map.of("producer_byte_rate", 5.0, "consumer_byte_rate", 2000.0))));
            assertThat(copy(kafka.kafka(), jofka.kafka()), containsString("Copied ACLs: 0, quotas: 0"));
        }
    }
}
