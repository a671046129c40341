package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.DamagedRecords;

/** What a reader is told about damaged records. */
record DamageRejection(Fault fault, String detail, long nextOffset) {
    /** Damage beyond the high watermark is not final: another replica may lead without those records. */
    static DamageRejection of(DamagedRecords damaged, long highWatermark) {
        DamagedRange range = damaged.range();
        String what = "The log is damaged at " + range.offsets();
        return range.lost() && range.toOffset() <= highWatermark
                ? new DamageRejection(
                        Fault.RECORDS_LOST,
                        what + ", and no replica has a copy. The next readable offset is " + range.toOffset() + ".",
                        range.toOffset())
                : new DamageRejection(
                        Fault.RECORDS_DAMAGED, what + ". It is being repaired from the other replicas.", 0);
    }

    FetchOutcome outcome(PartitionOffsets offsets) {
        return new FetchOutcome.Rejected(fault, detail, offsets, -1, false, nextOffset);
    }
}
