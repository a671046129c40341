package io.jofka.node.tier.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.SavedMetadata;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The metadata of a cluster as a backup stores it. */
public final class SavedImages {
    private SavedImages() {}

    static SavedMetadata of(BackupContext cluster, MetadataImage image) {
        AccessPolicy policy = cluster.policy();
        return SavedMetadata.newBuilder()
                .setCluster(image.clusterId())
                .setTopics(BackupContext.topics(image).size())
                .setRecords(pack(image))
                .putAllTopicDefaults(cluster.topicDefaults(image))
                .setLoginRequired(policy.loginRequired())
                .setAclsEnforced(policy.enforcement() == AccessPolicy.Enforcement.ENFORCE)
                .setAllowAnonymous(policy.allowAnonymous())
                .setAllowIfNoAcl(policy.allowIfNoAcl())
                .addAllSuperUsers(policy.superUsers().stream().sorted().toList())
                .addAllAncestors(lineage(image).getAncestorsMap().keySet())
                .build();
    }

    /** From which generation the whole cluster was restored, and how far. */
    public static Lineage lineage(ClusterImage image) {
        try {
            return Lineage.parseFrom(image.table(TierTables.RESTORE).rows().getOrDefault("lineage", ByteString.EMPTY));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static boolean isHalfRestored(ClusterImage image) {
        Lineage.Stage stage = lineage(image).getStage();
        return stage == Lineage.Stage.SETTINGS || stage == Lineage.Stage.TOPICS;
    }

    public static ByteString pack(MetadataImage image) {
        ByteString.Output packed = ByteString.newOutput();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(packed))) {
            for (MetadataRecord record : ImageRecords.of(image)) {
                byte[] bytes = RecordCodec.bytes(record);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            out.writeInt(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }

    public static MetadataImage unpack(ByteString packed) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        try (DataInputStream in = new DataInputStream(new InflaterInputStream(packed.newInput()))) {
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                replay.replay(RecordCodec.record(in.readNBytes(length)), 0, 0);
            }
        } catch (IOException | UnreadableMetadata e) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED, "The metadata of the backup is unreadable: " + e.getMessage());
        }
        return replay.image();
    }
}
