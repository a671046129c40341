package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclPermissionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AclRuleTest {
    private static final Resource ORDERS = new Resource(ResourceType.TOPIC, "orders");

    @Test
    void namesAndCodesAreThoseOfKafka() {
        assertThat(
                codes(AclOperation.values()),
                is(kafka(org.apache.kafka.common.acl.AclOperation.values(), o -> o.code())));
        assertThat(codes(Permission.values()), is(kafka(AclPermissionType.values(), p -> p.code())));
        assertThat(
                codes(ResourceType.values()),
                is(kafka(org.apache.kafka.common.resource.ResourceType.values(), t -> t.code())));
        Map<String, Integer> patterns = kafka(org.apache.kafka.common.resource.PatternType.values(), p -> p.code());
        patterns.remove("MATCH");
        assertThat(codes(PatternType.values()), is(patterns));
    }

    @Test
    void constantsAreFoundByCode() {
        assertThat(WireCode.find(AclOperation.class, (byte) 3), is(Optional.of(AclOperation.READ)));
        assertThat(WireCode.find(AclOperation.class, (byte) 1), is(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "10.0.0.7", "2001:db8:0:0:0:0:0:1", "fe80:0:0:0:0:0:0:1%eth0"})
    void hostIsAnAddressOrAny(String host) {
        assertThat(acl(ORDERS, "User:alice", host).problem(), is(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "broker.example.com",
                "10.0.0.0/33",
                "10.0.0.256",
                "10.0.0.07",
                "::1",
                "2001:DB8:0:0:0:0:0:1",
                "2001:0db8:0:0:0:0:0:1"
            })
    void hostThatCouldNeverMatchIsRejected(String host) {
        assertThat(acl(ORDERS, "User:alice", host).problem().orElseThrow(), containsString("host"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "alice", ":alice", "User:"})
    void principalNeedsATypeAndAName(String principal) {
        assertThat(acl(ORDERS, principal, "*").problem().orElseThrow(), containsString("'User:alice'"));
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, '', must not be empty", "CLUSTER, orders, kafka-cluster", "CLUSTER, *, kafka-cluster"})
    void resourceNameMustFitItsType(ResourceType type, String name, String message) {
        assertThat(acl(new Resource(type, name), "User:alice", "*").problem().orElseThrow(), containsString(message));
    }

    /** Kafka's authorizer misses these, so that a group {@code *x} escapes a denial for all groups. */
    @Test
    void aclForAllResourcesIncludesNamesThatStartWithAnAsterisk() {
        AclRule acl = acl(Resource.all(ResourceType.GROUP), AclRule.EVERYBODY, "*");
        AccessRules rules = new AccessRules(AclIndex.empty().plus(acl), Set.of(), false);
        Resource group = new Resource(ResourceType.GROUP, "*x");
        assertThat(
                rules.decide(List.of("User:alice"), "10.0.0.1", AclOperation.READ, group),
                is(new Verdict.Matched(acl)));
    }

    private static AclRule acl(Resource resource, String principal, String host) {
        return new AclRule(resource, PatternType.LITERAL, principal, host, AclOperation.READ, Permission.ALLOW);
    }

    private static <E extends Enum<E> & WireCode> Map<String, Integer> codes(E[] constants) {
        return Stream.of(constants).collect(Collectors.toMap(Enum::name, constant -> (int) constant.code()));
    }

    private static <E extends Enum<E>> Map<String, Integer> kafka(E[] constants, ToIntFunction<E> code) {
        return Arrays.stream(constants)
                .filter(constant -> !Set.of("UNKNOWN", "ANY").contains(constant.name()))
                .collect(Collectors.toMap(Enum::name, code::applyAsInt));
    }
}
