package io.jofka.cli;

import io.jofka.api.batch.Compression;
import io.jofka.cli.InputOptions.Format;
import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.JsonEncoding;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TypedTopic;
import io.jofka.sdk.error.DataException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "produce",
        description =
                "Send the lines, rows or JSON values of files or of standard input as records. gzip is unpacked. For a typed topic, values are plain JSON.",
        footer = {
            "%nExamples:",
            "  echo hello | jofka produce greetings",
            "  jofka produce orders --key-separator : orders.txt",
            "  jofka produce orders -f csv --key-field id orders.csv",
            "  jofka consume orders -f json -e | jofka produce copy -f json"
        })
final class ProduceCommand implements Callable<Integer> {
    private static final Path STANDARD_INPUT = Path.of("-");

    private final TopicLimits limits = new TopicLimits(this::configs, Instant.now());

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic = "";

    @Parameters(index = "1..*", paramLabel = "FILE", description = "Files to read; default or -: standard input.")
    private List<Path> files = List.of(STANDARD_INPUT);

    @Mixin
    private InputOptions input = new InputOptions();

    @Option(names = "--repartition", description = "Let the keys of a dump choose their partitions.")
    private boolean repartitions;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Key for records that have none.")
    private @Nullable String key;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Send to this partition; by default, it depends on the key.")
    private @Nullable Integer partition;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "Add this header to all records; can be repeated.")
    private List<String> headers = List.of();

    @Option(names = "--tombstones", description = "Send empty values as tombstones, which delete their keys.")
    private boolean tombstones;

    @Option(
            names = "--acks",
            defaultValue = "all",
            paramLabel = "all|leader|none",
            description = "Replicas that must acknowledge a record.")
    private ProducerConfig.Acks acks = ProducerConfig.Acks.ALL;

    @Option(
            names = {"-z", "--compression"},
            defaultValue = "none",
            paramLabel = "CODEC",
            description = "none, gzip, snappy, lz4 or zstd.")
    private Compression compression = Compression.NONE;

    @Option(
            names = "--schema-id",
            paramLabel = "ID",
            description =
                    "Encode the values with this schema. Default for a typed topic: the newest version that keeps their meaning.")
    private @Nullable Integer schemaId;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description =
                    "Protobuf message of the values; default: the first. Selects the subject if subjects are named after records.")
    private @Nullable String message;

    private boolean hasTypedValues;

    @Override
    public Integer call() throws IOException {
        check();
        long size = size();
        CopiedPartitions partitions = new CopiedPartitions(main.admin().topics(), topic, repartitions, main::note);
        Optional<TypedTopic> typed = schemaId == null
                ? PlainRecords.lookUp(main, topic).filter(PlainRecords::isTyped)
                : Optional.of(main.client().typed(topic));
        Usage.rejectIf(
                message != null && typed.filter(this::encodesValues).isEmpty(),
                "--message needs a topic with typed values, or --schema-id");
        if (typed.isEmpty() || (compression != Compression.NONE && input.format("") == Format.json)) {
            sendBytes(size, partitions);
        } else {
            sendTyped(typed.get(), size, partitions);
        }
        return ExitCode.DONE.number();
    }

    private void sendBytes(long size, CopiedPartitions partitions) throws IOException {
        validate(false, (record, bytes, origin) -> {
            requireFits(complete(record, partitions));
            return true;
        });
        ProducerConfig settings = new ProducerConfig().acks(acks).compression(compression);
        RecordSender sending;
        IOException inputError;
        try (Progress progress = main.progress();
                Producer<byte[], byte[]> producer = main.client().producer(settings, Serde.bytes(), Serde.bytes())) {
            sending = new RecordSender(producer, progress, size);
            inputError = readAll((record, bytes, origin) -> sending.send(complete(record, partitions), bytes, origin));
            producer.flush();
        }
        RecordSender.Failure failure = sending.failure();
        if (failure != null) {
            throw RecordSender.stopped(failure, sending.stored(), sending.sent());
        }
        report(sending.stored(), inputError);
    }

    private void sendTyped(TypedTopic typed, long size, CopiedPartitions partitions) throws IOException {
        hasTypedValues = encodesValues(typed);
        Usage.rejectIf(
                compression != Compression.NONE,
                "the node encodes these records, so --compression has no effect; set compression.type of the topic");
        try (TypedSender checking = new TypedSender(typed, true)) {
            validate(true, typedSink(typed, checking, partitions));
            checking.finish();
            checking.olderSchemaId()
                    .ifPresent(id -> main.note("some records get the types and defaults of the older schema " + id
                            + ", as they did before the schema changed; --schema-id selects another one"));
        }
        long stored;
        IOException inputError;
        try (Progress progress = main.progress();
                TypedSender sending = new TypedSender(typed, false)) {
            Sink sink = typedSink(typed, sending, partitions);
            AtomicLong shown = new AtomicLong();
            inputError = readAll((record, bytes, origin) -> {
                if (size > 0 && shown.getAndSet(bytes) != bytes) {
                    progress.show(bytes, size, "bytes");
                }
                return sink.take(record, bytes, origin);
            });
            stored = sending.finish();
        }
        report(stored, inputError);
    }

    private boolean encodesValues(TypedTopic typed) {
        return schemaId != null || PlainRecords.isTyped(typed.schemas().value());
    }

    private Sink typedSink(TypedTopic typed, TypedSender sender, CopiedPartitions partitions) {
        Format format = Objects.requireNonNullElse(input.format(""), Format.lines);
        boolean skipsBlanks = format == Format.lines && !input.hasKeys() && encodesValues(typed);
        return (read, bytes, origin) -> {
            ProducerRecord<byte[], byte[]> record = complete(read, partitions);
            byte[] value = record.value();
            JsonEncoding.Input kind = format == Format.json
                    ? JsonEncoding.Input.STORED
                    : read.isRow() ? JsonEncoding.Input.CELLS : JsonEncoding.Input.JSON;
            return (skipsBlanks && value != null && new String(value, StandardCharsets.ISO_8859_1).isBlank())
                    || sender.send(record, new JsonEncoding(kind, schemaId, message, acks), origin);
        };
    }

    private void check() {
        input.check();
        Format format = Objects.requireNonNullElse(input.format(""), Format.lines);
        Usage.rejectIf(
                key != null && input.hasKeys(),
                "--key is for records without keys, so it excludes --key-separator and --key-field");
        Usage.rejectIf(
                tombstones && format != Format.lines && format != Format.json && format != Format.whole,
                "--tombstones is only for --format lines, json and whole");
        Usage.rejectIf(
                repartitions
                        && (partition != null || input.hasKeys() || (format != Format.json && format != Format.csv)),
                "--repartition is only for dumps, with --format json or csv, and excludes --partition and --key-field");
        Usage.rejectIf(
                format == Format.json && (schemaId != null || message != null),
                "--format json stores a dump byte for byte, so it excludes --schema-id and --message");
        headers.forEach(header ->
                Usage.rejectIf(header.indexOf('=') < 1, "the header '" + header + "' is not of the form NAME=VALUE"));
    }

    /** Reads files once without sending, so that a fault in one stores nothing. Of lines without a schema, it checks only the kind of file. */
    private void validate(boolean isTyped, Sink sink) throws IOException {
        try (Progress progress = main.progress()) {
            for (Path file : files) {
                if (!file.equals(STANDARD_INPUT)
                        && Files.isRegularFile(file)
                        && (isTyped || input.format("") != Format.whole)) {
                    progress.show("Checking " + file);
                    try (InputFile in = open(file)) {
                        read(in, isTyped, sink);
                    }
                }
            }
        }
    }

    /** Checks max.message.bytes, unless compression is on: the compressed size is not known yet. */
    private void requireFits(ProducerRecord<byte[], byte[]> record) {
        long size = Stream.of(record.key(), record.value())
                .mapToLong(bytes -> bytes == null ? 0 : bytes.length)
                .sum();
        if (compression == Compression.NONE && limits.isTooLarge(size)) {
            throw new IllegalArgumentException("the record has " + NumberFormat.bytes((double) size)
                    + "; raise max.message.bytes of the topic, or add --compression");
        }
    }

    private Map<String, String> configs() {
        return main.admin().topics().configs(topic).stream()
                .collect(Collectors.toMap(config -> config.name(), config -> String.valueOf(config.value())));
    }

    private InputFile open(Path file) throws IOException {
        return file.equals(STANDARD_INPUT)
                ? new InputFile("standard input", main.in())
                : new InputFile(file.toString(), Files.newInputStream(file));
    }

    /** Returns what is wrong with the input; null if nothing is. */
    private @Nullable IOException readAll(Sink sink) {
        if (files.contains(STANDARD_INPUT) && Terminal.isStdinTerminal()) {
            main.err().println("Enter one record per line; press Ctrl-D to finish.");
        }
        long before = 0;
        for (Path file : files) {
            long done = before;
            try (InputFile in = open(file)) {
                read(in, true, (record, bytes, origin) -> sink.take(record, done + bytes, origin));
                before += in.consumed();
            } catch (IOException e) {
                return e;
            }
        }
        return null;
    }

    /** Returns the size of all files. Rejects missing and unreadable ones before anything is sent. */
    private long size() throws IOException {
        long all = 0;
        for (Path file : files) {
            if (file.equals(STANDARD_INPUT)) {
                continue;
            }
            if (!Files.exists(file)) {
                throw new IOException("no such file: " + file);
            }
            if (Files.isDirectory(file) || !Files.isReadable(file)) {
                throw new IOException(file + (Files.isDirectory(file) ? " is a directory" : " is not readable"));
            }
            all += Files.isRegularFile(file) ? Files.size(file) : 0;
        }
        return all;
    }

    /** Prints what was sent, or throws the failure together with the number of stored records. */
    private void report(long stored, @Nullable IOException inputError) throws IOException {
        if (inputError == null) {
            if (main.out().json()) {
                main.out().json(new TreeMap<>(Map.of("topic", topic, "records", stored)));
            }
            main.out().printMessage("Sent " + NumberFormat.of(stored, "record") + " to " + topic + ".");
            return;
        }
        if (stored == 0) {
            throw inputError;
        }
        String why = String.valueOf(inputError.getMessage()).replaceFirst("\\.$", "");
        throw new StoppedException(ExitCode.PARTLY, why + ". " + RecordSender.storedBefore(stored), inputError);
    }

    /** Takes a record, the number of bytes read so far and its place; returns whether to go on. */
    private interface Sink {
        boolean take(InputRecord record, long bytes, RecordSender.Origin origin);
    }

    private void read(InputFile in, boolean withLines, Sink sink) throws IOException {
        if (input.format("") == Format.whole) {
            byte[] value = in.stream().readNBytes(LineInput.MAX_LINE_BYTES + 1);
            if (value.length > LineInput.MAX_LINE_BYTES) {
                throw new IOException(in.name() + " is larger than " + NumberFormat.bytes(LineInput.MAX_LINE_BYTES)
                        + " and cannot be sent as one record");
            }
            sink.take(new InputRecord(new ProducerRecord<>(topic, null, value), null), in.consumed(), in::name);
            return;
        }
        RecordInput records = null;
        try {
            records = input.open(topic, hasTypedValues, in, text -> main.note(in.name() + ": " + text));
            boolean goesOn = withLines || !(records instanceof LineRecords);
            while (goesOn && !main.interruption().requested()) {
                InputRecord record = records.next();
                long line = records.line();
                goesOn = record != null && sink.take(record, in.consumed(), () -> location(line, in.name()));
            }
        } catch (IllegalArgumentException | DataException | IOException e) {
            String why = e instanceof EOFException ? "the compressed data is cut off" : e.getMessage();
            throw new IOException(location(records == null ? 0 : records.line(), in.name()) + ": " + why, e);
        }
    }

    private static String location(long number, String name) {
        return number == 0 ? name : "line " + number + " of " + name;
    }

    /** Adds the options that apply to all records. */
    private ProducerRecord<byte[], byte[]> complete(InputRecord input, CopiedPartitions partitions) {
        ProducerRecord<byte[], byte[]> read = input.record();
        byte[] value = read.value();
        Instant timestamp = read.timestamp();
        if (timestamp != null && limits.hasExpired(timestamp)) {
            main.note("some records are older than the retention.ms of " + topic
                    + ", which may delete them within minutes; raise it, or set it to -1");
        }
        byte[] usedKey = read.key() == null && key != null ? key.getBytes(StandardCharsets.UTF_8) : read.key();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic,
                partition == null ? partitions.of(input) : partition,
                timestamp,
                usedKey,
                tombstones && value != null && value.length == 0 ? null : value,
                read.headers());
        for (String header : headers) {
            String[] parts = header.split("=", 2);
            record = record.with(Header.of(parts[0], parts[1]));
        }
        return record;
    }
}
