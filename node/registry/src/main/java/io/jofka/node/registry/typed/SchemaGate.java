package io.jofka.node.registry.typed;

import io.jofka.api.batch.RecordView;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.RecordCheck;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks one append to a typed topic at its leader. Used by one thread at a time. */
final class SchemaGate implements RecordCheck {
    /** The records after these invalid ones are not checked. */
    private static final int MAX_ERRORS = 100;

    private final SchemaLookup lookup;
    private final RejectionReporter rejections;
    private final String topic;
    private final @Nullable PartCheck keys;
    private final @Nullable PartCheck values;
    private final List<ProduceOutcome.RecordError> errors = new ArrayList<>(0);
    private boolean mayCatchUp;
    private boolean isCurrent;
    private @Nullable String undecided;

    SchemaGate(SchemaLookup lookup, RejectionReporter rejections, TopicImage topic, boolean mayBlock) {
        this.lookup = lookup;
        this.rejections = rejections;
        this.topic = topic.name();
        this.mayCatchUp = mayBlock;
        this.keys = checkOf(TopicRule.of(topic.name(), topic.configs(), RecordPart.KEY));
        this.values = checkOf(TopicRule.of(topic.name(), topic.configs(), RecordPart.VALUE));
    }

    private @Nullable PartCheck checkOf(TopicRule rule) {
        return rule.isTyped() ? new PartCheck(lookup, rule, this::catchUp) : null;
    }

    private boolean catchUp() {
        if (mayCatchUp) {
            mayCatchUp = false;
            isCurrent = lookup.catchUp();
        }
        return isCurrent;
    }

    @Override
    public void record(int index, RecordView record) {
        if (index == 0) {
            errors.clear();
        }
        if (undecided == null
                && errors.size() < MAX_ERRORS
                && (keys == null || passes(keys, index, record))
                && values != null) {
            passes(values, index, record);
        }
    }

    private boolean passes(PartCheck check, int index, RecordView record) {
        try {
            check.check(record);
            return true;
        } catch (InvalidValue invalid) {
            errors.add(new ProduceOutcome.RecordError(index, invalid.describe(check.rule.part())));
        } catch (ProblemException behind) {
            undecided = behind.problem().detail();
        }
        return false;
    }

    @Override
    public Optional<ProduceOutcome.Rejected> rejection() {
        if (errors.isEmpty()) {
            // unlike METADATA_BEHIND, Kafka clients and forwarding nodes retry this
            return Optional.ofNullable(undecided)
                    .map(why -> new ProduceOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, why));
        }
        ProduceOutcome.RecordError first = errors.getFirst();
        return Optional.of(new ProduceOutcome.Rejected(
                Fault.INVALID_RECORD,
                "Topic '" + topic + "' rejected the batch because of record " + first.batchIndex() + ". "
                        + first.detail(),
                errors));
    }

    @Override
    public void rejected() {
        if (!errors.isEmpty()) {
            rejections.report(topic, errors.size(), errors.getFirst().detail());
        }
    }
}
