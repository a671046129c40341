package io.jofka.node.records.copy;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.records.produce.CopiedRecord;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters that were copied to a topic or edited for it, as a table in the metadata with one bit for each offset. They are recorded after
 * they are stored, so a crash never skips one. Serves one request; not thread-safe.
 */
public final class SentLetters {
    private static final String TABLE = "sent-letters";
    private static final long MAX_BYTES = 16L << 20;
    private static final int OFFSETS_PER_ROW = 1_024;

    /** A row takes less than 600 bytes, so that a change stays within its limit. */
    static final int MAX_CHANGED_ROWS = 1_500;

    private static final int TIMEOUT_MS = 10_000;
    private static final int ATTEMPTS = 20;

    private final MetadataImages images;
    private final TableAdmin tables;
    private final OffsetService offsets;
    private final UUID target;
    private final long request;
    private @Nullable FeatureTable table;

    /** Who has sent a letter. */
    enum Sender {
        NOBODY,
        /** An earlier attempt with the same idempotency key. */
        THIS_REQUEST,
        OTHER_REQUEST
    }

    /** @param request a hash of the idempotency key, or 0 without one */
    public SentLetters(MetadataImages images, TableAdmin tables, OffsetService offsets, UUID target, long request) {
        this.images = images;
        this.tables = tables;
        this.offsets = offsets;
        this.target = target;
        this.request = request;
    }

    private record RowKey(UUID target, TopicPartition source, long number) {
        static RowKey parse(String text) {
            String[] parts = text.split(" ", -1);
            return new RowKey(
                    UUID.fromString(parts[0]),
                    new TopicPartition(UUID.fromString(parts[1]), Integer.parseInt(parts[2])),
                    Long.parseLong(parts[3]));
        }

        String text() {
            return target + " " + source.topicId() + " " + source.partition() + " " + number;
        }
    }

    /** @param last those of the sent offsets that the last request has sent */
    private record Row(long lastRequest, BitSet sent, BitSet last) {
        static Row decode(@Nullable ByteString bytes) {
            if (bytes == null) {
                return new Row(0, new BitSet(), new BitSet());
            }
            ByteBuffer in = bytes.asReadOnlyByteBuffer();
            long lastRequest = in.getLong();
            byte[] sent = new byte[in.getShort()];
            in.get(sent);
            return new Row(lastRequest, BitSet.valueOf(sent), BitSet.valueOf(in));
        }

        ByteString encode() {
            byte[] sentBytes = sent.toByteArray();
            byte[] lastBytes = last.toByteArray();
            return ByteString.copyFrom(
                    ByteBuffer.allocate(Long.BYTES + Short.BYTES + sentBytes.length + lastBytes.length)
                            .putLong(lastRequest)
                            .putShort((short) sentBytes.length)
                            .put(sentBytes)
                            .put(lastBytes)
                            .flip());
        }
    }

    /** Reads the newest table, or throws a problem. */
    private FeatureTable latest() {
        if (!images.catchUp(TIMEOUT_MS)) {
            throw new ProblemException(
                    Fault.METADATA_BEHIND, "No active controller has confirmed which dead letters were sent before.");
        }
        return images.current().table(TABLE);
    }

    /** Throws a problem if it is not known. */
    Sender senderOf(TopicPartition source, long offset) {
        if (table == null) {
            table = latest();
        }
        Row row = Row.decode(table.rows().get(keyOf(source, offset)));
        if (!row.sent.get(bitOf(offset))) {
            return Sender.NOBODY;
        }
        return isOfThisRequest(row) && row.last.get(bitOf(offset)) ? Sender.THIS_REQUEST : Sender.OTHER_REQUEST;
    }

    private boolean isOfThisRequest(Row row) {
        return request != 0 && row.lastRequest == request;
    }

    private String keyOf(TopicPartition source, long offset) {
        return new RowKey(target, source, offset / OFFSETS_PER_ROW).text();
    }

    private static int bitOf(long offset) {
        return (int) (offset % OFFSETS_PER_ROW);
    }

    /** Whether the table has room for these letters. */
    boolean hasRoomFor(List<CopiedRecord> letters) {
        FeatureTable before = images.current().table(TABLE);
        return before.with(0, changes(before, letters)).bytes() <= MAX_BYTES;
    }

    /** Records letters that are stored, or throws a problem. */
    void add(List<CopiedRecord> letters) {
        add(letters, "The dead letters are stored, but not yet recorded as sent. Repeat the request. ");
    }

    /** Records a letter whose edit is stored, or throws a problem. A full table does not prevent the edit. */
    public void addEdited(CopiedRecord letter) {
        if (hasRoomFor(List.of(letter))) {
            add(
                    List.of(letter),
                    "The edit is stored, but its dead letter is not recorded as sent, so a copy would send it again. ");
        }
    }

    private void add(List<CopiedRecord> letters, String ifUnrecorded) {
        String why = "No active controller has responded.";
        for (int attempt = 0; attempt < ATTEMPTS && images.catchUp(TIMEOUT_MS); attempt++) {
            FeatureTable before = images.current().table(TABLE);
            Outcome<Long> outcome = tables.change(TABLE, before.revision(), changes(before, letters), TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst();
            if (!(outcome instanceof Outcome.Rejected<Long> rejected)) {
                return;
            }
            why = rejected.detail();
            if (rejected.fault() != Fault.PRECONDITION_FAILED) {
                break;
            }
        }
        throw new ProblemException(Fault.OUTCOME_UNKNOWN, ifUnrecorded + why);
    }

    /** The rows of these letters, and the removal of rows that are no longer needed. */
    private Map<String, Optional<ByteString>> changes(FeatureTable before, List<CopiedRecord> letters) {
        Map<String, Row> rows = new HashMap<>();
        for (CopiedRecord letter : letters) {
            long offset = letter.record().offset();
            Row row = rows.computeIfAbsent(keyOf(letter.source(), offset), key -> {
                Row old = Row.decode(before.rows().get(key));
                return isOfThisRequest(old) ? old : new Row(request, old.sent, new BitSet());
            });
            row.sent.set(bitOf(offset));
            row.last.set(bitOf(offset));
        }
        Map<String, Optional<ByteString>> changes = new HashMap<>();
        rows.forEach((key, row) -> changes.put(key, Optional.of(row.encode())));
        UUID source = letters.getFirst().source().topicId();
        boolean isCrowded = before.bytes() > MAX_BYTES / 2;
        ClusterImage image = images.current();
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (String text : before.rows().keySet()) {
            RowKey key = RowKey.parse(text);
            boolean isObsolete = image.topic(key.target).isEmpty()
                    || image.topic(key.source.topicId()).isEmpty()
                    || ((isCrowded || key.source.topicId().equals(source))
                            && key.number < starts.computeIfAbsent(key.source, this::logStart) / OFFSETS_PER_ROW);
            if (isObsolete && changes.size() < MAX_CHANGED_ROWS) {
                changes.putIfAbsent(text, Optional.empty());
            }
        }
        return changes;
    }

    /** 0 if it is not known. */
    private long logStart(TopicPartition partition) {
        return offsets.offsets(partition, -1) instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets now)
                ? now.logStartOffset()
                : 0;
    }
}
