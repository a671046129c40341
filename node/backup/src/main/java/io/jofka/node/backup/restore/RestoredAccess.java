package io.jofka.node.backup.restore;

import com.google.common.collect.Sets;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.security.AclPlan;
import io.jofka.node.security.AclPlan.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the users and ACLs those of the lost cluster: a bootstrap file or a setup script may have created some that
 * were revoked there. Pure.
 *
 * @param enforced whether the lost cluster enforced its ACLs
 * @param caller the principal that keeps its password, so that it can finish the restore
 */
record RestoredAccess(AccessTables lost, AccessTables own, boolean enforced, String caller) {
    /** Revoked passwords and the ACLs that deny go before the settings, so that no step grants too much. */
    List<List<MetadataRecord>> stepsWithSettings(List<MetadataRecord> settings) {
        AclPlan plan = plan(this::isDeleted);
        List<List<MetadataRecord>> units = new ArrayList<>();
        var users = differingUsers().filter(this::isReplaced);
        users.forEach(user -> units.add(own.users().credentials(user).keySet().stream()
                .<MetadataRecord>map(mechanism -> new MetadataRecord.RemoveUserCredential(user, mechanism))
                .toList()));
        plan.acls(Step.ADD_DENIES).forEach(acl -> units.add(List.of(new MetadataRecord.Acl(acl))));
        settings.forEach(record -> units.add(List.of(record)));
        plan.acls(Step.REMOVE_ALLOWS).forEach(acl -> units.add(List.of(new MetadataRecord.RemoveAcl(acl))));
        return units;
    }

    /**
     * What lets clients in. It comes last, so that none reads a topic before its group has its offsets.
     *
     * @param pending false if an earlier attempt has removed the revoked passwords
     */
    List<List<MetadataRecord>> admission(boolean pending) {
        List<List<MetadataRecord>> units = new ArrayList<>();
        plan(this::isDeleted).acls(Step.ADD_ALLOWS).forEach(acl -> units.add(List.of(new MetadataRecord.Acl(acl))));
        differingUsers()
                .filter(user ->
                        isReplaced(user) && (pending || !own.users().names().contains(user)))
                .forEach(user -> units.add(lost.users().credentials(user).values().stream()
                        .<MetadataRecord>map(credential -> new MetadataRecord.UserCredential(user, credential))
                        .toList()));
        return units.stream().filter(unit -> !unit.isEmpty()).toList();
    }

    /** @param pending false if an earlier attempt has made the changes, so that all differences stay */
    List<Finding> notes(boolean pending) {
        List<Finding> notes = new ArrayList<>();
        differingUsers()
                .filter(own.users().names()::contains)
                .forEach(user -> notes.add(userNote(user, pending && isReplaced(user))));
        for (AclRule acl : plan(_ -> true).acls(Step.REMOVE_ALLOWS, Step.REMOVE_DENIES)) {
            notes.add(addedNote("acl", acl.toString(), "The ACL '" + acl + "'", pending && isDeleted(acl)));
        }
        return notes;
    }

    static List<Finding> superUserNotes(Collection<String> before, Collection<String> now) {
        return Stream.concat(before.stream(), now.stream())
                .filter(principal -> before.contains(principal) != now.contains(principal))
                .sorted()
                .map(principal -> Finding.note(
                        "super-user-differs",
                        principal,
                        principal + (now.contains(principal) ? " is now" : " is no longer")
                                + " a super user: jofka.security.super-users differs from that of the lost cluster."))
                .toList();
    }

    private Finding userNote(String user, boolean replaced) {
        if (lost.users().credentials(user).isEmpty()) {
            return addedNote("user", user, "User " + user, replaced);
        }
        return replaced
                ? Finding.note(
                        "password-replaced",
                        user,
                        "User " + user + " gets the password that it had in the lost cluster.")
                : Finding.note(
                        "password-kept", user, "User " + user + " keeps the password that it has in this cluster.");
    }

    private static Finding addedNote(String kind, String subject, String words, boolean deleted) {
        return Finding.note(
                kind + (deleted ? "-deleted" : "-kept"),
                subject,
                words + (deleted ? " is deleted:" : " stays, although") + " the lost cluster did not have it.");
    }

    private Stream<String> differingUsers() {
        var names = new TreeSet<>(Sets.union(lost.users().names(), own.users().names()));
        names.removeIf(user -> own.users().credentials(user).equals(lost.users().credentials(user)));
        return names.stream();
    }

    private boolean isReplaced(String user) {
        return !lost.users().isEmpty()
                && (!caller.equals("User:" + user)
                        || own.users().credentials(user).isEmpty());
    }

    private AclPlan plan(Predicate<AclRule> removes) {
        return AclPlan.of(lost.acls(), own.acls(), removes);
    }

    /** Added DENY rules are kept, since they may be blocking clients during the restore. */
    private boolean isDeleted(AclRule added) {
        return enforced && added.permission() == Permission.ALLOW;
    }
}
