package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import com.google.common.collect.Sets;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclDraw;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.security.AclPlan.Policy;
import io.jofka.node.security.AclPlan.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AclPlanTest {
    private static final int SEEDS = 300;

    /** Two clusters that share some ACLs, and the states through which a plan takes the second. */
    private record Copy(AclDraw draw, Set<AclRule> source, AclPlan plan, List<Set<AclRule>> states) {
        static Copy of(int seed, Policy policy) {
            AclDraw draw = new AclDraw(seed);
            List<AclRule> shared = draw.acls(4);
            Set<AclRule> source = new HashSet<>(shared);
            source.addAll(draw.acls(8));
            Set<AclRule> here = new HashSet<>(shared);
            here.addAll(draw.acls(8));
            AclPlan plan = AclPlan.of(new Source(source, List.of(), false), here, policy);
            List<Set<AclRule>> states = new ArrayList<>(List.of(Set.copyOf(here)));
            plan.steps()
                    .forEach((step, acls) -> acls.forEach(acl -> {
                        assertThat("seed " + seed, step.adds() ? here.add(acl) : here.remove(acl), is(true));
                        states.add(Set.copyOf(here));
                    }));
            return new Copy(draw, source, plan, states);
        }

        /** Whether a random request is allowed in each state. */
        List<Boolean> answers(Resource resource) {
            List<String> caller = List.of(draw.principal());
            String host = draw.host();
            AclOperation operation = draw.operation();
            return states.stream()
                    .map(acls -> new AccessRules(
                            acls.stream().reduce(AclIndex.empty(), AclIndex::plus, (_, last) -> last), Set.of(), false))
                    .map(rules ->
                            rules.decide(caller, host, operation, resource).allowed())
                    .toList();
        }
    }

    @Test
    void aMirrorEndsWithTheAclsOfItsSourceAndNoStepGrantsWhatBothSidesDeny() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Copy copy = Copy.of(seed, new Policy(_ -> true, List.of(), false));
            assertThat("seed " + seed, copy.states().getLast(), is(copy.source()));
            for (int request = 0; request < 10; request++) {
                List<Boolean> answers = copy.answers(
                        new Resource(ResourceType.TOPIC, copy.draw().name()));
                assertThat("seed " + seed, answers.contains(true), is(answers.getFirst() || answers.getLast()));
            }
        }
    }

    @Test
    void afterAPromotionNothingIsGrantedAndThePromotedTopicKeepsItsAccess() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Copy copy = Copy.of(seed, new Policy(_ -> true, List.of("ab"), false));
            for (int request = 0; request < 5; request++) {
                assertThat(
                        "seed " + seed,
                        Set.copyOf(copy.answers(new Resource(ResourceType.TOPIC, "ab")))
                                .size(),
                        is(1));
                List<Boolean> answers = copy.answers(
                        new Resource(copy.draw().type(), copy.draw().name()));
                assertThat("seed " + seed, answers.contains(true), is(answers.getFirst()));
            }
        }
    }

    @Test
    void everyDifferenceThatRemainsIsNamedAndASecondPlanChangesNothing() {
        List<Policy> policies =
                List.of(Policy.ONLY_ADD, new Policy(acl -> acl.principal().equals("User:bob"), List.of("ab"), false));
        policies.forEach(policy -> IntStream.range(0, SEEDS).forEach(seed -> {
            Copy copy = Copy.of(seed, policy);
            Set<AclRule> after = copy.states().getLast();
            List<String> notes =
                    copy.plan().findings().stream().map(Finding::message).toList();
            Sets.symmetricDifference(copy.source(), after)
                    .forEach(acl -> assertThat("seed " + seed, notes, hasItem(containsString(acl.toString()))));
            assertThat(
                    "seed " + seed,
                    Sets.difference(copy.states().getFirst(), after).stream().allMatch(policy.removes()),
                    is(true));
            assertThat(
                    "seed " + seed,
                    AclPlan.of(new Source(copy.source(), List.of(), false), after, policy)
                            .steps(),
                    anEmptyMap());
        }));
    }

    @Test
    void aDenyThatThisClusterCannotHaveStopsAllChangesUnlessItIsSkipped() {
        List<AclRule> rules = Stream.generate(new AclDraw(1)::acl).limit(1).toList();
        Source source = new Source(rules, List.of("a deny for a host name"), true);
        AclPlan stopped = AclPlan.of(source, List.of(), new Policy(_ -> true, List.of(), false));
        assertThat(stopped.steps(), anEmptyMap());
        assertThat(stopped.findings().stream().map(Finding::blocks).toList(), contains(true));
        AclPlan skipping = AclPlan.of(source, List.of(), Policy.ONLY_ADD);
        assertThat(skipping.acls(AclPlan.Step.values()), is(rules));
        assertThat(skipping.findings().stream().map(Finding::code).toList(), contains("acl-unsupported"));
    }
}
