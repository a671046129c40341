package io.jofka.node.boot;

import static io.jofka.node.metadata.config.NodeConfigKeys.SECURITY_MODE;
import static io.jofka.node.metadata.config.NodeConfigKeys.SECURITY_REQUIRED;

import io.jofka.node.metadata.config.ConfigLists;
import io.jofka.node.settings.Settings;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The protections that the nodes of a cluster have had, and without which none may start. The cluster stores them in
 * its configuration {@code security.required}, so that a forgotten option or variable does not open it.
 *
 * @param configs the cluster-wide configurations
 */
public record RequiredSecurity(Map<String, String> configs) {
    private static final String OFF = "off";

    private enum Protection {
        LOGINS(AccessSettings.MODE + "=enforce or authenticated"),
        ACLS(AccessSettings.MODE + "=enforce"),
        TLS("jofka.tls.dir"),
        PEER_TLS(PeerNetworkFactory.TLS + "=true");

        private final String setting;

        Protection(String setting) {
            this.setting = setting;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean isIn(Settings settings) {
            return switch (this) {
                case LOGINS -> AccessSettings.requiresLoginByDefault(settings);
                case ACLS -> settings.text(AccessSettings.MODE).equals("enforce");
                case TLS -> !settings.text("jofka.tls.dir").isEmpty();
                case PEER_TLS ->
                    hasPeers(settings) && settings.text(PeerNetworkFactory.TLS).equals("true");
            };
        }
    }

    private static boolean hasPeers(Settings settings) {
        return !ClusterSettings.of(settings).isAlone(settings.integer("server.node-id"));
    }

    /** As the node knew it when it last ran. A node reads this before it opens any port. */
    public static RequiredSecurity onDisk(Settings settings) {
        try {
            return new RequiredSecurity(MetadataCopy.read(settings)
                    .map(saved -> saved.image().nodeConfigs(""))
                    .orElse(Map.of()));
        } catch (RuntimeException unreadable) {
            // the start names the cause, or checks the current metadata
            return new RequiredSecurity(Map.of());
        }
    }

    private List<String> words() {
        return ConfigLists.split(configs.getOrDefault(SECURITY_REQUIRED, ""));
    }

    private boolean requires(Protection protection) {
        return !words().contains(OFF) && words().contains(protection.word());
    }

    /** Whether clients trust a certificate authority of the cluster already. */
    public boolean requiresTls() {
        return requires(Protection.TLS);
    }

    /** Whether the node is as safe without a protection. */
    private boolean isNeedless(Protection protection, Settings settings) {
        return switch (protection) {
            case ACLS -> "enforce".equals(configs.get(SECURITY_MODE));
            case PEER_TLS -> !hasPeers(settings);
            case LOGINS, TLS -> false;
        };
    }

    /** @throws StartFailure if the node would be less secure than the cluster has been */
    void check(Settings settings) {
        Predicate<Protection> isMissing = one -> requires(one) && !one.isIn(settings) && !isNeedless(one, settings);
        String missing = Arrays.stream(Protection.values())
                .filter(one -> isMissing.test(one) && !(one == Protection.LOGINS && isMissing.test(Protection.ACLS)))
                .map(one -> one.setting)
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new StartFailure(
                    "The cluster is secure, but this node lacks " + missing + ". Start it with --secure or with these"
                            + " settings. To give up a protection, a super user first runs 'jofka config set --all-nodes "
                            + SECURITY_REQUIRED + "=off' (docs/operate/security.md).",
                    null);
        }
    }

    /** The value that also has the protections of this node; empty if it adds none. */
    Optional<String> with(Settings settings) {
        List<String> all = Arrays.stream(Protection.values())
                .filter(one -> requires(one) || one.isIn(settings))
                .map(Protection::word)
                .toList();
        // without logins, there is no super user who could take it back
        boolean adds = Protection.LOGINS.isIn(settings) && !words().contains(OFF) && !words().containsAll(all);
        return adds ? Optional.of(ConfigLists.join(all)) : Optional.empty();
    }
}
