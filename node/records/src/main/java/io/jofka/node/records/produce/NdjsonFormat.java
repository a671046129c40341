package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** NDJSON: the response has one line per record, in order, and a summary. Single-threaded. */
final class NdjsonFormat implements StreamFormat {
    private static final Pattern END_OF_DUMP = Pattern.compile("\\{\"cursor\":\"[^\"]*\",\"atEnd\":true}\\s*");

    private final ProduceCall call;
    private final ResponseSender responses;
    private final RecordReader reader;
    private final int maxJsonDepth;
    private long stored;
    private long failed;

    /** Throws a problem if the request has a header that a stream cannot honour. */
    NdjsonFormat(ProduceCall call, DataContext context) {
        if (call.producer() != null) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Producer headers apply to a single batch, but an NDJSON stream creates many.");
        }
        if (call.request().headers().contains(IdempotentProduce.KEY)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "NDJSON streams do not support Idempotency-Key; send the records as JSON instead.");
        }
        if (TransactionalProduce.isTransactional(call)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "NDJSON streams cannot be part of a transaction; send the records as JSON instead.");
        }
        this.call = call;
        this.responses = context.responses();
        this.reader = RecordReader.ofLines(context.limits());
        this.maxJsonDepth = context.limits().maxJsonDepth();
    }

    @Override
    public String mediaType() {
        return MediaTypes.NDJSON;
    }

    @Override
    public int findLineEnd(byte[] chunk, int from, int to) {
        for (int at = from; at < to; at++) {
            if (chunk[at] == '\n') {
                return at;
            }
        }
        return -1;
    }

    @Override
    public boolean read(long line, byte[] bytes, int from, int to, RecordFields into, RecordErrors errors) {
        try {
            JsonScanner json = JsonScanner.ofBody(bytes, from, to, maxJsonDepth);
            if (json.peek() < 0 || isEndOfDump(bytes, from, to)) {
                return false;
            }
            reader.read(json, bytes, into, RecordLocation.DOCUMENT, errors);
            json.expectEnd();
            return true;
        } catch (JsonFault fault) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST,
                    "The line is not valid JSON: " + fault.getMessage() + " (at byte " + fault.position() + ").");
        }
    }

    /** The last line of a complete read as NDJSON, which is no record. */
    private static boolean isEndOfDump(byte[] bytes, int from, int to) {
        return to - from > 2
                && bytes[from + 2] == 'c'
                && END_OF_DUMP
                        .matcher(new String(bytes, from, to - from, StandardCharsets.UTF_8))
                        .matches();
    }

    @Override
    public void writeStored(JsonOut out, long line, int partition, long offset, long timestampMs) {
        stored++;
        out.ascii("{\"line\":").number(line).raw(',');
        if (call.options().acks() == Acks.NONE) {
            out.ascii("\"partition\":").number(partition);
        } else {
            ProduceResults.writeStoredMembers(out, partition, offset, timestampMs);
        }
        out.ascii("}\n");
    }

    @Override
    public void writeFailure(JsonOut out, long line, Problem problem) {
        failed++;
        out.ascii("{\"line\":").number(line).ascii(",\"problem\":");
        responses.writeItemProblem(call.request(), out, problem);
        out.ascii("}\n");
    }

    @Override
    public void writeProblem(JsonOut out, Problem problem) {
        out.ascii("{\"problem\":");
        responses.writeItemProblem(call.request(), out, problem);
        out.ascii("}\n");
    }

    @Override
    public void writeSummary(JsonOut out, long lines) {
        out.ascii("{\"summary\":{\"lines\":").number(lines);
        out.ascii(",\"stored\":").number(stored);
        out.ascii(",\"failed\":").number(failed).ascii("}}\n");
    }
}
