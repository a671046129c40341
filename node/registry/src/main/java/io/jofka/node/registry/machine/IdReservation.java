package io.jofka.node.registry.machine;

import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.RetiredId;
import java.util.HashMap;
import java.util.Map;

/** Takes over the ids that another registry has issued, so that its records are never read with other schemas. Can be repeated. */
record IdReservation(RowDraft draft, int maxId, Map<Integer, RetiredId> retired) {
    RegistryReply decide(String mode) {
        if (maxId > draft.state().maxId() || !retired.isEmpty()) {
            RegistryMachine.requireImport(RegistryState.GLOBAL, mode);
        }
        draft.raiseMaxId(maxId);
        Map<Integer, RetiredId> byGuidHash = new HashMap<>();
        retired.forEach((id, meaning) -> {
            byGuidHash.put(meaning.getGuidHash(), meaning);
            if (draft.state().hasSchema(id)) {
                requireSame(id, meaning, "id");
            } else if (!draft.state().retiredNear(id).containsIds(id)) {
                draft.raiseMaxId(id);
                draft.retire(id, meaning);
            }
        });
        for (String key : draft.state()
                .table()
                .rows()
                .subMap(RowKeys.GUIDS, RowKeys.GUIDS + Character.MAX_VALUE)
                .keySet()) {
            RetiredId meaning = byGuidHash.get(RowKeys.guidIn(key).hashCode());
            if (meaning != null) {
                requireSame(RowKeys.number(key), meaning, "GUID");
            }
        }
        return RegistryReply.newBuilder().setMaxId(draft.state().maxId()).build();
    }

    private void requireSame(int id, RetiredId meaning, String shared) {
        if (SchemaIdentity.retired(draft.state().requireSchema(id)).getIdentityHash() != meaning.getIdentityHash()) {
            throw RegistryError.notPermitted(
                    "Schema " + id + " has the " + shared
                            + " of another schema that the source has deleted permanently, and that its records may still name.");
        }
    }
}
