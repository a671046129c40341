package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AnonymousAccessTest {
    private static final List<String> NOBODY = List.of("User:ANONYMOUS");
    private static final Resource TOPIC = new Resource(ResourceType.TOPIC, "t");

    private static AclRule read(String principal, Permission permission) {
        return new AclRule(TOPIC, PatternType.LITERAL, principal, "*", AclOperation.READ, permission);
    }

    private static boolean reads(List<String> caller, boolean coversAnonymous, AclRule... acls) {
        AclIndex index = AclIndex.empty();
        for (AclRule acl : acls) {
            index = index.plus(acl);
        }
        boolean allowed = new AccessRules(index, Set.of(), true, coversAnonymous)
                .decide(caller, "h", AclOperation.READ, TOPIC)
                .allowed();
        assertThat(
                "any topic",
                new AccessRules(index, Set.of(), acls.length == 0, coversAnonymous)
                        .decideAny(caller, "h", AclOperation.READ, ResourceType.TOPIC)
                        .allowed(),
                is(allowed));
        assertThat(
                "patterns",
                TopicScope.of(new TopicScope(caller, "h", true, coversAnonymous || !caller.equals(NOBODY)).with("t"))
                        .orElseThrow()
                        .canDescribe(AclIndex.empty(), "t"),
                is(coversAnonymous || !caller.equals(NOBODY)));
        return allowed;
    }

    @Test
    void everybodyMeansThoseWhoHaveLoggedIn() {
        AclRule all = read("User:*", Permission.ALLOW);
        assertThat(reads(List.of("User:ann"), false, all), is(true));
        assertThat(reads(NOBODY, false, all), is(false));
        assertThat(reads(NOBODY, false), is(false));
        assertThat(reads(NOBODY, true, all), is(true));
        assertThat(reads(NOBODY, true), is(true));
    }

    @Test
    void anAclThatNamesThemCountsUnlessEverybodyIsDenied() {
        AclRule named = read("User:ANONYMOUS", Permission.ALLOW);
        assertThat(reads(NOBODY, false, named, read("User:*", Permission.ALLOW)), is(true));
        assertThat(reads(NOBODY, false, named, read("User:*", Permission.DENY)), is(false));
    }
}
