package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TopicScopeTest {
    @Test
    void aPatternKeepsItsScopeAsText() {
        TopicScope scope = new TopicScope(List.of("User:ann", "Group:billing"), "10.0.0.1", true, true);
        String scoped = scope.with("orders-.*");
        assertThat(TopicScope.of(scoped), is(Optional.of(scope)));
        assertThat(TopicScope.expression(scoped), is("orders-.*"));
        assertThat(TopicScope.of("orders-.*"), is(Optional.empty()));
    }

    /** Users of an identity provider may choose their names. */
    @Test
    void aNameWithASeparatorDoesNotBecomeAnotherPrincipal() {
        for (String name : List.of("User:x\u0002User:admin", "User:x\u0001.*")) {
            String scoped = new TopicScope(List.of(name), "10.0.0.1", false, true).with("orders");
            assertThat(TopicScope.of(scoped).orElseThrow().principals(), is(List.of("")));
            assertThat(TopicScope.expression(scoped), is("orders"));
        }
    }
}
