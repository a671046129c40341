package io.jofka.cli.backup;

import io.jofka.api.model.Acl;
import io.jofka.api.model.Quota;
import io.jofka.api.model.User;
import io.jofka.api.model.UserCredential;
import io.jofka.api.model.UserCredentials;
import io.jofka.sdk.admin.Admin;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The users, ACLs and quotas of a cluster, stored as {@code access.json}. */
public record SavedAccess(List<SavedUser> users, List<Acl> acls, List<Quota> quotas) {
    /** The maximum number of ACLs per request. */
    private static final int MAX_ACLS = 500;

    /** A user with the hashes of the password. */
    public record SavedUser(String name, List<UserCredential> credentials) {}

    static SavedAccess of(Admin admin) {
        return new SavedAccess(
                admin.users().list().stream()
                        .map(user -> new SavedUser(
                                user.name(),
                                admin.users().credentials(user.name()).items()))
                        .toList(),
                admin.acls().list(),
                admin.quotas().list());
    }

    boolean isEmpty() {
        return users.isEmpty() && acls.isEmpty() && quotas.isEmpty();
    }

    /** Without the users and quotas that the cluster has; they stay as they are. */
    SavedAccess missingIn(Admin admin) {
        Set<String> names = admin.users().list().stream().map(User::name).collect(Collectors.toSet());
        Set<Acl> rules = Set.copyOf(admin.acls().list());
        Set<Quota> limited =
                admin.quotas().list().stream().map(SavedAccess::clients).collect(Collectors.toSet());
        return new SavedAccess(
                users.stream().filter(user -> !names.contains(user.name())).toList(),
                acls.stream().filter(acl -> !rules.contains(acl)).toList(),
                quotas.stream()
                        .filter(quota -> !limited.contains(clients(quota)))
                        .toList());
    }

    private static Quota clients(Quota quota) {
        return new Quota(quota.user(), quota.clientId(), quota.ip(), Map.of());
    }

    /** ACLs come last, since they may take rights from the caller. */
    void restore(Admin admin) {
        users.forEach(user -> admin.users().setCredentials(user.name(), new UserCredentials(user.credentials())));
        quotas.forEach(admin.quotas()::alter);
        // with the rules that allow before those that deny, a user could have too many rights meanwhile
        List<Acl> rules = acls.stream()
                .sorted(Comparator.comparing(acl -> !"deny".equals(acl.permission())))
                .toList();
        for (int from = 0; from < rules.size(); from += MAX_ACLS) {
            admin.acls().create(rules.subList(from, Math.min(rules.size(), from + MAX_ACLS)));
        }
    }

    /** For example "2 users, 1 ACL and 0 quotas". */
    String summary() {
        return count(users, "user") + ", " + count(acls, "ACL") + " and " + count(quotas, "quota");
    }

    static String count(List<?> items, String noun) {
        return items.size() + " " + noun + (items.size() == 1 ? "" : "s");
    }
}
