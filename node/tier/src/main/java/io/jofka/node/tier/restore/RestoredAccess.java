package io.jofka.node.tier.restore;

import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Makes the users and ACLs those of the lost cluster: a bootstrap file or a setup script may have created some that
 * were revoked there. Pure.
 *
 * @param enforced whether the lost cluster enforced its ACLs
 * @param caller the principal that keeps its password, so that it can finish the restore
 */
record RestoredAccess(AccessTables lost, AccessTables own, boolean enforced, String caller) {
    /** Revoked passwords go before the settings. */
    List<List<MetadataRecord>> stepsWithSettings(List<MetadataRecord> settings) {
        List<String> users = differingUsers().filter(this::isReplaced).toList();
        List<List<MetadataRecord>> units = new ArrayList<>();
        users.forEach(user -> units.add(own.users().credentials(user).keySet().stream()
                .<MetadataRecord>map(mechanism -> new MetadataRecord.RemoveUserCredential(user, mechanism))
                .toList()));
        settings.forEach(record -> units.add(List.of(record)));
        addedAcls().filter(this::isDeleted).forEach(acl -> units.add(List.of(new MetadataRecord.RemoveAcl(acl))));
        return units;
    }

    /**
     * What lets clients in. It comes last, so that none reads a topic before its group has its offsets.
     *
     * @param pending false if an earlier attempt has removed the revoked passwords
     */
    List<List<MetadataRecord>> admission(boolean pending) {
        return Stream.concat(
                        lost.acls().find(AclFilter.ALL).stream()
                                .filter(acl -> acl.permission() == Permission.ALLOW
                                        && !own.acls().contains(acl))
                                .map(acl -> List.<MetadataRecord>of(new MetadataRecord.Acl(acl))),
                        differingUsers()
                                .filter(user -> isReplaced(user)
                                        && (pending || !own.users().names().contains(user)))
                                .map(user -> lost.users().credentials(user).values().stream()
                                        .<MetadataRecord>map(
                                                credential -> new MetadataRecord.UserCredential(user, credential))
                                        .toList()))
                .filter(unit -> !unit.isEmpty())
                .toList();
    }

    /** @param pending false if an earlier attempt has made the changes, so that all differences stay */
    List<String> notes(boolean pending) {
        return Stream.concat(
                        differingUsers()
                                .filter(own.users().names()::contains)
                                .map(user -> userNote(user, pending && isReplaced(user))),
                        addedAcls().map(acl -> addedNote("The ACL '" + acl + "'", pending && isDeleted(acl))))
                .toList();
    }

    static List<String> superUserNotes(Collection<String> before, Collection<String> now) {
        return Stream.concat(before.stream(), now.stream())
                .filter(principal -> before.contains(principal) != now.contains(principal))
                .sorted()
                .map(principal -> principal + (now.contains(principal) ? " is now" : " is no longer")
                        + " a super user: jofka.security.super-users differs from that of the lost cluster.")
                .toList();
    }

    private String userNote(String user, boolean replaced) {
        if (lost.users().credentials(user).isEmpty()) {
            return addedNote("User " + user, replaced);
        }
        return "User " + user
                + (replaced
                        ? " gets the password that it had in the lost cluster."
                        : " keeps the password that it has in this cluster.");
    }

    private static String addedNote(String subject, boolean deleted) {
        return subject + (deleted ? " is deleted:" : " stays, although") + " the lost cluster did not have it.";
    }

    private Stream<String> differingUsers() {
        var names = new TreeSet<>(lost.users().names());
        names.addAll(own.users().names());
        return names.stream()
                .filter(user ->
                        !own.users().credentials(user).equals(lost.users().credentials(user)));
    }

    private boolean isReplaced(String user) {
        return !lost.users().isEmpty()
                && (!caller.equals("User:" + user)
                        || own.users().credentials(user).isEmpty());
    }

    private Stream<AclRule> addedAcls() {
        return own.acls().find(AclFilter.ALL).stream()
                .filter(acl -> !lost.acls().contains(acl));
    }

    /** Added DENY rules are kept, since they may be blocking clients during the restore. */
    private boolean isDeleted(AclRule added) {
        return enforced && added.permission() == Permission.ALLOW;
    }
}
