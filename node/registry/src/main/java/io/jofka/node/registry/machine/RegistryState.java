package io.jofka.node.registry.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.CheckBasis;
import io.jofka.node.registry.proto.RetiredGuids;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.RetiredIds;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredTotals;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The registry at one revision of its table. Decodes only the rows that it is asked for. Immutable.
 *
 * <pre>
 * subject "orders-value"   version 1 ---&gt; id 7
 *                          version 2 ---&gt; id 9 --- references ---&gt; version 1 of "address"
 * subject "refunds-value"  version 1 ---&gt; id 7
 * </pre>
 *
 * <ul>
 *   <li>A <em>schema</em> is stored once, under the <em>id</em> that records carry.
 *   <li>A <em>version</em> gives a schema a number in a subject. The versions of a schema are its <em>usages</em>.
 *   <li>The <em>referrers</em> of a version are the schemas that reference it.
 *   <li>A <em>soft-deleted</em> version is hidden, but its schema still decodes records. A permanent deletion removes the version.
 *   <li>An id is <em>retired</em> when its last version is removed. A fingerprint stays, so that no import gives it another schema.
 * </ul>
 */
public record RegistryState(FeatureTable table) {
    /** The subject that has the global settings. */
    public static final String GLOBAL = "";
    /** In place of a version number. */
    public static final int LATEST = -1;

    public static final String LEVEL = "compatibility";
    public static final String POLICY = "compatibilityPolicy";
    public static final String GROUP = "compatibilityGroup";
    public static final String DEFAULT_LEVEL = "BACKWARD";
    public static final String DEFAULT_MODE = "READWRITE";
    public static final String IMPORT = "IMPORT";

    /** A version with its subject. */
    public record Usage(String subject, StoredVersion version) {}

    /** The subject that keeps a schema whose version the source of a link has deleted or replaced. */
    public static String lost(String subject, int id) {
        return subject.endsWith(".lost-" + id) ? subject : subject + ".lost-" + id;
    }

    /** The subjects with a version or a compatibility level that a link has copied from this cluster. */
    public Stream<String> copiedFrom(String origin) {
        return subjects("")
                .filter(subject -> settings(subject).getOrigin().equals(origin)
                        || versions(subject, true)
                                .anyMatch(version -> version.getOrigin().equals(origin)));
    }

    /** Whether a schema has this id or GUID. */
    public boolean knows(String name) {
        return name.matches("-?\\d+")
                ? hasSchema(Integer.parseInt(name))
                : idsOfGuid(name).findAny().isPresent();
    }

    public int maxId() {
        return row(RowKeys.TOTALS, StoredTotals.parser())
                .map(StoredTotals::getMaxId)
                .orElse(0);
    }

    public int schemaCount() {
        return numberedRows(RowKeys.SCHEMAS).size();
    }

    public boolean hasSchema(int id) {
        return table.rows().containsKey(RowKeys.key(RowKeys.SCHEMAS, id));
    }

    public Optional<StoredSchema> schema(int id) {
        return row(RowKeys.key(RowKeys.SCHEMAS, id), StoredSchema.parser());
    }

    public StoredSchema requireSchema(int id) {
        return schema(id).orElseThrow(() -> RegistryError.noSchema(id));
    }

    public Stream<Integer> idsOfGuid(String guid) {
        return numbers(RowKeys.guid(guid));
    }

    Stream<Integer> idsOfForm(StoredSchema schema) {
        return numbers(RowKeys.lookupHashPrefix(schema.getLookupForm()));
    }

    RetiredIds retiredIdsBucket(int id) {
        return row(RowKeys.retired(id), RetiredIds.parser()).orElse(RetiredIds.getDefaultInstance());
    }

    /** The fingerprints of permanently deleted schemas, by id. */
    public Stream<Map.Entry<Integer, RetiredId>> retired() {
        return numberedRows(RowKeys.RETIRED).values().stream()
                .flatMap(row -> decode(row, RetiredIds.parser()).getIdsMap().entrySet().stream())
                .filter(each -> !hasSchema(each.getKey()));
    }

    RetiredGuids retiredGuidsBucket(int guidHash) {
        return row(RowKeys.retiredGuid(guidHash), RetiredGuids.parser()).orElse(RetiredGuids.getDefaultInstance());
    }

    /** Sorted; also those that have only settings or soft-deleted versions. */
    public Stream<String> subjects(String prefix) {
        String first = RowKeys.SUBJECTS + prefix;
        return Stream.iterate(
                        table.rows().ceilingKey(first),
                        key -> key != null && key.startsWith(first),
                        table.rows()::higherKey)
                .map(key -> key.substring(RowKeys.SUBJECTS.length()))
                .filter(subject -> !subject.equals(GLOBAL));
    }

    /** Includes soft-deleted versions. */
    public int versionCount(String subject) {
        return numberedRows(RowKeys.versions(subject)).size();
    }

    /** Includes soft-deleted versions; 0 if there are none. */
    public int highestVersion(String subject) {
        return version(subject, LATEST, true).map(StoredVersion::getNumber).orElse(0);
    }

    /** Oldest first. */
    public Stream<StoredVersion> versions(String subject, boolean withDeleted) {
        return versions(numberedRows(RowKeys.versions(subject)), withDeleted);
    }

    private static Stream<StoredVersion> versions(Map<String, ByteString> rows, boolean withDeleted) {
        return rows.values().stream()
                .map(row -> decode(row, StoredVersion.parser()))
                .filter(version -> withDeleted || !version.getDeleted());
    }

    public Stream<StoredVersion> newestFirst(String subject, boolean withDeleted) {
        return versions(numberedRows(RowKeys.versions(subject)).descendingMap(), withDeleted);
    }

