package io.jofka.node.security;

import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.Collection;

/** Protects the configurations that enforce ACLs and keep nodes secure: whoever changes them could lock everybody out, or let them in. */
public final class ModeChange {
    public static final String REJECTION =
            "Only a super user can change " + String.join(" or ", NodeConfigKeys.SECURITY)
                    + ": set jofka.security.super-users on the nodes, and log in as one of them";

    private ModeChange() {}

    /** @param keys of the configurations to change */
    public static boolean isAllowed(boolean isSuperUser, Collection<String> keys) {
        return isSuperUser || NodeConfigKeys.SECURITY.stream().noneMatch(keys::contains);
    }
}
