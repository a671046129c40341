package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A file with its options, whose records can be read several times. Methods throw {@link InvalidFile}. Not thread-safe. */
final class UploadedFile {
    private final Upload upload;
    private final FileOptions options;
    private final Notes notes;
    private long length;
    private long lines;
    private @Nullable FileFormat format;

    UploadedFile(Upload upload, FileOptions options, Notes notes) {
        this.upload = upload;
        this.options = options;
        this.notes = notes;
        this.length = upload.size();
        this.format = options.format();
    }

    /** Empty until the file has been opened, unless the options say it. */
    Optional<FileFormat> format() {
        return Optional.ofNullable(format);
    }

    /** The bytes that are read. */
    long length() {
        return length;
    }

    /** The lines in them, after {@link #cutAfterWholeRecords}. */
    long lines() {
        return lines;
    }

    /** For a part of a stream: leaves out what the next part may continue. That is everything of tables, arrays and packed files. */
    void cutAfterWholeRecords(boolean isOneRecord) throws IOException {
        if (isOneRecord || format == FileFormat.WHOLE || isPackedOrWide()) {
            length = 0;
            return;
        }
        FileFormat used = detectFormat(openText());
        cutAfterLine(used.isTable() ? 0 : Long.MAX_VALUE);
        if (used == FileFormat.VALUES || used == FileFormat.JSON) {
            cutAfterLine(JsonSplitter.countWholeLines(openText()).orElse(lines));
        }
    }

    /** Only in other text is each line feed one byte of the file. */
    private boolean isPackedOrWide() throws IOException {
        String start =
                options.firstLine() > 1 ? "" : new String(upload.open(length).readNBytes(2), ISO_8859_1);
        Charset encoding = options.encoding();
        return List.of("\37\u008b", "\u00ff\u00fe", "\u00fe\u00ff").contains(start)
                || (encoding != null && !new String(new byte[] {'\n'}, encoding).equals("\n"));
    }

    private void cutAfterLine(long last) throws IOException {
        FileText raw = upload.openText(length);
        length = 0;
        lines = 0;
        for (byte[] line = raw.readLine();
                lines < last && line.length > 0 && line[line.length - 1] == '\n';
                line = raw.readLine()) {
            length += line.length;
            lines++;
            raw.endRecord();
        }
    }

    private FileText openText() throws IOException {
        FileText text = upload.openText(length);
        text.decode(options.encoding(), options.firstLine() == 1);
        if (options.firstLine() == 1) {
            text.requireText(options.format() == FileFormat.LINES);
        }
        return text;
    }

    private FileFormat detectFormat(FileText text) {
        if (format == null) {
            format = options.guessesFormat()
                    ? FileFormat.guess(options.name(), text.sample())
                    : FileFormat.byDefault(options.name(), text.sample(), notes);
        }
        return format;
    }

    /** @param isTyped whether values are encoded */
    FileRecords open(CellReader cells, boolean isTyped) throws IOException {
        if (format == FileFormat.WHOLE) {
            return new WholeFile(upload.openText(length));
        }
        FileText text = openText();
        return switch (detectFormat(text)) {
            case LINES, WHOLE -> new LineRecords(text, options.keySeparator(), isTyped, options.firstLine(), notes);
            case JSON -> new JsonDump(new JsonSplitter(text, options.firstLine()), notes);
            case VALUES -> new JsonValues(new JsonSplitter(text, options.firstLine()), options.keyField());
            case CSV, TSV -> new CsvRecords(new CsvTable(text, options.table(), notes), options, cells, notes);
        };
    }

    /** One record with all bytes. */
    private static final class WholeFile implements FileRecords {
        private @Nullable FileText in;

        WholeFile(FileText in) {
            this.in = in;
        }

        @Override
        public @Nullable FileRecord next() throws IOException {
            FileRecord record = in == null ? null : new FileRecord(null, in.readAllBytes(), FileRecord.Kind.PLAIN);
            in = null;
            return record;
        }

        @Override
        public long line() {
            return 0;
        }
    }
}
