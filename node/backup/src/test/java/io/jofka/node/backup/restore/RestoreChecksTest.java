package io.jofka.node.backup.restore;

import static io.jofka.node.backup.restore.RestoreChecks.addedProtection;
import static io.jofka.node.backup.restore.RestoreChecks.missingProtection;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestoreChecksTest {
    private final SavedMetadata.Builder before = SavedMetadata.newBuilder();

    @Test
    void offsetMetadataThatWouldBeRejectedNamesTheSetting() {
        List<SavedProgress> offsets =
                List.of(SavedProgress.newBuilder().setMetadata("12345").build());
        RestoreChecks.requireMetadataFits(offsets, 5);
        assertThat(
                assertThrows(ProblemException.class, () -> RestoreChecks.requireMetadataFits(offsets, 4))
                        .problem()
                        .detail(),
                containsString("offset.metadata.max.bytes=5"));
    }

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
    void aclsDoNotReplaceARequiredLogin() {
        var now = new AccessPolicy(false, AccessPolicy.Enforcement.ENFORCE, Set.of("User:ANONYMOUS"), false, false);
        before.setLoginRequired(true).addSuperUsers("User:ANONYMOUS");
        assertThat(
                missingProtection(before.build(), Map.of(), now, Map.of()),
                contains("jofka.security.mode=authenticated"));
    }

    @Test
    void stricterSettingsAreReported() {
        var login = new AccessPolicy(true, AccessPolicy.Enforcement.NONE, Set.of(), false, false);
        var strict = new AccessPolicy(false, AccessPolicy.Enforcement.ENFORCE, Set.of(), false, false);
        Map<String, String> enforce = Map.of("security.mode", "enforce");
        assertThat(addedProtection(before.build(), Map.of(), AccessPolicy.OPEN, Map.of()), empty());
        assertThat(addedProtection(before.build(), enforce, strict, Map.of()), empty());
        assertThat(addedProtection(before.build(), Map.of(), strict, Map.of()), contains("enforces ACLs"));
        assertThat(
                addedProtection(before.build(), Map.of(), login, enforce),
                contains("requires a login", "enforces ACLs"));
        before.setAclsEnforced(true).setAllowAnonymous(true).setAllowIfNoAcl(true);
        assertThat(
                addedProtection(before.build(), Map.of(), strict, Map.of()),
                contains(containsString("allow-anonymous=false"), containsString("allow-if-no-acl=false")));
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
