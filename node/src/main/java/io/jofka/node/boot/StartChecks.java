package io.jofka.node.boot;

import io.jofka.node.backup.BackupSettings;
import io.jofka.node.balance.BalanceConfig;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the settings must satisfy together, checked without opening a port or changing a file. */
final class StartChecks {
    private static final String PEER_TLS = PeerNetworkFactory.TLS;

    private StartChecks() {}

    /** Returns all warnings about the settings. Throws {@link StartFailure} or {@link Settings.BadSettings}. */
    static List<String> run(Settings settings, NodeAddresses addresses) {
        JsonLogFormatter.fault(settings)
                .or(() -> DataDirectory.fault(settings.path("jofka.data-dir"), DataDirectory::isWritable))
                .ifPresent(fault -> {
                    throw new StartFailure(fault, null);
                });
        if (settings.flag("jofka.boot.train") && !isScratchNode(settings)) {
            throw new StartFailure(
                    "jofka.boot.train creates topics and writes records, so it needs an empty jofka.data-dir and no server.cluster.peers.",
                    null);
        }
        RequiredSecurity.onDisk(settings).check(settings);
        List<String> warnings = new ArrayList<>(settings.warnings());
        var _ = BalanceConfig.of(settings);
        warnings.addAll(BackupSettings.warnings(settings));
        boolean allowsAnonymous = settings.flag(AccessSettings.ALLOW_ANONYMOUS);
        addresses
                .exposed(settings.text("server.address"))
                .filter(_ -> !allowsAnonymous && !AccessSettings.isProtected(settings))
                .ifPresent(exposed -> {
                    throw new StartFailure(
                            exposed
                                    + " is reachable from other machines, and clients are not authenticated. Bind to 127.0.0.1, let clients log in over TLS (docs/operate/security.md), or allow this with jofka.security.allow-anonymous=true.",
                            null);
                });
        internalPorts(settings).ifPresent(warnings::add);
        evenControllers(settings).ifPresent(warnings::add);
        if (allowsAnonymous && AccessSettings.policy(settings).enforcement() == AccessPolicy.Enforcement.ENFORCE) {
            warnings.add("SECURITY: with " + AccessSettings.ALLOW_ANONYMOUS
                    + "=true, callers without a login may do what User:* and allow-if-no-acl allow");
        }
        warnIfSetWithout(
                settings,
                "jofka.oauth.issuer",
                warnings,
                IssuerSettings.UNNAMED.settings().stream().map(Setting::key).toArray(String[]::new));
        warnIfSetWithout(settings, "jofka.tls.dir", warnings, "jofka.tls.principal");
        warnIfSetWithout(
                settings,
                "jofka.cluster.id",
                warnings,
                "jofka.peer.tls-dir",
                "jofka.peer.port",
                "jofka.peer.advertised-address");
        warnIfSetWithout(settings, PEER_TLS, warnings, "jofka.peer.tls-dir");
        if (settings.text(AccessSettings.MODE).equals("off")
                && (settings.isSet(UserAccess.FIRST_USERS)
                        || !ExternalAuthSettings.issuers(settings).isEmpty())) {
            warnings.add("SECURITY: there are users, but with " + AccessSettings.MODE
                    + "=off anyone may do everything, unless the cluster enforces ACLs");
        }
        return warnings;
    }

    private static Optional<String> evenControllers(Settings settings) {
        int count = ClusterSettings.of(settings).controllers().size();
        return count % 2 == 0
                ? Optional.of(
                        "server.cluster.peers names " + count + " controllers, which survive no more failures than "
                                + (count - 1) + "; keep an even number only while you replace one")
                : Optional.empty();
    }

    private static void warnIfSetWithout(Settings settings, String needed, List<String> warnings, String... keys) {
        Stream.of(keys)
                .filter(key -> settings.isSet(key) && !settings.isSet(needed))
                .forEach(key -> warnings.add(key + " has no effect without " + needed));
    }

    /** Without TLS, anyone who reaches the internal ports is trusted as a node, even if clients must log in. */
    private static Optional<String> internalPorts(Settings settings) {
        boolean isOpen = !ClusterSettings.of(settings).isAlone(settings.integer("server.node-id"))
                && !NodeConfigFactory.loopback(settings)
                && !settings.text(PEER_TLS).equals("true");
        if (!isOpen || !AccessSettings.requiresLoginByDefault(settings)) {
            return Optional.empty();
        }
        String open =
                "The internal ports are reachable from other machines without TLS, and give access to all records and users.";
        if (!settings.isSet(PEER_TLS) && !settings.flag(AccessSettings.ALLOW_ANONYMOUS)) {
            throw new StartFailure(
                    open + " Set " + PEER_TLS + "=true (docs/operate/tls.md) or, if a firewall protects them, "
                            + PEER_TLS + "=false.",
                    null);
        }
        return Optional.of("SECURITY: " + open);
    }

    private static boolean isScratchNode(Settings settings) {
        String[] files = settings.path("jofka.data-dir").toFile().list();
        return (files == null || files.length == 0)
                && settings.text("server.cluster.peers").isEmpty();
    }
}
