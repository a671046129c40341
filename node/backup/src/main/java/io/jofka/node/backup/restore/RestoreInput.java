package io.jofka.node.backup.restore;

import com.google.protobuf.ByteString;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.Lineage;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What a restore is planned from.
 *
 * @param savedImage the metadata in the backup
 * @param ownImage the metadata of this cluster when the attempt began
 */
record RestoreInput(
        BackupContext cluster,
        RestoreRequest request,
        SourceBackup source,
        MetadataImage savedImage,
        MetadataImage ownImage) {
    Backup backup() {
        return source.backup();
    }

    /** A client has sent it, so its content is checked like a request of that client. */
    boolean isFolder() {
        return source.source().isFolder();
    }

    /** How far the restore of this whole cluster has come. */
    Lineage.Stage stage() {
        return SavedImages.lineage(ownImage).getStage();
    }

    EffectiveConfigs configs() {
        return cluster.platform().metadata().configs();
    }

    /** Throws a problem unless the controller accepts the configurations. */
    void configure(TopicAdmin.Resource resource, String name, Map<String, String> configs, boolean validateOnly) {
        List<ConfigOp> ops = configs.entrySet().stream()
                .map(one -> new ConfigOp(ConfigOp.Kind.SET, one.getKey(), one.getValue()))
                .toList();
        if (!ops.isEmpty()) {
            requireAccepted(
                    (resource == TopicAdmin.Resource.TOPIC ? "Topic " : "Group ") + name,
                    cluster.platform()
                            .metadata()
                            .topics()
                            .alterConfigs(
                                    List.of(new TopicAdmin.ConfigChange(resource, name, ops, Optional.empty())),
                                    validateOnly,
                                    BackupContext.TIMEOUT_MS));
        }
    }

    static <T> void requireAccepted(String subject, CompletableFuture<TopicAdmin.AdminResult<T>> result) {
        for (Outcome<T> outcome : result.join().outcomes()) {
            if (outcome instanceof Outcome.Rejected<T> rejected) {
                throw new ProblemException(rejected.fault(), subject + ": " + rejected.detail());
            }
        }
    }

    static MetadataRecord row(String table, String key, Optional<ByteString> value) {
        return new MetadataRecord.TableChange(table, 0, Map.of(key, value));
    }
}
