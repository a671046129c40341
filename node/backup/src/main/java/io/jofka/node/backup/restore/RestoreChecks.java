package io.jofka.node.backup.restore;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.Lineage.Stage;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.ModeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What stops a restore before it has changed anything, and what its operator should know about access. Throws problems. */
record RestoreChecks(RestoreInput input, List<PeerSettings> nodes) {
    void requireSuitableCluster() {
        RestoreRequest request = input.request();
        if (request.isCluster() && input.backup().getIsPartial()) {
            throw BackupContext.rejection(
                    "The folder lacks settings that a whole cluster needs. Restore its topics with the pattern *"
                            + (input.backup().getLacksAccess() ? "." : ", and then its users."),
                    "topics");
        } else if (!request.isCluster() && SavedImages.isHalfRestored(input.ownImage())) {
            throw BackupContext.rejection("The restore of the whole cluster is unfinished. Repeat it first.");
        } else if (request.restoresTopics() && input.configs().isRecovering(input.ownImage())) {
            throw BackupContext.rejection(
                    "The cluster is in recovery mode, in which new topics skip offsets. Finish the recovery first.");
        }
        // whoever has a folder can read its records anyway
        if (request.isCluster() || (request.restoresTopics() && !input.isFolder())) {
            requireProtection();
        }
        if (request.isCluster() && input.stage() != Stage.RESTORED) {
            requireUnused(input.stage());
        }
    }

    void reportAccess(List<Finding> notes) {
        SavedMetadata before = input.backup().getMetadata();
        nodes.stream()
                .map(PeerSettings::policy)
                .flatMap(policy ->
                        RestoredAccess.superUserNotes(before.getSuperUsersList(), policy.superUsers()).stream())
                .distinct()
                .forEach(notes::add);
        nodes.stream()
                .map(PeerSettings::policy)
                .flatMap(policy ->
                        addedProtection(
                                before,
                                input.savedImage().nodeConfigs(""),
                                policy,
                                input.ownImage().nodeConfigs(""))
                                .stream())
                .distinct()
                .forEach(added -> notes.add(Finding.note(
                        "stricter-security",
                        "",
                        "Clients may lose access: unlike the lost cluster, this one " + added + ".")));
    }

    /** The settings of the nodes are not restored, and forgetting them must not open the records to everyone. */
    private void requireProtection() {
        nodes.forEach(peer -> {
            List<String> missing = missingProtection(
                    input.backup().getMetadata(),
                    input.savedImage().nodeConfigs(""),
                    peer.policy(),
                    input.ownImage().nodeConfigs(""));
            if (!missing.isEmpty()) {
                throw BackupContext.rejection("Node " + peer.node() + " would protect the records less than generation "
                        + input.source().directory().generation() + " did. Start all nodes with "
                        + String.join(" and ", missing) + ".");
            }
        });
        if (input.savedImage().nodeConfigs("").containsKey(NodeConfigKeys.SECURITY_MODE)
                && !CallerAccess.current().isSuperUser()) {
            throw new ProblemException(
                    Fault.FORBIDDEN, "The backup has a security mode. " + ModeChange.REJECTION + ".");
        }
    }

    /** The settings that the new nodes need. The maps are the cluster-wide configurations. */
    static List<String> missingProtection(
            SavedMetadata before, Map<String, String> oldConfigs, AccessPolicy now, Map<String, String> configs) {
        String oldMode = oldConfigs.getOrDefault(NodeConfigKeys.SECURITY_MODE, "off");
        boolean enforced = wasEnforced(before, oldConfigs);
        String mode = configs.getOrDefault(NodeConfigKeys.SECURITY_MODE, oldMode);
        List<String> missing = new ArrayList<>();
        if (before.getLoginRequired() && !now.loginRequired()) {
            missing.add("jofka.security.mode=authenticated");
        } else if (now.enforcement() != Enforcement.ENFORCE
                && (before.getAclsEnforced() || (enforced && !mode.equals("enforce")))) {
            missing.add(
                    before.getLoginRequired()
                            ? "the cluster-wide configuration security.mode=enforce"
                            : "jofka.security.mode=enforce");
        }
        if (now.allowAnonymous() && enforced && !before.getAllowAnonymous()) {
            missing.add("jofka.security.allow-anonymous=false");
        }
        if (now.allowIfNoAcl() && enforced && !before.getAllowIfNoAcl()) {
            missing.add("jofka.security.allow-if-no-acl=false");
        }
        return missing;
    }

    /** The restrictions that the source cluster lacked. They are allowed, but may lock out existing clients. */
    static List<String> addedProtection(
            SavedMetadata before, Map<String, String> oldConfigs, AccessPolicy now, Map<String, String> configs) {
        boolean enforced = wasEnforced(before, oldConfigs);
        List<String> added = new ArrayList<>();
        if (now.loginRequired() && !before.getLoginRequired()) {
            added.add("requires a login");
        }
        if (!enforced
                && (now.enforcement() == Enforcement.ENFORCE
                        || "enforce".equals(configs.get(NodeConfigKeys.SECURITY_MODE)))) {
            added.add("enforces ACLs");
        }
        if (enforced && before.getAllowAnonymous() && !now.allowAnonymous()) {
            added.add("has jofka.security.allow-anonymous=false");
        }
        if (enforced && before.getAllowIfNoAcl() && !now.allowIfNoAcl()) {
            added.add("has jofka.security.allow-if-no-acl=false");
        }
        return added;
    }

    static boolean wasEnforced(SavedMetadata before, Map<String, String> oldConfigs) {
        return before.getAclsEnforced() || "enforce".equals(oldConfigs.get(NodeConfigKeys.SECURITY_MODE));
    }

    static void requireMetadataFits(List<SavedProgress> offsets, long limit) {
        int longest = offsets.stream()
                .mapToInt(one -> one.getMetadata().length())
                .max()
                .orElse(0);
        if (longest > limit) {
            throw BackupContext.rejection(
                    "The metadata of a committed offset is too long for this cluster. Start its nodes with "
                            + StartKeys.OFFSET_METADATA.name() + "=" + longest + " or more.");
        }
    }

    /** Ids of producers and schemas that this cluster has assigned would mean something else in the restored records. */
    private void requireUnused(Stage stage) {
        Map<String, ByteString> schemas =
                input.savedImage().table(FeatureTable.SCHEMAS).rows();
        boolean hasSchemas = input.ownImage().table(FeatureTable.SCHEMAS).rows().entrySet().stream()
                .anyMatch(row -> !row.getValue().equals(schemas.get(row.getKey())));
        if ((stage != Stage.TOPICS && hasSchemas)
                || (stage == Stage.NONE && input.ownImage().nextProducerId() > 0)) {
            throw BackupContext.rejection(
                    "Clients have used this cluster, which has assigned ids to producers or schemas. Start its nodes with empty data folders, and keep clients away until it is restored.");
        }
        List<TopicImage> topics = BackupContext.topics(input.ownImage());
        if (stage == Stage.NONE && !topics.isEmpty()) {
            throw BackupContext.rejection(
                    "Restoring everything needs an empty cluster, but this one has the topic "
                            + topics.getFirst().name() + ". To restore single topics, name them.",
                    "topics");
        }
    }
}
