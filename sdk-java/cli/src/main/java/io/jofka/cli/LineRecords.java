package io.jofka.cli;

import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One record for each line. */
final class LineRecords implements RecordInput {
    private final LineInput lines;
    private final RecordParser parser;
    private final Consumer<String> notes;
    private long line;

    LineRecords(InputStream in, RecordParser parser, Consumer<String> notes) {
        this.lines = new LineInput(in);
        this.parser = parser;
        this.notes = notes;
    }

    @Override
    public @Nullable InputRecord next() throws IOException {
        while (true) {
            line++;
            byte[] bytes = lines.next();
            if (bytes == null) {
                if (lines.usesCrLineEndings()) {
                    notes.accept("it is one line: it has carriage returns (CR) but no line feeds (LF)");
                }
                return null;
            }
            ProducerRecord<byte[], byte[]> record = parser.record(bytes, () -> "line " + line);
            if (record != null) {
                return new InputRecord(record, null);
            }
        }
    }

    @Override
    public long line() {
        return line;
    }
}
