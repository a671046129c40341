package io.jofka.node.queues.rest;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.FailureReason;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueReader;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.Undelivered;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import io.jofka.node.records.produce.RecordReader;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.DataAddress;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.TokenCodec;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Lists the records of a queue that are in one state or have one key, without locking them. Thread-safe. */
public record RecordListing(Platform platform, QueueAdmin admin) {
    private static final byte TOKEN_KIND = 6;
    private static final int TOKEN_BYTES = 40;
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_READS = 20;

    public void serve(ServerRequest request, ServerResponse response, DataAddress address) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters parameters = Parameters.of(request);
        QueueCoordination queues = admin.queues();
        Optional<String> key = parameters.text("key", KeyMatcher.MAX_KEY);
        Optional<String> reason = parameters.text("reason", FailureReason.MAX_LENGTH);
        StateFilter state = StateFilter.of(parameters.choice(
                "state",
                reason.isPresent() ? "dead" : "ready",
                "ready",
                "locked",
                "delayed",
                "scheduled",
                "retrying",
                "dying",
                "dead"));
        boolean hasAllStates = key.isPresent() && parameters.text("state").isEmpty();
        Set<State> states = hasAllStates ? EnumSet.range(State.READY, State.DEAD) : state.states();
        int limit = parameters.integer("limit", 1, Paging.MAX_LIMIT, DEFAULT_LIMIT);
        RecordFormat format = RecordFormat.of(parameters, false);
        Optional<Offset> from = parameters.text("pageToken").map(RecordListing::parseToken);
        UnaryOperator<List<Range>> byKey = key.<UnaryOperator<List<Range>>>map(
                        text -> new RangeFilter(queues.reader().cursor(), new KeyMatcher(platform, text)))
                .orElse(UnaryOperator.identity());
        Predicate<Range> selects = state.and(StateFilter.reason(reason.orElse("")));
        UnaryOperator<List<Range>> filter =
                ranges -> byKey.apply(ranges.stream().filter(selects).toList());
        QueueRef queue = QueueAccess.readable(queues.catalog(), address.get("queue"));
        if (hasAllStates) {
            admin.catchUp();
        }
        int maxBytes = QueueAccess.paceRead();
        DataContext context = platform.data();
        context.admission().requests().admit(() -> {
            try (RecordArray records = new RecordArray(context, format, maxBytes)) {
                Found found = find(new QueueRecords(platform, queues, queue), states, from, filter, limit);
                Optional<String> next =
                        write(queue, found.ranges, limit, records).or(found::token);
                JsonOut out = records.end(context);
                next.ifPresent(token -> out.ascii(",\"nextPageToken\":").string(token));
                out.raw('}');
                records.send(context, response);
            }
        });
    }

    /** @param token present if the search has stopped before it had enough */
    private record Found(List<Listed> ranges, Optional<String> token) {}

    private record Listed(Range range, String state) {}

    private static Found find(
            QueueRecords records,
            Set<State> states,
            Optional<Offset> from,
            UnaryOperator<List<Range>> filter,
            int limit) {
        List<Listed> found = new ArrayList<>();
        int readsLeft = MAX_READS;
        for (TopicPartition partition : records.partitions()) {
            int order = from.map(first -> Ids.ORDER.compare(partition, Ids.of(first.getPartition())))
                    .orElse(1);
            if (order < 0) {
                continue;
            }
            // only a list of all states has records that the queue cannot take yet
            QueueRecords.Uncommitted tail = states.containsAll(Set.of(State.READY, State.DEAD))
                    ? records.uncommitted(partition)
                    : QueueRecords.Uncommitted.NONE;
            long next = order == 0 ? from.orElseThrow().getOffset() : 0;
            while (next < tail.end()) {
                boolean isCommitted = next < tail.first();
                long end = isCommitted ? tail.first() : tail.end();
                QueueRecords.Page page = isCommitted
                        ? records.page(partition, states, next, Paging.MAX_LIMIT + 1)
                        : records.includingUncommitted(partition, next);
                for (Range range : filter.apply(page.before(end))) {
                    found.add(new Listed(
                            range, isCommitted ? range.getState().name().toLowerCase(Locale.ROOT) : "uncommitted"));
                }
                next = page.isLast() ? end : Math.min(end, page.next());
                if (found.stream().mapToLong(one -> one.range.getCount()).sum() > limit
                        || (!page.isLast() && --readsLeft == 0)) {
                    return new Found(found, Optional.of(token(partition, next)));
                }
            }
        }
        return new Found(found, Optional.empty());
    }

    /** Returns the token of the next page, if there is one. */
    private Optional<String> write(QueueRef queue, List<Listed> ranges, int limit, RecordArray records) {
        QueueReader.Cursor cursor = admin.queues().reader().cursor();
        int left = limit;
        for (Listed listed : ranges) {
            Range range = listed.range;
            TopicPartition partition = Ids.of(range.getPartition());
            String topic = platform.topicName(partition.topicId());
            for (long offset = range.getFirst();
                    offset <= Undelivered.last(range) && queue.topics().contains(topic);
                    offset++) {
                if (left-- == 0 || !write(topic, listed, offset, cursor.read(partition, range, offset), records)) {
                    return Optional.of(token(partition, offset));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean write(
            String topic, Listed listed, long offset, QueueReader.Found found, RecordArray records) {
        Range range = listed.range;
        String unreadable = switch (found) {
            case QueueReader.Found.Present _ -> "";
            case QueueReader.Found.Removed _ -> "Compaction has removed the record.";
            case QueueReader.Found.Expired _ -> "Retention has deleted the record.";
            case QueueReader.Found.Undecodable(String why) -> why;
            case QueueReader.Found.Unavailable(Fault _, String detail) -> detail;
        };
        QueueReader.Found.Present present = found instanceof QueueReader.Found.Present there
                ? there
                : new QueueReader.Found.Present(new LogRecord(offset, -1, null, null, List.of()), 0);
        if (!records.begin(topic, range.getPartition().getPartition(), present.record(), present.sizeBytes())) {
            return false;
        }
        JsonOut out = records.out.ascii(",\"deliveryCount\":").number(range.getDeliveries());
        out.ascii(
                        switch (range.getState()) {
                            case LOCKED -> ",\"lockedUntil\":";
                            case DELAYED -> ",\"deliverAt\":";
                            case READY, DYING, DEAD, UNRECOGNIZED -> ",\"since\":";
                        })
                .string(Instant.ofEpochMilli(Math.clamp(range.getTimeMs(), 0, RecordReader.MAX_TIMESTAMP_MS))
                        .toString());
        if (!range.getReason().isEmpty()) {
            out.ascii(",\"reason\":").string(range.getReason());
        }
        if (!unreadable.isEmpty()) {
            out.ascii(",\"unreadable\":").string(unreadable);
        }
        out.ascii(",\"state\":").string(listed.state);
        out.raw('}');
        return true;
    }

    private static String token(TopicPartition partition, long offset) {
        ByteBuffer out = UuidBytes.put(ByteBuffer.allocate(TOKEN_BYTES).put(TOKEN_KIND), partition.topicId());
        TokenCodec.putVarlong(out, partition.partition());
        TokenCodec.putVarlong(out, offset);
        return TokenCodec.encode(out);
    }

    private static Offset parseToken(String text) {
        return TokenCodec.read(
                        text,
                        TOKEN_KIND,
                        in -> Offset.newBuilder()
                                .setPartition(Ids.toProto(UuidBytes.get(in), TokenCodec.readVarint(in)))
                                .setOffset(TokenCodec.readVarlong(in))
                                .build())
                .orElseThrow(() ->
                        ProblemException.parameter("pageToken", "'pageToken' is not a token that this list returned."));
    }
}
