package io.jofka.node.metadata.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.SessionKeys;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.Feature;
import io.jofka.node.metadata.MetadataRecord.ProducerIdBlock;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.config.ConfigLists;
import io.jofka.node.storage.snapshot.DamagedImage;
import io.jofka.node.storage.snapshot.ImageDatabase;
import io.jofka.node.storage.snapshot.ImageHeader;
import io.jofka.node.storage.snapshot.ImageTable;
import io.jofka.node.storage.snapshot.ImageTable.Column;
import io.jofka.node.storage.snapshot.ImageTable.ColumnType;
import io.jofka.node.storage.snapshot.ImageTable.Rows;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Converts the cluster image to the tables of an H2 database, and back. People read these tables, too, so names are
 * descriptive.
 */
public final class ImageTables {
    private static final int SCHEMA_VERSION = 6;

    private static final Layout FEATURE = new Layout("feature", 1, text("name"), number("level"));
    private static final Layout NODE = new Layout(
            "node",
            1,
            number("id"),
            id("incarnation"),
            flag("broker"),
            flag("controller"),
            flag("fenced"),
            text("rack"),
            text("log_directories"),
            flag("draining"),
            flag("decommissioning"));
    private static final Layout ENDPOINT =
            new Layout("node_endpoint", 2, number("node_id"), text("listener"), text("host"), number("port"));
    private static final Layout NODE_CONFIG =
            new Layout("node_config", 2, text("node_id"), text("config_key"), text("config_value"));
    private static final Layout PRODUCER_IDS = new Layout("producer_id_block", 1, longColumn("next_producer_id"));
    private static final Layout USER_SEED = new Layout("user_seed", 1, text("seed"));
    private static final Layout SCRAM_CREDENTIAL = new Layout(
            "scram_credential",
            2,
            text("user_name"),
            text("mechanism"),
            text("salt"),
            text("stored_key"),
            text("server_key"),
            number("iterations"));
    private static final Layout ACL = new Layout(
            "acl",
            7,
            text("principal"),
            text("resource_type"),
            text("resource_name"),
            text("pattern_type"),
            text("host"),
            text("operation"),
            text("permission"));
    /** A client property is {@code -} if it is ignored, {@code *} for the default, or {@code =} and a name. */
    private static final Layout QUOTA =
            new Layout("quota", 4, text("user_name"), text("client_id"), text("ip"), text("quota_key"), text("rate"));

    private static final Layout SESSION_KEY =
            new Layout("session_key", 2, number("node_id"), number("key_number"), text("public_key"));
    private static final Layout TOPIC = new Layout(
            "topic",
            1,
            id("id"),
            text("name"),
            flag("internal"),
            longColumn("created_index"),
            longColumn("changed_index"));
    private static final Layout PARTITION = new Layout(
            "partition_state",
            2,
            id("topic_id"),
            number("partition_number"),
            text("replicas"),
            text("isr"),
            text("eligible"),
            number("leader"),
            number("leader_epoch"),
            number("partition_epoch"),
            text("adding"),
            text("removing"));
    private static final Layout TOPIC_CONFIG =
            new Layout("topic_config", 2, id("topic_id"), text("config_key"), text("config_value"));

    /** An image without these two is rebuilt from the checkpoint. Values are in Base64. */
    private static final Layout FEATURE_TABLE = new Layout("feature_table", 1, text("name"), longColumn("revision"));

    private static final Layout FEATURE_ROW =
            new Layout("feature_row", 2, text("table_name"), text("row_key"), text("row_value"));

    private ImageTables() {}

    private record Layout(String name, int keyColumns, List<Column> columns) {
        Layout(String name, int keyColumns, Column... columns) {
            this(name, keyColumns, List.of(columns));
        }

        ImageTable with(Rows rows) {
            return new ImageTable(name, columns, keyColumns, rows);
        }
    }

    private static Column id(String name) {
        return new Column(name, ColumnType.ID);
    }

    private static Column text(String name) {
        return new Column(name, ColumnType.TEXT);
    }

    private static Column number(String name) {
        return new Column(name, ColumnType.INT);
    }

