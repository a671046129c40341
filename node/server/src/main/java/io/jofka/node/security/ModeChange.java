package io.jofka.node.security;

import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.Collection;

/** Protects the configuration that enforces ACLs: whoever changes it must not lock everybody out. */
public final class ModeChange {
    public static final String REJECTION = "Only a super user can change " + NodeConfigKeys.SECURITY_MODE
            + ": set jofka.security.super-users on the nodes, and log in as one of them";

    private ModeChange() {}

    /** @param keys of the configurations to change */
    public static boolean isAllowed(boolean isSuperUser, Collection<String> keys) {
        return isSuperUser || !keys.contains(NodeConfigKeys.SECURITY_MODE);
    }
}
