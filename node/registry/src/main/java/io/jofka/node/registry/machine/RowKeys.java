package io.jofka.node.registry.machine;

import io.jofka.node.registry.proto.RetiredGuids;
import io.jofka.node.registry.proto.RetiredIds;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredTotals;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.HexFormat;

/** The keys of the table. Indexes are rows as well, so none is built at startup. Numbers are in hexadecimal, which sorts. */
final class RowKeys {
    /** Has {@link StoredTotals}. */
    static final String TOTALS = "h";
    /** Key prefix, followed by an id. The value is a {@link StoredSchema}. */
    static final String SCHEMAS = "s";
    /** Key prefix, followed by a name, of a {@link StoredSubject}. Exists while the subject has versions or settings. */
    static final String SUBJECTS = "n";

    static final String RETIRED = "t";
    static final String GUIDS = "g";

    private static final int RETIRED_PER_ROW = 64;
    private static final int RETIRED_GUID_ROWS = 1_024;
    private static final int DIGITS = 8;

    private RowKeys() {}

    static String key(String prefix, int number) {
        return prefix + HexFormat.of().toHexDigits(number);
    }

    static int number(String key) {
        return HexFormat.fromHexDigits(key, key.length() - DIGITS, key.length());
    }

    /** Key prefix, followed by a version. The value is a {@link StoredVersion}. */
    static String versions(String subject) {
        return "v" + shortened(subject);
    }

    static String usages(int id) {
        return key("u", id);
    }

    /** Key prefix, followed by a version. The value is the subject's name. */
    static String usages(int id, String subject) {
        return usages(id) + shortened(subject);
    }

    /** Prefix of an index key, followed by a schema id. The value is empty. */
    static String lookupHashPrefix(String hash) {
        return "f" + hash;
    }

    /** Prefix of an index key, followed by a schema id. The value is empty. */
    static String guid(String guid) {
        return GUIDS + guid;
    }

    static String guidIn(String key) {
        return key.substring(GUIDS.length(), key.length() - DIGITS);
    }

    /** Key prefix, followed by the id of a schema that references the version. The value is empty. */
    static String referrers(String subject, int version) {
        return key("r" + shortened(subject), version);
    }

    /** The key of the {@link RetiredIds} row that holds this id once its schema is permanently deleted. */
    static String retired(int id) {
        return key(RETIRED, id / RETIRED_PER_ROW);
    }

    /** The key of the {@link RetiredGuids} row that holds this GUID hash once its schema is permanently deleted. */
    static String retiredGuid(int guidHash) {
        return key("d", Math.floorMod(guidHash, RETIRED_GUID_ROWS));
    }

    /** Long names are hashed, so that one change can hold all versions of any subject. No subject contains a tab. */
    private static String shortened(String subject) {
        return (subject.length() < SchemaIdentity.HASH_LENGTH ? subject : SchemaIdentity.hash(subject)) + "\t";
    }
}