    private static Column longColumn(String name) {
        return new Column(name, ColumnType.LONG);
    }

    private static Column flag(String name) {
        return new Column(name, ColumnType.FLAG);
    }

    public static ImageHeader header(MetadataImage image) {
        return new ImageHeader(image.index(), image.term(), image.clusterId(), SCHEMA_VERSION);
    }

    public static List<ImageTable> tables(MetadataImage image) {
        List<ImageTable> tables = new ArrayList<>(coreTables(image));

        tables.add(FEATURE_TABLE.with(target ->
                image.tables().forEach((name, table) -> target.accept(new Object[] {name, table.revision()}))));
        tables.add(FEATURE_ROW.with(target -> image.tables()
                .forEach((name, table) -> table.rows()
                        .forEach((key, value) -> target.accept(
                                new Object[] {name, key, Base64.getEncoder().encodeToString(value.toByteArray())})))));
        return tables;
    }

    private static List<ImageTable> coreTables(MetadataImage image) {
        return List.of(
                FEATURE.with(target ->
                        image.features().forEach((name, level) -> target.accept(new Object[] {name, level}))),
                NODE.with(target -> image.nodes()
                        .forEach(node -> target.accept(new Object[] {
                            node.id(),
                            node.incarnation(),
                            node.broker(),
                            node.controller(),
                            node.fenced(),
                            node.rack(),
                            ConfigLists.join(node.logDirectories().stream()
                                    .map(UUID::toString)
                                    .toList()),
                            node.draining(),
                            node.decommissioning()
                        }))),
                ENDPOINT.with(target -> image.nodes()
                        .forEach(node -> node.endpoints()
                                .forEach((listener, endpoint) -> target.accept(
                                        new Object[] {node.id(), listener, endpoint.host(), endpoint.port()})))),
                NODE_CONFIG.with(target -> image.allNodeConfigs()
                        .forEach((node, configs) ->
                                configs.forEach((key, value) -> target.accept(new Object[] {node, key, value})))),
                PRODUCER_IDS.with(target -> target.accept(new Object[] {image.nextProducerId()})),
                USER_SEED.with(target -> {
                    if (!image.users().seed().isEmpty()) {
                        target.accept(new Object[] {image.users().seed()});
                    }
                }),
                SCRAM_CREDENTIAL.with(target -> image.users()
                        .names()
                        .forEach(user -> image.users()
                                .credentials(user)
                                .values()
                                .forEach(credential -> target.accept(row(user, credential))))),
                ACL.with(target -> image.access().acls().find(AclFilter.ALL).forEach(acl -> target.accept(row(acl)))),
                QUOTA.with(target -> writeQuotas(image.access().quotas(), target)),
                SESSION_KEY.with(target -> {
                    SessionKeys keys = image.access().sessionKeys();
                    for (int node : keys.nodes()) {
                        for (int i = 0; i < keys.of(node).size(); i++) {
                            target.accept(new Object[] {node, i, keys.of(node).get(i)});
                        }
                    }
                }),
                TOPIC.with(target -> image.topics()
                        .forEach(topic -> target.accept(new Object[] {
                            topic.id(), topic.name(), topic.internal(), topic.createdIndex(), topic.changedIndex()
                        }))),
                PARTITION.with(target -> image.topics()
                        .forEach(topic ->
                                topic.partitions().forEach(partition -> target.accept(row(topic.id(), partition))))),
                TOPIC_CONFIG.with(target -> image.topics()
                        .forEach(topic -> topic.configs()
                                .forEach((key, value) -> target.accept(new Object[] {topic.id(), key, value})))));
    }

    private static Object[] row(String user, ScramCredential credential) {
        return new Object[] {
            user,
            credential.mechanism().text(),
            credential.salt(),
            credential.storedKey(),
            credential.serverKey(),
            credential.iterations()
        };
    }

    private static Object[] row(AclRule acl) {
        return new Object[] {
            acl.principal(),
            acl.resource().type().name(),
            acl.resource().name(),
            acl.pattern().name(),
            acl.host(),
            acl.operation().name(),
            acl.permission().name()
        };
    }

