package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts a record of the caller that the node produces later. */
public final class SingleRecord {
    private SingleRecord() {}

    /** Returns a batch with the record as its topic stores it, or throws a problem. */
    public static ByteBuffer batch(DataContext context, TopicTarget target, String json) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        RecordErrors errors = new RecordErrors();
        RecordFields record = new RecordFields();
        try (RequestEncoding encoding = new RequestEncoding(context)) {
            new RecordReader(context.limits())
                    .read(
                            JsonScanner.ofBody(
                                    body, 0, body.length, context.limits().maxJsonDepth()),
                            body,
                            record,
                            RecordLocation.DOCUMENT,
                            errors);
            errors.rejectIfAny();
            // the record of a schedule may be a mere signal
            record.lacksValue = false;
            BatchCollector records =
                    new BatchCollector(target.withoutRules(), 0, (_, _) -> 0, true, 0, List.of(), encoding.of(target));
            records.add(record, RecordLocation.DOCUMENT, errors);
            errors.rejectIfAny();
            return records.batches().getFirst().build();
        } catch (JsonFault fault) {
            throw new ProblemException(Fault.INVALID_RECORD, "The record is not valid: " + fault.getMessage());
        }
    }
}
