package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.Seeds;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.Test;

/**
 * Random ACLs and requests: decisions must equal those of Apache Kafka's authorizer and of a plain scan of all ACLs.
 *
 * <p>{@code -Dseed=} runs one seed, {@code -Dseeds=} sets their number, {@code -Dfirst=} the first one.
 */
final class AccessSim {
    private static final int REQUESTS = 20;

    private interface Case {
        void run(AclDraw draw) throws ReflectiveOperationException;
    }

    @Test
    void decisionsEqualThoseOfKafka() {
        forEachSeed(draw -> {
            AccessRules rules = rules(draw, draw.acls(12));
            KafkaAuthorizer kafka = new KafkaAuthorizer(rules);
            for (int i = 0; i < REQUESTS; i++) {
                String principal = draw.principal();
                String host = draw.host();
                AclOperation operation = draw.operation();
                Resource resource = new Resource(draw.type(), draw.name());
                Verdict verdict = rules.decide(List.of(principal), host, operation, resource);
                String request = principal + " " + host + " " + operation + " " + resource + ": " + verdict;
                assertThat(request, verdict.allowed(), is(kafka.allows(principal, host, operation, resource)));
            }
        });
    }

    /** Kafka ignores implied operations in this question, although an allowed read of a topic lets a caller describe it. */
    @Test
    void decisionsAboutAnyResourceOfATypeEqualThoseOfKafka() {
        Set<AclOperation> implied = Set.of(AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
        forEachSeed(draw -> {
            AccessRules rules = rules(draw, draw.acls(8));
            KafkaAuthorizer kafka = new KafkaAuthorizer(rules);
            for (AclOperation operation : AclOperation.values()) {
                if (operation != AclOperation.ALL && !implied.contains(operation)) {
                    String principal = draw.principal();
                    String host = draw.host();
                    Verdict verdict = rules.decideAny(List.of(principal), host, operation, ResourceType.TOPIC);
                    String request = principal + " " + host + " " + operation + ": " + verdict;
                    assertThat(
                            request,
                            verdict.allowed(),
                            is(kafka.allowsAny(principal, host, operation, ResourceType.TOPIC)));
                }
            }
        });
    }

    @Test
    void anyResourceIsAllowedIfOneThatAnAclCanMatchIs() {
        forEachSeed(draw -> {
            List<AclRule> acls = draw.acls(8);
            AccessRules rules = rules(draw, acls);
            List<String> caller = List.of(draw.principal(), draw.principal());
            String host = draw.host();
            AclOperation operation = draw.operation();
            // the names of all ACLs, and longer ones that only prefixes match
            boolean one = Stream.concat(
                            Stream.of("~"),
                            acls.stream().map(acl -> acl.resource().name()))
                    .filter(name -> !name.equals(Resource.ANY_NAME))
                    .flatMap(name -> Stream.of(name, name + "~"))
                    .map(name -> new Resource(ResourceType.TOPIC, name))
                    .anyMatch(topic ->
                            rules.decide(caller, host, operation, topic).allowed());
            Verdict verdict = rules.decideAny(caller, host, operation, ResourceType.TOPIC);
            assertThat(caller + " " + host + " " + operation + ": " + verdict, verdict.allowed(), is(one));
        });
    }

    /** Several principals in one request, which Kafka's authorizer does not have, and the reason of each decision. */
    @Test
    void decisionsEqualThoseOfAPlainScan() {
        forEachSeed(draw -> {
            List<AclRule> acls = draw.acls(12);
            AccessRules rules = rules(draw, acls);
            for (int i = 0; i < REQUESTS; i++) {
                List<String> caller = List.of(draw.principal(), draw.principal());
                PlainScan scan = new PlainScan(rules, caller, draw.host(), draw.operation());
                Resource resource = new Resource(draw.type(), draw.name());
                assertThat(
                        scan.verdicts(resource),
                        hasItem(rules.decide(caller, scan.host(), scan.operation(), resource)));
            }
        });
    }

    @Test
    void indexAfterRandomChangesEqualsANewOne() {
        forEachSeed(draw -> {
            List<AclRule> acls = draw.acls(15);
            Set<AclRule> expected = new HashSet<>();
            AclIndex index = AclIndex.empty();
            for (int i = 0; i < 3 * acls.size(); i++) {
                AclRule acl = acls.get(i % acls.size());
                boolean adds = draw.chance();
                index = adds ? index.plus(acl) : index.minus(acl);
                boolean ignored = adds ? expected.add(acl) : expected.remove(acl);
            }
            assertThat(index.size(), is(expected.size()));
            assertThat(index.find(AclFilter.ALL), is(index(expected).find(AclFilter.ALL)));
            assertThat(Set.copyOf(index.find(AclFilter.ALL)), is(expected));
            for (int i = 0; i < REQUESTS; i++) {
                Resource resource = new Resource(draw.type(), draw.name());
                assertThat(
                        resource.toString(),
                        index.hasAclFor(resource),
                        is(index(expected).hasAclFor(resource)));
            }
        });
    }

    @Test
    void filtersSelectTheAclsThatKafkaSelects() {
        forEachSeed(draw -> {
            AclIndex index = index(draw.acls(15));
            for (int i = 0; i < REQUESTS; i++) {
                AclFilter filter = draw.filter();
                AclBindingFilter kafka = KafkaAuthorizer.kafka(filter);
                List<AclRule> expected = index.find(AclFilter.ALL).stream()
                        .filter(acl -> kafka.matches(KafkaAuthorizer.kafka(acl)))
                        .toList();
                assertThat(filter.toString(), index.find(filter), is(expected));
            }
        });
    }

    private static AccessRules rules(AclDraw draw, List<AclRule> acls) {
        return new AccessRules(index(acls), draw.chance() ? Set.of("User:root") : Set.of(), draw.chance());
    }

    private static AclIndex index(Collection<AclRule> acls) {
        AclIndex index = AclIndex.empty();
        for (AclRule acl : acls) {
            index = index.plus(acl);
        }
        return index;
    }

    private static void forEachSeed(Case test) {
        Seeds.of(1_000).forEach(seed -> {
            try {
                test.run(new AclDraw(seed));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