    private static void writeQuotas(QuotaTable quotas, Consumer<Object[]> target) {
        for (QuotaEntity entity : quotas.entities()) {
            quotas.of(entity)
                    .forEach((key, rate) -> target.accept(new Object[] {
                        text(entity.user()),
                        text(entity.clientId()),
                        text(entity.ip()),
                        key.text(),
                        Double.toString(rate)
                    }));
        }
    }

    private static String text(QuotaEntity.Match match) {
        return switch (match.kind()) {
            case IGNORED -> "-";
            case DEFAULT -> "*";
            case NAMED -> "=" + match.name();
        };
    }

    private static QuotaEntity.Match match(Object text) {
        return switch ((String) text) {
            case "-" -> QuotaEntity.Match.IGNORED;
            case "*" -> QuotaEntity.Match.DEFAULT;
            case String named -> QuotaEntity.Match.named(named.substring(1));
        };
    }

    private static Object[] row(UUID topic, PartitionImage partition) {
        return new Object[] {
            topic,
            partition.partition(),
            numbers(partition.replicas()),
            numbers(partition.isr()),
            numbers(partition.eligible()),
            partition.leader(),
            partition.leaderEpoch(),
            partition.partitionEpoch(),
            numbers(partition.adding()),
            numbers(partition.removing())
        };
    }

    /** Reads the image from a database. Throws {@link DamagedImage} if it is not exactly what was written. */
    public static MetadataImage read(ImageDatabase database) throws DamagedImage {
        ImageHeader header = database.header();
        if (header.schemaVersion() != SCHEMA_VERSION) {
            throw new DamagedImage("the image has schema version " + header.schemaVersion());
        }
        List<MetadataRecord> records = new ArrayList<>();
        if (!header.clusterId().isEmpty()) {
            records.add(new MetadataRecord.Cluster(header.clusterId()));
        }
        RowReader in = new RowReader(database, records);
        try {
            readCluster(in);
            readUsers(in);
            readAccess(in);
            readTopics(in);
            readFeatureTables(in);
            return ImageRecords.image(records, header.index(), header.term());
        } catch (RuntimeException e) {
            throw new DamagedImage("the rows of the image contradict each other: " + e.getMessage(), e);
        }
    }

    private static void readCluster(RowReader in) throws DamagedImage {
        in.add(FEATURE, row -> new Feature((String) row[0], (Integer) row[1]));
        Map<Integer, Map<String, Endpoint>> endpoints = new HashMap<>();
        in.each(
                ENDPOINT,
                row -> endpoints
                        .computeIfAbsent((Integer) row[0], _ -> new HashMap<>())
                        .put((String) row[1], new Endpoint((String) row[2], (Integer) row[3])));
        in.add(
                NODE,
                row -> new MetadataRecord.NodeRegistered(new NodeImage(
                        (Integer) row[0],
                        (UUID) row[1],
                        (Boolean) row[2],
                        (Boolean) row[3],
                        (Boolean) row[4],
                        (String) row[5],
                        Map.copyOf(endpoints.getOrDefault((Integer) row[0], Map.of())),
                        ConfigLists.split((String) row[6]).stream()
                                .map(UUID::fromString)
                                .toList(),
                        (Boolean) row[7],
                        (Boolean) row[8])));
        Map<String, Map<String, Optional<String>>> configs = new TreeMap<>();
        in.each(
                NODE_CONFIG,
                row -> configs.computeIfAbsent((String) row[0], _ -> new HashMap<>())
                        .put((String) row[1], Optional.of((String) row[2])));
        configs.forEach((node, entries) -> in.records().add(new MetadataRecord.NodeConfig(node, Map.copyOf(entries))));
        in.each(PRODUCER_IDS, row -> {
            long next = (Long) row[0];
            if (next > 0) {
                in.records().add(new ProducerIdBlock(-1, 0, next));
            }
        });
    }

