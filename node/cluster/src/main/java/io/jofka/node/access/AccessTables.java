package io.jofka.node.access;

/** What the cluster stores about access. Immutable. */
public record AccessTables(UserTable users, AclIndex acls, QuotaTable quotas, SessionKeys sessionKeys) {
    public static final AccessTables EMPTY =
            new AccessTables(UserTable.empty(), AclIndex.empty(), QuotaTable.empty(), SessionKeys.empty());

    public AccessTables with(UserTable newUsers) {
        return new AccessTables(newUsers, acls, quotas, sessionKeys);
    }

    public AccessTables with(AclIndex newAcls) {
        return new AccessTables(users, newAcls, quotas, sessionKeys);
    }

    public AccessTables with(QuotaTable newQuotas) {
        return new AccessTables(users, acls, newQuotas, sessionKeys);
    }

    public AccessTables with(SessionKeys newSessionKeys) {
        return new AccessTables(users, acls, quotas, newSessionKeys);
    }
}
