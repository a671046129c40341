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
        retired.forEach((id, fingerprint) -> {
            byGuidHash.put(fingerprint.getGuidHash(), fingerprint);
            if (draft.state().hasSchema(id)) {
                requireSame(id, fingerprint, "id");
            } else if (!draft.state().retiredIdsBucket(id).containsIds(id)) {
                draft.raiseMaxId(id);
                draft.retire(id, fingerprint);
            }
        });
        for (String key : draft.state()
                .table()
                .rows()
                .subMap(RowKeys.GUIDS, RowKeys.GUIDS + Character.MAX_VALUE)
                .keySet()) {
            RetiredId fingerprint = byGuidHash.get(RowKeys.guidIn(key).hashCode());
            if (fingerprint != null) {
                requireSame(RowKeys.number(key), fingerprint, "GUID");
            }
        }
        return RegistryReply.newBuilder().setMaxId(draft.state().maxId()).build();
    }

    private void requireSame(int id, RetiredId fingerprint, String shared) {
        if (SchemaIdentity.fingerprint(draft.state().requireSchema(id)).getIdentityHash()
                != fingerprint.getIdentityHash()) {
            throw RegistryError.notPermitted(
                    "Schema " + id + " has the " + shared
                            + " of another schema that the source has deleted permanently, and that its records may still name.");
        }
    }
}
