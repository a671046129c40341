package io.jofka.node.backup.restore;

import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.SettingsReport;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** The settings of one node that a restore checks. Any node may serve the restored records, or apply retention to them. */
record PeerSettings(int node, AccessPolicy policy, Map<String, String> topicDefaults) {
    private static final Network.Call CALL = new Network.Call("TIER_SETTINGS", Network.Lane.CONTROL);
    private static final int WAIT_MS = 10_000;

    static void serve(BackupContext cluster) {
        cluster.platform()
                .net()
                .serve(
                        CALL,
                        (_, _) -> CompletableFuture.completedFuture(own(cluster).encode()));
    }

    /**
     * Fetches the settings of the nodes. Blocks, and throws a problem if one does not answer.
     *
     * @param needsAll otherwise it leaves out those that are offline
     */
    static List<PeerSettings> collect(BackupContext cluster, boolean needsAll) {
        PeerSettings own = own(cluster);
        return Stream.concat(
                        Stream.of(own),
                        cluster.platform().nodeIds().stream()
                                .filter(node -> node != own.node() && (needsAll || isOnline(cluster, node)))
                                .map(node -> ask(cluster, node)))
                .toList();
    }

    private static PeerSettings own(BackupContext cluster) {
        return new PeerSettings(
                cluster.platform().nodeId(),
                cluster.policy(),
                cluster.topicDefaults(cluster.platform().images().current()));
    }

    private static boolean isOnline(BackupContext cluster, int node) {
        return cluster.currentImage()
                .node(node)
                .filter(found -> !found.fenced())
                .isPresent();
    }

    /** A node that has just come online may not serve the call yet. */
    private static PeerSettings ask(BackupContext cluster, int node) {
        try {
            return cluster.withRetries(isOnline(cluster, node) ? 2 * WAIT_MS : 0, () -> call(cluster, node));
        } catch (ProblemException e) {
            throw BackupContext.rejection("Node " + node
                    + " does not answer, so its settings cannot be checked. Start it, and repeat the restore.");
        }
    }

    private static PeerSettings call(BackupContext cluster, int node) {
        try {
            return cluster.platform()
                    .net()
                    .call(node, CALL, new byte[0], WAIT_MS)
                    .thenApply(bytes -> decode(node, bytes))
                    .join();
        } catch (CompletionException e) {
            throw new ProblemException(Fault.OUTCOME_UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    private byte[] encode() {
        return SettingsReport.newBuilder()
                .setLoginRequired(policy.loginRequired())
                .setEnforcement(policy.enforcement().name())
                .addAllSuperUsers(policy.superUsers())
                .setAllowIfNoAcl(policy.allowIfNoAcl())
                .setAllowAnonymous(policy.allowAnonymous())
                .putAllTopicDefaults(topicDefaults)
                .build()
                .toByteArray();
    }

    private static PeerSettings decode(int node, byte[] bytes) {
        SettingsReport report = PeerRequests.parse(SettingsReport.parser(), bytes, "unreadable settings");
        AccessPolicy policy = new AccessPolicy(
                report.getLoginRequired(),
                AccessPolicy.Enforcement.valueOf(report.getEnforcement()),
                Set.copyOf(report.getSuperUsersList()),
                report.getAllowIfNoAcl(),
                report.getAllowAnonymous());
        return new PeerSettings(node, policy, report.getTopicDefaultsMap());
    }
}
