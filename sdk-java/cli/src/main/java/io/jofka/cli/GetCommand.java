package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.KeyLookup;
import io.jofka.sdk.Serde;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "get", description = "Print the newest committed record of a key.")
final class GetCommand implements Callable<Integer> {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic = "";

    @Parameters(
            index = "1",
            paramLabel = "KEY",
            description = "Text, or JSON if the key has a schema and is not a string.")
    private String key = "";

    @Option(names = "--base64", description = "KEY is the stored bytes in Base64.")
    private boolean isBase64;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N|all",
            description = "Scan only this partition. By default, all are compared by timestamp.")
    private @Nullable String partition;

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Override
    public Integer call() {
        try (RecordOutput out = output.open(main, true, Optional.empty(), records -> records)) {
            ConsumerRecord<byte[], byte[]> record = find();
            main.out().records(out.heading(topic));
            main.out().records(out.bytes(List.of(record)));
        }
        return ExitCode.DONE.number();
    }

    private ConsumerRecord<byte[], byte[]> find() {
        KeyLookup lookup = isBase64 ? new KeyLookup(topic, Base64.getDecoder().decode(key)) : new KeyLookup(topic, key);
        if ("all".equals(partition)) {
            lookup.allPartitions();
        } else if (partition != null) {
            Usage.rejectIf(!partition.matches("\\d{1,9}"), "--partition must be a number or all");
            lookup.partition(Integer.parseInt(partition));
        }
        return main.client()
                .latest(output.decodes(main) ? lookup : lookup.storedBytes(), Serde.bytes(), Serde.bytes())
                .orElseThrow(() -> new StoppedException(
                        ExitCode.NOT_FOUND,
                        "The key '" + key + "' is not in " + topic + ", or has been deleted.",
                        null));
    }
}
