package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;

/** A JSON page of many partitions, with the cursor to continue from. Thread-safe. */
public record TopicPage(DataContext context, MultiPartitionReader reader) {

    void send(
            ServerRequest request,
            ServerResponse response,
            PagedRead reading,
            ReadOptions options,
            RecordFormat format,
            boolean withTopic) {
        JsonPageResponse answer = new JsonPageResponse(context, response, format, withTopic);
        MultiPartitionReader.Result result = reading.next(options, answer);
        JsonOut out = answer.members();
        out.ascii(",\"cursor\":\"").ascii(reading.cursor()).raw('"');
        out.ascii(",\"atEnd\":").ascii(Boolean.toString(reading.isAtEnd()));
        reading.progress().ifPresent(progress -> progress.writeToPage(out));
        writeDeletedRanges(out, result.deletedRanges(), withTopic);
        writeUnavailable(context.responses(), request, out, result.unavailable(), withTopic);
        answer.end();
    }

    /** Writes the member that reports deleted records, unless there are none. */
    public static void writeDeletedRanges(
            JsonOut out, List<MultiPartitionReader.DeletedRange> lags, boolean withTopic) {
        if (lags.isEmpty()) {
            return;
        }
        out.ascii(",\"lagged\":[");
        boolean first = true;
        for (MultiPartitionReader.DeletedRange lag : lags) {
            out.ascii(first ? "" : ",");
            writeDeletedRange(out, lag, withTopic);
            first = false;
        }
        out.raw(']');
    }

    public static void writeDeletedRange(JsonOut out, MultiPartitionReader.DeletedRange lag, boolean withTopic) {
        writePartition(out, lag.position(), withTopic);
        out.ascii(",\"fromOffset\":").number(lag.fromOffset());
        out.ascii(",\"toOffset\":").number(lag.toOffset()).raw('}');
    }

    /** Writes the member that lists unreadable partitions, unless there are none. */
    public static void writeUnavailable(
            ResponseSender responses,
            ServerRequest request,
            JsonOut out,
            List<MultiPartitionReader.Unavailable> unavailable,
            boolean withTopic) {
        if (unavailable.isEmpty()) {
            return;
        }
        out.ascii(",\"unavailable\":[");
        boolean first = true;
        for (MultiPartitionReader.Unavailable one : unavailable) {
            out.ascii(first ? "" : ",");
            writeUnavailable(responses, request, out, one, withTopic);
            first = false;
        }
        out.raw(']');
    }

    public static void writeUnavailable(
            ResponseSender responses,
            ServerRequest request,
            JsonOut out,
            MultiPartitionReader.Unavailable one,
            boolean withTopic) {
        writePartition(out, one.position(), withTopic);
        out.ascii(",\"problem\":");
        responses.writeItemProblem(request, out, one.problem());
        out.raw('}');
    }

    private static void writePartition(JsonOut out, Position position, boolean withTopic) {
        out.raw('{');
        if (withTopic) {
            out.ascii("\"topic\":").string(position.topic()).raw(',');
        }
        out.ascii("\"partition\":").number(position.partition().partition());
    }
}
