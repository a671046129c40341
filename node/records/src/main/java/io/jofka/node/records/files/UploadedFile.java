package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A file with its options, whose records can be read several times. Methods throw {@link InvalidFile}. Not thread-safe. */
final class UploadedFile {
    /** What curl sends with {@code -d} and {@code --data-binary}, unless it is told another type. */
    private static final String TYPE_OF_CURL = "application/x-www-form-urlencoded";

    private static final Pattern LINE_COMMENT = Pattern.compile("(^|[}\\]])\\s*//");

    private final Upload upload;
    private final FileOptions options;
    private final Notes notes;
    private long length;
    private long lines;
    private @Nullable FileFormat format;

    /** Null until the file has been opened. The whole lines of a part may not show it. */
    private @Nullable Boolean isOneArray;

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
    void cutAfterWholeRecords() throws IOException {
        if (options.isEdit() || format == FileFormat.WHOLE || isPackedOrWide()) {
            leaveAll();
            return;
        }
        FileText text = openText();
        String sample = text.sample();
        if (format == null && FormatGuess.needsMore(sample)) {
            leaveAll();
            return;
        }
        FileFormat used = detectFormat(text);
        boolean isArray = used == FileFormat.VALUES && mayBeOneArray(sample);
        cutAfterLine(used.isTable() || isArray ? 0 : Long.MAX_VALUE);
        if (used == FileFormat.VALUES || used == FileFormat.JSON) {
            cutAfterLine(JsonSplitter.countWholeLines(openText(), used == FileFormat.JSON)
                    .orElse(lines));
        }
    }

    /** Leaves the whole part of a stream to the next one. */
    void leaveAll() {
        length = 0;
        lines = 0;
    }

    /** Among other values, an array is a value too. */
    private boolean mayBeOneArray(String sample) {
        isOneArray = isOneArray != null
                ? isOneArray
                : options.firstLine() == 1
                        && !options.isEdit()
                        && switch (JsonStart.of(sample)) {
                            case NOTHING, ARRAY -> true;
                            case OBJECT, LINES_OF_ARRAYS -> false;
                            case OTHER, DUMP ->
                                FileFormat.NO_DATA
                                        .matcher(sample)
                                        .replaceFirst("")
                                        .startsWith("[");
                        };
        return isOneArray;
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
            format = options.guess().of(text.sample());
        }
        return format;
    }

    /** @param isTyped whether values are encoded */
    FileRecords open(CellReader cells, boolean isTyped) throws IOException {
        if (format == FileFormat.WHOLE) {
            return new WholeFile(upload.openText(length));
        }
        FileText text = openText();
        FileFormat used = detectFormat(text);
        doubtIfJoined(text.sample(), used);
        return switch (used) {
            case LINES, WHOLE -> new LineRecords(text, options.keySeparator(), isTyped, options.firstLine(), notes);
            case JSON -> new JsonDump(new JsonSplitter(text, options.firstLine(), true));
            case VALUES ->
                new JsonValues(
                        new JsonSplitter(text, options.firstLine(), mayBeOneArray(text.sample())),
                        options.keyField(),
                        notes);
            case CSV, TSV -> new CsvRecords(new CsvTable(text, options.table(), notes), options, cells, notes);
        };
    }

    /** {@code curl -d @FILE} removes all line ends. Only JSON objects and arrays can be told apart without them. */
    private void doubtIfJoined(String sample, FileFormat used) {
        if (sample.isEmpty() || sample.contains("\n") || sample.contains("\r") || options.isEdit()) {
            return;
        }
        boolean needsLines = (used != FileFormat.VALUES && used != FileFormat.JSON)
                || JsonStart.of(sample) == JsonStart.OTHER
                || LINE_COMMENT.matcher(sample).find();
        if ((used.isTable() && options.table().columns() == null)
                || (needsLines && options.guess().mediaType().equals(TYPE_OF_CURL))) {
            notes.doubt(
                    "The file has no line feed. curl -d removes them, so send a file with --data-binary @FILE. A single line needs one at its end.");
        }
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
