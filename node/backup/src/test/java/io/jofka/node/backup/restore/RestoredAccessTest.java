package io.jofka.node.backup.restore;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.api.model.Finding;
import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.metadata.MetadataRecord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestoredAccessTest {
    private static final ScramMechanism MECHANISM = ScramMechanism.SHA_256;
    private static final ScramCredential VALID = ScramCredential.of(MECHANISM, "valid", new byte[16], 4096);
    private static final ScramCredential REVOKED = ScramCredential.of(MECHANISM, "revoked", new byte[16], 4096);
    private static final AclRule ANN = acl("ann", Permission.ALLOW);
    private static final AclRule BOB = acl("bob", Permission.ALLOW);

    private final AccessTables lost =
            with(AccessTables.EMPTY.with(UserTable.empty().with("ann", VALID)), ANN);
    private final AccessTables own =
            with(AccessTables.EMPTY.with(UserTable.empty().with("ann", REVOKED).with("admin", REVOKED)), BOB);

    private static AclRule acl(String user, Permission permission) {
        return new AclRule(Resource.CLUSTER, PatternType.LITERAL, "User:" + user, "*", AclOperation.ALL, permission);
    }

    private static AccessTables with(AccessTables tables, AclRule acl) {
        return tables.with(tables.acls().plus(acl));
    }

    @Test
    void aRevokedPasswordNeverHasRestoredRightsAndOnlyAddedDenialsStay() {
        var access = new RestoredAccess(lost, with(own, acl("*", Permission.DENY)), true, "User:admin");
        assertThat(
                Stream.concat(access.stepsWithSettings(List.of()).stream(), access.admission(true).stream())
                        .flatMap(List::stream)
                        .toList(),
                contains(
                        new MetadataRecord.RemoveUserCredential("ann", MECHANISM),
                        new MetadataRecord.RemoveAcl(BOB),
                        new MetadataRecord.Acl(ANN),
                        new MetadataRecord.UserCredential("ann", VALID)));
    }

    @Test
    void aRepeatedRestoreAdmitsTheUsersThatTheFirstAttemptHasRemoved() {
        assertThat(
                new RestoredAccess(lost, AccessTables.EMPTY, true, "User:admin").admission(false),
                is(List.of(
                        List.of(new MetadataRecord.Acl(ANN)),
                        List.of(new MetadataRecord.UserCredential("ann", VALID)))));
    }

    @Test
    void everyAttemptReportsTheDifferences() {
        var access = new RestoredAccess(lost, own, true, "User:admin");
        assertThat(
                Finding.texts(access.notes(true), false),
                contains(
                        startsWith("User admin stays"),
                        startsWith("User ann gets"),
                        containsString(BOB + "' is deleted")));
        assertThat(
                Finding.texts(access.notes(false), false),
                contains(
                        startsWith("User admin stays"), startsWith("User ann keeps"), containsString(BOB + "' stays")));
    }

    @Test
    void anOpenClusterCanBeRestoredIntoASecuredOne() {
        assertThat(
                new RestoredAccess(AccessTables.EMPTY, own, false, "User:admin").stepsWithSettings(List.of()),
                is(List.of()));
    }

    @Test
    void otherSuperUsersAreReported() {
        assertThat(
                Finding.texts(
                        RestoredAccess.superUserNotes(List.of("User:a", "User:b"), List.of("User:b", "User:c")), false),
                contains(startsWith("User:a is no longer"), startsWith("User:c is now")));
    }
}
