package io.jofka.node.registry.machine;

import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataRecord;
import java.util.Optional;

/** Records and clients may name schema ids that recovered metadata has never seen. */
public final class RecoveredIds {
    private static final int MARGIN = 10_000;

    private RecoveredIds() {}

    /** The record that keeps those ids from being issued again; empty if the cluster never had a registry. */
    public static Optional<MetadataRecord> skipIdsRecord(ClusterImage image, int factor) {
        FeatureTable table = image.table(FeatureTable.SCHEMAS);
        RowDraft draft = new RowDraft(new RegistryState(table));
        draft.raiseMaxId(draft.state().maxId() + factor * MARGIN);
        return table.revision() == 0
                ? Optional.empty()
                : Optional.of(new MetadataRecord.TableChange(FeatureTable.SCHEMAS, table.revision() + 1, draft.rows()));
    }
}
