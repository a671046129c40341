package io.jofka.node.queues.push;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.records.expression.ExpressionFailure;
import io.jofka.node.records.expression.WhereExpression;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The condition of a push. A class of its own, so that other pushes load no class of CEL. Thread-safe. */
public record PushFilter(WhereExpression expression) {
    /** Throws a problem if the text is no condition. */
    public static PushFilter of(String where) {
        try {
            return new PushFilter(WhereExpression.compile(where));
        } catch (ProblemException invalid) {
            throw BodyFields.invalid("/where", invalid.problem().detail());
        }
    }

    /** Returns false after setting the acknowledgement of a record that is not posted. If the filter fails, the record becomes a dead record, so that it is not lost. */
    boolean passes(Deliveries.Delivery delivery, RecordDecoder decoder, Ack.Builder ack) {
        try {
            if (matches(delivery.topic(), delivery.partition().partition(), delivery.record(), decoder)) {
                return true;
            }
            ack.setAction(Ack.Action.ACCEPT).setFiltered(true);
        } catch (ExpressionFailure | InvalidValue failure) {
            ack.setAction(Ack.Action.REJECT)
                    .setReason(Deliveries.truncateReason("The filter has no result. " + failure.getMessage()));
        }
        return false;
    }

    /** Also true if the filter fails, since such a record is not skipped. */
    public boolean passes(String topic, int partition, LogRecord record, RecordDecoder decoder) {
        try {
            return matches(topic, partition, record, decoder);
        } catch (ExpressionFailure | InvalidValue failure) {
            return true;
        }
    }

    private boolean matches(String topic, int partition, LogRecord record, RecordDecoder decoder) {
        return expression.matches(
                partition,
                record,
                decoded(RecordPart.KEY, topic, record, decoder),
                decoded(RecordPart.VALUE, topic, record, decoder));
    }

    private @Nullable ByteBuffer decoded(RecordPart part, String topic, LogRecord record, RecordDecoder decoder) {
        return expression.uses(part) ? decoder.json(topic, part, record, expression.view(part)) : null;
    }
}
