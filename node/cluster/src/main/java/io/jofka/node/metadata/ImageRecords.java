package io.jofka.node.metadata;

import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.UserTable;
import io.jofka.node.metadata.MetadataRecord.Feature;
import io.jofka.node.metadata.MetadataRecord.ProducerIdBlock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * Converts an image to the shortest list of records that reproduces it, always in the same order: the content of a
 * snapshot.
 */
public final class ImageRecords {
    /** Node of the single block record in a snapshot, which covers all producer ids assigned so far. */
    private static final int ALL_NODES = -1;

    private ImageRecords() {}

    public static List<MetadataRecord> of(MetadataImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        write(image, records::add);
        return records;
    }

    /** Passes on the records one by one, for images too large to copy. */
    public static void write(MetadataImage image, Consumer<MetadataRecord> target) {
        if (!image.clusterId().isEmpty()) {
            target.accept(new MetadataRecord.Cluster(image.clusterId()));
        }
        image.features().forEach((name, level) -> target.accept(new Feature(name, level)));
        image.nodes().forEach(node -> target.accept(new MetadataRecord.NodeRegistered(node)));
        image.allNodeConfigs()
                .forEach((node, configs) -> target.accept(new MetadataRecord.NodeConfig(node, entries(configs))));
        if (image.nextProducerId() > 0) {
            target.accept(new ProducerIdBlock(ALL_NODES, 0, image.nextProducerId()));
        }
        writeUsers(image.users(), target);
        writeAccess(image.access(), target);
        image.tables().forEach((name, table) -> {
            target.accept(new MetadataRecord.TableChange(name, table.revision(), Map.of()));
            table.rows()
                    .forEach((key, value) -> target.accept(
                            new MetadataRecord.TableChange(name, table.revision(), Map.of(key, Optional.of(value)))));
        });
        for (TopicImage topic : image.topics()) {
            target.accept(new MetadataRecord.Topic(
                    topic.name(), topic.id(), topic.internal(), topic.createdIndex(), topic.changedIndex()));
            for (PartitionImage partition : topic.partitions()) {
                target.accept(new MetadataRecord.Partition(topic.id(), partition));
            }
            if (!topic.configs().isEmpty()) {
                target.accept(new MetadataRecord.TopicConfig(topic.id(), entries(topic.configs())));
            }
        }
    }

    private static void writeUsers(UserTable users, Consumer<MetadataRecord> target) {
        if (!users.seed().isEmpty()) {
            target.accept(new MetadataRecord.UserSeed(users.seed()));
        }
        for (String user : users.names()) {
            users.credentials(user)
                    .values()
                    .forEach(credential -> target.accept(new MetadataRecord.UserCredential(user, credential)));
        }
    }

    private static void writeAccess(AccessTables access, Consumer<MetadataRecord> target) {
        access.acls().find(AclFilter.ALL).forEach(acl -> target.accept(new MetadataRecord.Acl(acl)));
        for (QuotaEntity entity : access.quotas().entities()) {
            access.quotas()
                    .of(entity)
                    .forEach((key, rate) ->
                            target.accept(new MetadataRecord.Quota(entity, key, OptionalDouble.of(rate))));
        }
        for (int node : access.sessionKeys().nodes()) {
            access.sessionKeys().of(node).forEach(key -> target.accept(new MetadataRecord.SessionKey(node, key)));
        }
    }

    /** Rebuilds the image as of an index from the records of a snapshot. */
    public static MetadataImage image(Iterable<MetadataRecord> records, long index, int term) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        for (MetadataRecord record : records) {
            replay.replay(record, index, term);
        }
        replay.advance(index, term);
        return replay.image();
    }

    private static Map<String, Optional<String>> entries(Map<String, String> configs) {
        Map<String, Optional<String>> entries = new HashMap<>();
        configs.forEach((key, value) -> entries.put(key, Optional.of(value)));
        return Map.copyOf(entries);
    }
}
