package io.jofka.node.metadata.decide;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.Feature;
import io.jofka.node.metadata.TierTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides changes of the tables of features. */
final class TableDecisions {
    /** Every node keeps all tables in memory. */
    static final long MAX_BYTES = 64L << 20;

    static final long MAX_CHANGE_BYTES = 1L << 20;

    private TableDecisions() {}

    static Decision<Outcome<Long>> change(MetadataImage image, ChangeTable command, int maxChanges) {
        boolean schemas = command.table().equals(FeatureTable.SCHEMAS);
        int level = switch (command.table()) {
            case FeatureTable.SCHEMAS -> Feature.SCHEMAS_LEVEL;
            case TierTables.STATE -> Feature.TIERING_LEVEL;
            case LinkTables.STATE -> Feature.LINKS_LEVEL;
            default -> Feature.TABLES_LEVEL;
        };
        long maxChangeBytes = schemas ? FeatureTable.MAX_SCHEMAS_CHANGE_BYTES : MAX_CHANGE_BYTES;
        Optional<String> blocker = MetadataLevel.upgradeBlocker(image, level);
        if (blocker.isPresent()) {
            return rejected(Fault.FEATURE_OFF, blocker.get());
        }
        FeatureTable before = image.table(command.table());
        if (before.revision() != command.revision()) {
            return rejected(
                    Fault.PRECONDITION_FAILED,
                    "Table " + command.table() + " has revision " + before.revision() + ", not " + command.revision());
        }
        long changeBytes = command.rows().entrySet().stream()
                .mapToLong(row -> FeatureTable.size(row.getKey(), row.getValue().orElse(ByteString.EMPTY)))
                .sum();
        if (changeBytes > maxChangeBytes) {
            return rejected(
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
            return rejected(
                    Fault.POLICY_VIOLATION, "The tables in the metadata may have at most " + MAX_BYTES + " bytes");
        }
        List<MetadataRecord> records = new ArrayList<>(MetadataLevel.upgradeRecords(image, level));
        records.add(new MetadataRecord.TableChange(command.table(), revision, command.rows()));
        if (command.table().equals(LinkTables.STATE)) {
            switch (LinkDecisions.switchEpochs(image, command.rows(), maxChanges)) {
                case Outcome.Ok<List<MetadataRecord>> switches -> records.addAll(switches.value());
                case Outcome.Rejected<List<MetadataRecord>> no -> {
                    return rejected(no.fault(), no.detail());
                }
            }
        }
        return new Decision<>(records, new Outcome.Ok<>(revision));
    }

    private static Decision<Outcome<Long>> rejected(Fault fault, String detail) {
        return new Decision<>(List.of(), Outcome.rejected(fault, detail));
    }
}
