package io.jofka.node.backup.save;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.Lineage;
import io.jofka.node.backup.proto.SavedMetadata;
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
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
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
                .setRecords(packForDeltas(ImageRecords.of(image)))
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
        return pack(ImageRecords.of(image), Deflater.DEFAULT_COMPRESSION);
    }

    /** Stored without compression, so that the next manifest shares most bytes. */
    public static ByteString packForDeltas(List<MetadataRecord> records) {
        return pack(records, Deflater.NO_COMPRESSION);
    }

    private static ByteString pack(List<MetadataRecord> records, int level) {
        ByteString.Output packed = ByteString.newOutput();
        try (Deflater deflater = new Deflater(level);
                DataOutputStream out =
                        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(packed, deflater)))) {
            for (MetadataRecord record : records) {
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
        try (DataInputStream in = new DataInputStream(
                ByteStreams.limit(new InflaterInputStream(packed.newInput()), BackupStore.MAX_OBJECT_BYTES))) {
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                replay.replay(RecordCodec.record(in.readNBytes(length)), 0, 0);
            }
            return replay.image();
        } catch (IOException | UnreadableMetadata | IllegalStateException e) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED, "The metadata of the backup is unreadable: " + e.getMessage());
        }
    }
}
