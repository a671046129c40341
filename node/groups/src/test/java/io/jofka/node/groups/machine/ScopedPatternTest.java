package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.TopicScope;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.Topics.Topic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Patterns of members match only topics that the member may describe. */
final class ScopedPatternTest {
    private static final FakeTopics TOPICS =
            FakeTopics.NONE.with("orders", 1).with("orders-secret", 1).with("other", 1);
    private static final String PATTERN = new TopicScope(List.of("User:ann"), "10.0.0.1", false, true).with("orders.*");

    private final PatternMatches matches = new PatternMatches();

    private record Guarded(AclIndex acls) implements GroupTopics {
        @Override
        public Optional<Topic> named(String name) {
            return TOPICS.named(name);
        }

        @Override
        public Optional<Topic> withId(UUID id) {
            return TOPICS.withId(id);
        }

        @Override
        public Collection<Topic> all() {
            return TOPICS.all();
        }
    }

    private static AclIndex allowing(String... topics) {
        AclIndex acls = AclIndex.empty();
        for (String topic : topics) {
            acls = acls.plus(new AclRule(
                    new Resource(ResourceType.TOPIC, topic),
                    PatternType.LITERAL,
                    "User:ann",
                    "10.0.0.1",
                    AclOperation.READ,
                    Permission.ALLOW));
        }
        return acls;
    }

    private List<String> matching(String pattern, GroupTopics topics) {
        return matches.of(pattern, topics).stream().map(Topic::name).sorted().toList();
    }

    @Test
    void topicsThatTheMemberMayNotDescribeDoNotMatch() {
        assertThat(matching(PATTERN, new Guarded(allowing("orders"))), contains("orders"));
        assertThat(matching("orders.*", new Guarded(allowing("orders"))), contains("orders", "orders-secret"));
    }

    @Test
    void aChangeOfTheAclsCountsAtOnce() {
        assertThat(matching(PATTERN, new Guarded(AclIndex.empty())), is(List.of()));
        assertThat(
                matching(PATTERN, new Guarded(allowing("orders", "orders-secret"))),
                contains("orders", "orders-secret"));
        assertThat(matching(PATTERN, new Guarded(allowing("orders-secret"))), contains("orders-secret"));
    }

    @Test
    void theScopeIsNotPartOfTheExpression() {
        assertThat(TopicScope.expression(PATTERN), is("orders.*"));
        assertThat(TopicScope.expression("^a"), is("^a"));
        assertThat(
                TopicScope.of(PATTERN), is(Optional.of(new TopicScope(List.of("User:ann"), "10.0.0.1", false, true))));
        assertThat(matches.rejection("\u0001broken", new Guarded(AclIndex.empty())), is(Optional.empty()));
    }
}
