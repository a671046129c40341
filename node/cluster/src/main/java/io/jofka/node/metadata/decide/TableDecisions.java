package io.jofka.node.metadata.decide;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Invariant;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import java.util.ArrayList;
import java.util.List;

/** Decides changes of the tables of features, without reading their rows. Pure. */
record TableDecisions(MetadataLimits limits, List<FeatureRules> features) {
    /** Every node keeps all tables in memory. */
    static final long MAX_BYTES = 64L << 20;

    static final long MAX_CHANGE_BYTES = 1L << 20;

    /** Each {@link FeatureRules#table}. Without its rules, a decision would silently differ from that of a node. */
    private static final List<String> WITH_RULES = List.of(TierTables.STATE, FeatureTable.LINKS);

    TableDecisions {
        features.forEach(feature -> Invariant.check(
                feature.table().isEmpty() || WITH_RULES.contains(feature.table()),
                "table %s is not in WITH_RULES",
                feature.table()));
    }

    void requireRules(MetadataImage image, MetadataCommand<?> command) {
        for (String table : WITH_RULES) {
            boolean isUsed = image.table(table).revision() > 0
                    || (command instanceof ChangeTable change && change.table().equals(table));
            if (isUsed && rulesOf(table).equals(FeatureRules.NONE)) {
                throw new IllegalStateException("This controller lacks the rules of the table '" + table + "'");
            }
        }
    }

    private FeatureRules rulesOf(String table) {
        return features.stream()
                .filter(feature -> feature.table().equals(table))
                .findFirst()
                .orElse(FeatureRules.NONE);
    }

    Decision<Outcome<Long>> change(MetadataImage image, ChangeTable command) {
        boolean schemas = command.table().equals(FeatureTable.SCHEMAS);
        long maxChangeBytes = schemas ? FeatureTable.MAX_SCHEMAS_CHANGE_BYTES : MAX_CHANGE_BYTES;
        FeatureTable before = image.table(command.table());
        if (before.revision() != command.revision()) {
            return Decision.rejected(
                    Fault.PRECONDITION_FAILED,
                    "Table " + command.table() + " has revision " + before.revision() + ", not " + command.revision());
        }
        long changeBytes = command.rows().entrySet().stream()
                .mapToLong(row -> FeatureTable.size(row.getKey(), row.getValue().orElse(ByteString.EMPTY)))
                .sum();
        if (changeBytes > maxChangeBytes) {
            return Decision.rejected(
                    Fault.POLICY_VIOLATION, "A change of a table may have at most " + maxChangeBytes + " bytes");
        }
        long revision = before.revision() + 1;
        long growth = schemas ? 0 : before.with(revision, command.rows()).bytes() - before.bytes();
        if (growth > 0
                && image.tables().values().stream()
                                        .mapToLong(FeatureTable::bytes)
                                        .sum()
                                - image.table(FeatureTable.SCHEMAS).bytes()
                                - image.table(TierTables.POINTERS).bytes()
                                + growth
                        > MAX_BYTES) {
            return Decision.rejected(
                    Fault.POLICY_VIOLATION, "The tables in the metadata may have at most " + MAX_BYTES + " bytes");
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.TableChange(command.table(), revision, command.rows()));
        Outcome<Long> outcome = rulesOf(command.table())
                .changeTable(image, limits, command)
                .flatMap(more -> {
                    records.addAll(more);
                    return new Outcome.Ok<>(revision);
                });
        return new Decision<>(outcome instanceof Outcome.Ok<Long> ? records : List.of(), outcome);
    }
}
