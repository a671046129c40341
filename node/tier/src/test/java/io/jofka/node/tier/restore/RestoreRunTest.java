package io.jofka.node.tier.restore;

import static io.jofka.node.tier.restore.RestoreRun.missingProtection;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.security.AccessPolicy;
import io.jofka.node.tier.proto.SavedMetadata;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestoreRunTest {
    private final SavedMetadata.Builder before = SavedMetadata.newBuilder();

    @Test
    void theNewNodesMustNotAllowMoreThanTheOldOnes() {
        var lax = new AccessPolicy(false, AccessPolicy.Enforcement.ENFORCE, Set.of(), true, true);
        assertThat(missingProtection(before.build(), Map.of(), lax, Map.of()), empty());
        before.setAclsEnforced(true);
        assertThat(
                missingProtection(before.build(), Map.of(), lax, Map.of()),
                contains("jofka.security.allow-anonymous=false", "jofka.security.allow-if-no-acl=false"));
        before.setAllowAnonymous(true).setAllowIfNoAcl(true);
        assertThat(missingProtection(before.build(), Map.of(), lax, Map.of()), empty());
    }

    @Test
    void aClusterWideModeMustNotOverrideTheRestoredEnforcement() {
        Map<String, String> old = Map.of("security.mode", "enforce");
        assertThat(missingProtection(before.build(), old, AccessPolicy.OPEN, Map.of()), empty());
        assertThat(
                missingProtection(before.build(), old, AccessPolicy.OPEN, Map.of("security.mode", "observe")),
                contains("jofka.security.mode=enforce"));
    }
}