    public Optional<StoredVersion> version(String subject, int number, boolean withDeleted) {
        return number == LATEST
                ? newestFirst(subject, withDeleted).findFirst()
                : row(RowKeys.key(RowKeys.versions(subject), number), StoredVersion.parser())
                        .filter(version -> withDeleted || !version.getDeleted());
    }

    public boolean hasVersions(String subject, boolean withDeleted) {
        return version(subject, LATEST, withDeleted).isPresent();
    }

    public void requireSubject(String subject, boolean withDeleted) {
        if (!hasVersions(subject, withDeleted)) {
            throw RegistryError.noSubject(subject);
        }
    }

    public StoredVersion requireVersion(String subject, int number, boolean withDeleted) {
        return version(subject, number, withDeleted)
                .orElseThrow(() -> hasVersions(subject, withDeleted)
                        ? RegistryError.noVersion(number)
                        : RegistryError.noSubject(subject));
    }

    /** The newest version of the subject that has this schema. */
    public Optional<StoredVersion> find(String subject, StoredSchema schema, boolean withDeleted) {
        return find(subject, schema, withDeleted, stored -> SchemaIdentity.matchesLookup(schema, stored));
    }

    /** The newest version whose schema has the same form for look-ups, and passes the test. */
    public Optional<StoredVersion> find(
            String subject, StoredSchema schema, boolean withDeleted, Predicate<StoredSchema> test) {
        return idsOfForm(schema)
                .flatMap(id -> versionsWith(subject, id))
                .filter(version -> (withDeleted || !version.getDeleted()) && test.test(requireSchema(version.getId())))
                .max(Comparator.comparingInt(StoredVersion::getNumber));
    }

    Stream<StoredVersion> versionsWith(String subject, int id) {
        return numbers(RowKeys.usages(id, subject)).map(number -> requireVersion(subject, number, true));
    }

    /** The versions that have a schema, also soft-deleted ones. Every schema has at least one. */
    public Stream<Usage> usages(int id) {
        String prefix = RowKeys.usages(id);
        return Stream.iterate(
                        table.rows().ceilingEntry(prefix),
                        row -> row != null && row.getKey().startsWith(prefix),
                        row -> table.rows().higherEntry(row.getKey()))
                .map(row -> {
                    String subject = row.getValue().toStringUtf8();
                    return new Usage(subject, requireVersion(subject, RowKeys.number(row.getKey()), true));
                });
    }

    /** The ids of the schemas that reference a version. */
    public Stream<Integer> referrers(String subject, int version) {
        return numbers(RowKeys.referrers(subject, version));
    }

    /** Whether a subject that passes the test has one of the schemas or references it, also indirectly. */
    public boolean isReachable(List<Integer> ids, Predicate<String> fromSubject) {
        Set<Integer> seen = new HashSet<>(ids);
        Deque<Integer> open = new ArrayDeque<>(ids);
        while (!open.isEmpty()) {
            int id = open.remove();
            if (usages(id).map(Usage::subject).anyMatch(fromSubject)) {
                return true;
            }
            usages(id)
                    .flatMap(usage -> referrers(usage.subject(), usage.version().getNumber()))
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return false;
    }

    /** The subject's own settings. */
    public StoredSubject settings(String subject) {
        return row(RowKeys.SUBJECTS + subject, StoredSubject.parser()).orElse(StoredSubject.getDefaultInstance());
    }

    /** The configuration that applies to a subject. Always has a level. */
    public Map<String, String> config(String subject) {
        Map<String, String> config = new TreeMap<>(Map.of(LEVEL, DEFAULT_LEVEL));
        config.putAll(settings(GLOBAL).getConfigMap());
        config.putAll(settings(subject).getConfigMap());
        return config;
    }

    /** The mode that applies to a subject. */
    public String mode(String subject) {
        String global = settings(GLOBAL).getMode();
        String own = settings(subject).getMode();
        String mode = own.isEmpty() || global.equals("READONLY_OVERRIDE") ? global : own;
        return mode.isEmpty() ? DEFAULT_MODE : mode;
    }

    /** What a new version is checked against. Its registration is stale if this has changed. */
    public CheckBasis checkBasis(String subject) {
        CheckBasis.Builder basis = CheckBasis.newBuilder().putAllConfig(config(subject));
        String level = basis.getConfigOrThrow(LEVEL);
        if (!level.equals("NONE")) {
            boolean all = level.endsWith("_TRANSITIVE") || basis.containsConfig(GROUP);
            newestFirst(subject, false).limit(all ? Long.MAX_VALUE : 1).forEach(basis::addVersions);
        }
        version(subject, LATEST, false)
                .map(latest -> requireSchema(latest.getId()))
                .ifPresent(latest -> basis.setMetadata(latest.getMetadata()).setRuleSet(latest.getRuleSet()));
        return basis.build();
    }

    private Stream<Integer> numbers(String prefix) {
        return Stream.iterate(
                        table.rows().ceilingKey(prefix),
                        key -> key != null && key.startsWith(prefix),
                        table.rows()::higherKey)
                .map(RowKeys::number);
    }

    private TreePMap<String, ByteString> numberedRows(String prefix) {
        return table.rows().subMap(RowKeys.key(prefix, 0), true, RowKeys.key(prefix, Integer.MAX_VALUE), true);
    }

    private <T> Optional<T> row(String key, Parser<T> parser) {
        return Optional.ofNullable(table.rows().get(key)).map(row -> decode(row, parser));
    }

    private static <T> T decode(ByteString row, Parser<T> parser) {
        CodedInputStream in = row.newCodedInput();
        in.enableAliasing(true); // texts are not copied
        try {
            return parser.parseFrom(in);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a row of the registry is unreadable", e);
        }
    }
}
