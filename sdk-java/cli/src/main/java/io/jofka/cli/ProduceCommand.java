package io.jofka.cli;

import io.jofka.api.batch.Compression;
import io.jofka.cli.InputOptions.Format;
import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.DataException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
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
        description = "Send the lines, rows or JSON values of files or of standard input as records. gzip is unpacked.",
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

    @Override
    public Integer call() throws IOException {
        check();
        ProducerConfig settings = new ProducerConfig().acks(acks).compression(compression);
        long size = size();
        CopiedPartitions partitions = new CopiedPartitions(main.admin().topics(), topic, repartitions, main::note);
        validate(partitions);
        RecordSender sending;
        IOException wrong = null;
        try (Progress progress = main.progress();
                Producer<byte[], byte[]> producer = main.client().producer(settings, Serde.bytes(), Serde.bytes())) {
            sending = new RecordSender(producer, progress, size);
            try {
                readAll(sending, partitions);
            } catch (IOException e) {
                wrong = e;
            }
            producer.flush();
        }
        report(sending, wrong);
        return ExitCode.DONE.number();
    }

    private void check() {
        input.check();
        Format format = Objects.requireNonNullElse(input.format(""), Format.lines);
        Usage.reject(
                key != null && input.hasKeys(),
                "--key is for records without keys, so it excludes --key-separator and --key-field");
        Usage.reject(
                tombstones && format != Format.lines && format != Format.json && format != Format.whole,
                "--tombstones is only for --format lines, json and whole");
        Usage.reject(
                repartitions
                        && (partition != null || input.hasKeys() || (format != Format.json && format != Format.csv)),
                "--repartition is only for dumps, with --format json or csv, and excludes --partition and --key-field");
        headers.forEach(header ->
                Usage.reject(header.indexOf('=') < 1, "the header '" + header + "' is not of the form NAME=VALUE"));
    }

    /** Reads files once without sending, so that a fault in one stores nothing. Of lines, it checks only the kind of file. */
    private void validate(CopiedPartitions partitions) throws IOException {
        try (Progress progress = main.progress()) {
            for (Path file : files) {
                if (!file.equals(STANDARD_INPUT) && Files.isRegularFile(file) && input.format("") != Format.whole) {
                    progress.show("Checking " + file);
                    try (InputFile in = open(file)) {
                        read(in, true, (record, line) -> {
                            requireFits(complete(record, partitions));
                            return true;
                        });
                    }
                }
            }
        }
    }

    /** Compression may let any record fit. */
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

    private void readAll(RecordSender sending, CopiedPartitions partitions) throws IOException {
        if (files.contains(STANDARD_INPUT) && Terminal.types()) {
            main.err().println("Enter one record per line; press Ctrl-D to finish.");
        }
        long before = 0;
        for (Path file : files) {
            long done = before;
            try (InputFile in = open(file)) {
                read(
                        in,
                        false,
                        (record, line) -> sending.send(
                                complete(record, partitions), done + in.consumed(), () -> location(line, in.name())));
                before += in.consumed();
            }
        }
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
    private void report(RecordSender sending, @Nullable IOException wrong) throws IOException {
        RecordSender.Failure failure = sending.failure();
        long stored = sending.stored();
        if (failure != null) {
            throw stopped(failure, stored, sending.sent());
        }
        if (wrong == null) {
            if (main.out().json()) {
                main.out().json(new TreeMap<>(Map.of("topic", topic, "records", stored)));
            }
            main.out().say("Sent " + NumberFormat.of(stored, "record") + " to " + topic + ".");
            return;
        }
        if (stored == 0) {
            throw wrong;
        }
        String before = stored == 1
                ? "The record before it was"
                : "The " + NumberFormat.of(stored, "record") + " before it were";
        String why = String.valueOf(wrong.getMessage()).replaceFirst("\\.$", "");
        throw new StoppedException(ExitCode.PARTLY, why + ". " + before + " stored.", wrong);
    }

    private static StoppedException stopped(RecordSender.Failure failure, long stored, long sent) {
        String why = Main.sentence(failure.why());
        if (stored == 0) {
            return new StoppedException(
                    ExitCode.of(failure.why()),
                    failure.isOfRecord() ? failure.origin() + ": " + why : why,
                    failure.why());
        }
        return new StoppedException(
                ExitCode.PARTLY,
                String.format(
                        Locale.ROOT,
                        "%s: %s %,d of the %,d records sent were stored.",
                        failure.origin(),
                        why,
                        stored,
                        sent),
                failure.why());
    }

    /** Takes a record and its line; returns whether to go on. */
    private interface Sink {
        boolean take(InputRecord record, long line);
    }

    private void read(InputFile in, boolean isCheck, Sink sink) throws IOException {
        if (input.format("") == Format.whole) {
            byte[] value = in.stream().readNBytes(LineInput.LONGEST + 1);
            if (value.length > LineInput.LONGEST) {
                throw new IOException(in.name() + " is larger than " + NumberFormat.bytes(LineInput.LONGEST)
                        + " and cannot be sent as one record");
            }
            sink.take(new InputRecord(new ProducerRecord<>(topic, null, value), null), 0);
            return;
        }
        RecordInput records = null;
        try {
            records = input.open(topic, in, text -> main.note(in.name() + ": " + text));
            boolean goesOn = !isCheck || !(records instanceof LineRecords);
            while (goesOn && !main.interruption().requested()) {
                InputRecord record = records.next();
                goesOn = record != null && sink.take(record, records.line());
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
