package io.jofka.node.records.read;

import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The pages of one request: a plain read or a search. Not thread-safe. */
public interface PagedRead extends AutoCloseable {
    /** Reads a page. Throws a problem if nothing was read and all partitions are unavailable. */
    MultiPartitionReader.Result next(ReadOptions options, RecordSink sink);

    List<Position> positions();

    String cursor();

    boolean isAtEnd();

    /** Whether further pages would be empty, even if records arrive. */
    default boolean isFinished() {
        return false;
    }

    /** The progress of a search in this request; empty for a plain read. */
    default Optional<Progress> progress() {
        return Optional.empty();
    }

    /** Sets how a stream sends the JSON of a progress event. */
    default void onProgress(Consumer<JsonOut> send) {}

    @Override
    default void close() {}

    /** @param firstFailure meaningful only if a filter has failed */
    record Progress(long scanned, long remaining, long failed, String firstFailure) {
        /** Writes the member {@code progress}. */
        public void write(JsonOut out) {
            out.ascii("\"progress\":{\"scanned\":").number(scanned);
            out.ascii(",\"remaining\":").number(remaining);
            out.ascii(",\"failed\":").number(failed);
            if (failed > 0) {
                out.ascii(",\"firstFailure\":").string(firstFailure);
            }
            out.raw('}');
        }

        void writeToPage(JsonOut out) {
            write(out.ascii(",\"scanned\":").number(scanned).raw(','));
        }
    }
}
