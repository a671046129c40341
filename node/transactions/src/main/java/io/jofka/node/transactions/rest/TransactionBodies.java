package io.jofka.node.transactions.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.model.TransactionOffsets;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.records.produce.BatchCollector;
import io.jofka.node.records.produce.PartitionChooser;
import io.jofka.node.records.produce.RecordArray;
import io.jofka.node.records.produce.RecordErrors;
import io.jofka.node.records.produce.RecordLocation;
import io.jofka.node.records.produce.RecordReader;
import io.jofka.node.records.produce.RequestEncoding;
import io.jofka.node.records.produce.StickyPartitions;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.JsonBodies;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.util.Arrays;
import java.util.List;

/**
 * Reads {@code {"records":[{"topic":...},...],"offsets":{...}}}. The caller must have the right to write each topic.
 * Thread-safe.
 */
public final class TransactionBodies {
    private static final JsonBodies JSON = new JsonBodies();

    private final DataLimits limits;
    private final TopicTargets topics;
    private final StickyPartitions sticky;
    private final RecordReader reader;

    public TransactionBodies(DataLimits limits, TopicTargets topics, StickyPartitions sticky) {
        this.limits = limits;
        this.topics = topics;
        this.sticky = sticky;
        this.reader = new RecordReader(limits, true);
    }

    /**
     * @param keyless selects the partition of all records without a key; -1 to balance them
     * @param nowMs timestamp for records without one
     */
    TopicBatches read(RequestBody body, int keyless, long nowMs, RequestEncoding encoding) {
        TopicBatches records = new TopicBatches(target -> {
            int partitions = target.partitions();
            PartitionChooser placement = PartitionChooser.byKey(
                    partitions, keyless < 0 ? sticky.of(target.topic()) : (none, size) -> keyless % partitions);
            return new BatchCollector(target, -1, placement, true, nowMs, List.of(), encoding.of(target));
        });
        RecordErrors errors = new RecordErrors();
        RecordArray array = new RecordArray(limits, reader);
        try {
            envelope(
                    JsonScanner.ofBody(body.array(), 0, body.length(), limits.maxJsonDepth()),
                    body.array(),
                    records,
                    errors,
                    array);
        } catch (JsonFault fault) {
            throw array.malformed(fault);
        }
        if (errors.isEmpty() && records.size() == 0) {
            errors.add(Fault.INVALID_RECORD, "/records", "At least one record is required.");
        }
        errors.rejectIfAny();
        body.reserve(records.size());
        return records;
    }

    private void envelope(JsonScanner json, byte[] body, TopicBatches records, RecordErrors errors, RecordArray array) {
        if (json.peek() != '{') {
            json.value();
            json.expectEnd();
            errors.add(Fault.INVALID_RECORD, "", "The body must be an object with a field \"records\".");
            return;
        }
        json.expect('{');
        if (!json.take('}')) {
            do {
                json.name();
                if (json.tokenIs("records") && records.size() == 0) {
                    array.read(json, body, errors, (record, at, faults) -> {
                        if (begin(record.topic, at, records, faults)) {
                            records.add(record, at, faults);
                        }
                    });
                } else if (json.tokenIs("offsets") && records.offsets() == null) {
                    json.value();
                    records.offsets(offsets(Arrays.copyOfRange(body, json.tokenStart(), json.tokenEnd())));
                } else {
                    errors.add(Fault.INVALID_RECORD, "", "The body may have \"records\" and \"offsets\", once.");
                    json.value();
                }
            } while (json.more('}'));
        }
        json.expectEnd();
    }

    private static TransactionOffsets offsets(byte[] json) {
        try {
            return JSON.read(TransactionOffsets.class, json, json.length);
        } catch (ProblemException e) {
            Problem inside = e.problem();
            throw new ProblemException(inside.errors(inside.errors().stream()
                    .map(one -> new Problem.Pointer("/offsets" + one.pointer(), one.code(), one.detail()))
                    .toList()));
        }
    }

    private boolean begin(String topic, RecordLocation at, TopicBatches records, RecordErrors errors) {
        if (records.hasTopic(topic)) {
            return true;
        }
        if (topic.isEmpty()) {
            errors.add(Fault.INVALID_RECORD, at.pointer("/topic"), "The record needs a topic.");
            return false;
        }
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, topic);
        try {
            records.begin(topics.find(topic));
            return true;
        } catch (ProblemException unknown) {
            errors.add(
                    unknown.problem().fault(),
                    at.pointer("/topic"),
                    unknown.problem().detail());
            return false;
        }
    }
}