    private static void readUsers(RowReader in) throws DamagedImage {
        in.add(USER_SEED, row -> new MetadataRecord.UserSeed((String) row[0]));
        in.add(
                SCRAM_CREDENTIAL,
                row -> new MetadataRecord.UserCredential(
                        (String) row[0],
                        new ScramCredential(
                                ScramMechanism.named((String) row[1]).orElseThrow(),
                                (String) row[2],
                                (String) row[3],
                                (String) row[4],
                                (Integer) row[5])));
    }

    private static void readAccess(RowReader in) throws DamagedImage {
        in.add(
                ACL,
                row -> new MetadataRecord.Acl(new AclRule(
                        new Resource(ResourceType.valueOf((String) row[1]), (String) row[2]),
                        PatternType.valueOf((String) row[3]),
                        (String) row[0],
                        (String) row[4],
                        AclOperation.valueOf((String) row[5]),
                        Permission.valueOf((String) row[6]))));
        in.add(
                QUOTA,
                row -> new MetadataRecord.Quota(
                        new QuotaEntity(match(row[0]), match(row[1]), match(row[2])),
                        QuotaKey.named((String) row[3]).orElseThrow(),
                        OptionalDouble.of(Double.parseDouble((String) row[4]))));
        in.add(SESSION_KEY, row -> new MetadataRecord.SessionKey((Integer) row[0], (String) row[2]));
    }

    private static void readFeatureTables(RowReader in) throws DamagedImage {
        Map<Object, Map<String, Optional<ByteString>>> rows = new HashMap<>();
        in.each(
                FEATURE_ROW,
                row -> rows.computeIfAbsent(row[0], _ -> new LinkedHashMap<>())
                        .put(
                                (String) row[1],
                                Optional.of(UnsafeByteOperations.unsafeWrap(
                                        Base64.getDecoder().decode((String) row[2])))));
        in.add(
                FEATURE_TABLE,
                row -> new MetadataRecord.TableChange(
                        (String) row[0], (Long) row[1], rows.getOrDefault(row[0], Map.of())));
    }

    private static void readTopics(RowReader in) throws DamagedImage {
        // most partitions share a few lists of nodes
        Map<Object, List<Integer>> lists = new HashMap<>();
        in.add(
                TOPIC,
                row -> new MetadataRecord.Topic(
                        (String) row[1], (UUID) row[0], (Boolean) row[2], (Long) row[3], (Long) row[4]));
        in.add(
                PARTITION,
                row -> new MetadataRecord.Partition(
                        (UUID) row[0],
                        new PartitionImage(
                                (Integer) row[1],
                                lists.computeIfAbsent(row[2], ImageTables::numbers),
                                lists.computeIfAbsent(row[3], ImageTables::numbers),
                                lists.computeIfAbsent(row[4], ImageTables::numbers),
                                (Integer) row[5],
                                (Integer) row[6],
                                (Integer) row[7],
                                lists.computeIfAbsent(row[8], ImageTables::numbers),
                                lists.computeIfAbsent(row[9], ImageTables::numbers))));
        Map<UUID, Map<String, Optional<String>>> configs = new LinkedHashMap<>();
        in.each(
                TOPIC_CONFIG,
                row -> configs.computeIfAbsent((UUID) row[0], _ -> new HashMap<>())
                        .put((String) row[1], Optional.of((String) row[2])));
        configs.forEach(
                (topic, entries) -> in.records().add(new MetadataRecord.TopicConfig(topic, Map.copyOf(entries))));
    }

    /** Collects the records that the rows of a database stand for. */
    private record RowReader(ImageDatabase database, List<MetadataRecord> records) {
        void each(Layout layout, Consumer<Object[]> row) throws DamagedImage {
            database.each(layout.name(), layout.columns(), row);
        }

        /** Adds one record for each row. */
        void add(Layout layout, Function<Object[], MetadataRecord> convert) throws DamagedImage {
            each(layout, row -> records.add(convert.apply(row)));
        }
    }

    private static String numbers(List<Integer> ids) {
        return ConfigLists.join(ids.stream().map(String::valueOf).toList());
    }

    private static List<Integer> numbers(Object ids) {
        return ConfigLists.split((String) ids).stream().map(Integer::valueOf).toList();
    }
}
