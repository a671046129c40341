package io.jofka.cli;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** A command line for each command that has options, and values for each option. In them, @ stands for a fresh name. */
final class OptionSamples {
    /** The arguments of a command, and the command that shows what it has changed. */
    record Usual(String arguments, String check) {}

    private static final String RECORDS = "consume @ -e -f json";

    static final Map<String, Usual> COMMANDS = Map.ofEntries(
            usual("produce", "@ FILE", RECORDS),
            usual("consume", "@ --end", "group describe @-new"),
            usual("backup", "DIR/@-backup", "restore DIR/@-backup --dry-run"),
            usual("restore", "DIR/saved", "topic list"),
            usual("events", "", ""),
            usual("search", "@", ""),
            usual("get", "@ AAAA", ""),
            usual("schema list", "@", ""),
            usual("schema show", "@", ""),
            usual("schema register", "@-new DIR/schema", ""),
            usual("schema check", "@ DIR/schema", ""),
            usual("schema delete", "@", ""),
            usual("schema compatibility", "@", ""),
            usual("schema mode", "@", ""),
            usual("topic list", "", ""),
            usual("topic create", "@-new", ""),
            usual("topic delete", "@", ""),
            usual("topic empty", "@", ""),
            usual("topic copy", "@ @-more", "consume @-more -e"),
            usual("topic truncate", "@ 0 --before=1", ""),
            usual("topic offsets", "@", ""),
            usual("topic repair", "@ 0", ""),
            usual("group reset", "@ --to=earliest", ""),
            usual("queue create", "@-new @", ""),
            usual("queue peek", "@-queue", ""),
            usual("queue redrive", "@-queue", ""),
            usual("queue discard", "@-queue", ""),
            usual("queue reset", "@-queue --to=earliest", ""),
            usual("queue push", "@-queue https://hooks.example.com/", ""),
            usual("transaction list", "", ""),
            usual("transaction abort", "@", ""),
            usual("streams rows", "app table", ""),
            usual("node decommission", "7", ""),
            usual("node balance", "", ""),
            usual("node move", "@ 0 1", ""),
            usual("config list", "--topic=@", ""),
            usual("config set", "--topic=@ log.retention.ms=1d", ""),
            usual("config reset", "--topic=@ log.retention.ms", ""),
            usual("user set", "@", ""),
            usual("acl list", "", ""),
            usual("acl allow", "@ read topic t", ""),
            usual("acl deny", "@ read topic t", ""),
            usual("acl delete", "@ read topic t", ""),
            usual("acl check", "@ read topic t", ""),
            usual("quota set", "producer_byte_rate=1GB", ""),
            usual("quota delete", "producer_byte_rate", ""),
            usual("perf produce", "@ --records=3", RECORDS),
            usual("perf consume", "@", ""));

    private static final Map<String, String> VALUES = Map.ofEntries(
            Map.entry("produce --format", "json values csv tsv whole"),
            Map.entry("consume --format", "json csv %o"),
            Map.entry("consume --columns", "id"),
            Map.entry("consume --group", "@-new"),
            Map.entry("backup --topic", "@"),
            Map.entry("restore --topic", "saved-a"),
            Map.entry("restore --prefix", "@."),
            Map.entry("queue create --config", "queue.order=key"),
            Map.entry("search --format", "csv"),
            Map.entry("search --from", "2020-01-01"),
            Map.entry("search --to", "2099-01-01"),
            Map.entry("topic copy --from", "2020-01-01"),
            Map.entry("topic copy --to", "2099-01-01"),
            Map.entry("topic copy --record", "0:1"),
            Map.entry("search --columns", "id"),
            Map.entry("get --format", "csv"),
            Map.entry("get --columns", "id"),
            Map.entry("schema register --type", "json"),
            Map.entry("schema check --type", "json"),
            Map.entry("schema compatibility --set", "NONE"),
            Map.entry("schema mode --set", "IMPORT"),
            Map.entry("--reference", "other=@"),
            Map.entry("--state", "dead"),
            Map.entry("--body", "record"),
            Map.entry("--key-separator", ":"),
            Map.entry("--key-field", "id"),
            Map.entry("--delimiter", ","),
            Map.entry("--header-line", "2"),
            Map.entry("--columns", "id,b"),
            Map.entry("--encoding", "windows-1252"),
            Map.entry("search --key", "AAAA"),
            Map.entry("--key", "other"),
            Map.entry("--header", "h=1"),
            Map.entry("--acks", "leader"),
            Map.entry("--compression", "gzip"),
            Map.entry("--config", "retention.ms=-1"),
            Map.entry("--topic", "@-more"),
            Map.entry("--to", "latest"),
            Map.entry("--at", "earliest"),
            Map.entry("--type", "topic"),
            Map.entry("--host", "10.0.0.0/8"),
            Map.entry("--for-ip", "10.0.0.1"),
            Map.entry("--for-user", "@"),
            Map.entry("--for-client", "@"),
            Map.entry("--new-password-file", "DIR/password"),
            Map.entry("--before", "2"),
            Map.entry("--partitions", "2"),
            Map.entry("--replicas", "2"),
            Map.entry("--records", "2"));

    /** Options or commands whose effect needs time, a cluster or a typed topic, with the test that shows it. */
    static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("events --follow", "EndingsIT"),
            Map.entry("consume --end", "TranscriptIT"),
            Map.entry("perf produce --rate", "OptionsIT.aRateSlowsTheProducer"),
            Map.entry("node await-sync --within", "OfflinePartitionIT"),
            Map.entry("node elect --accept-loss", "GrowthIT"),
            Map.entry("node decommission --wait", "OfflinePartitionIT"),
            Map.entry("queue work --concurrency", "QueueCommandsIT"),
            Map.entry("queue work --max-job-time", "QueueCommandsIT"),
            Map.entry("queue work --end", "QueueCommandsIT"),
            Map.entry("group reset --partition", "EverydayActionsIT"),
            Map.entry("topic copy --cursor", "CopyRecordsIT"),
            Map.entry("topic replicate --dry-run", "OfflinePartitionIT"),
            Map.entry("produce --schema-id", "TypedCommandsIT"),
            Map.entry("produce --rename", "PlainJsonIT"),
            Map.entry("produce --drop", "PlainJsonIT"),
            Map.entry("produce --decimal-point", "PlainJsonIT"),
            Map.entry("produce --decimal-separator", "FilesIT"),
            Map.entry("produce --date-order", "FilesIT"),
            Map.entry("produce --time-zone", "FilesIT"),
            Map.entry("produce --resume", "FilesIT"),
            Map.entry("produce --raw", "EditedRecordsIT"),
            Map.entry("produce --original", "EditedRecordsIT"),
            Map.entry("topic copy --again", "DeadLettersIT"),
            Map.entry("topic copy --any-origin", "DeadLettersIT"),
            Map.entry("group reset --allow-skip", "EverydayActionsIT"),
            Map.entry("group delete-offsets", "EverydayActionsIT"),
            Map.entry("produce --null", "PlainJsonIT"),
            Map.entry("search --reader-version", "PlainJsonIT"),
            Map.entry("consume --reader-version", "PlainJsonIT"),
            Map.entry("produce --message", "TypedCommandsIT"),
            Map.entry("consume --raw", "TypedCommandsIT"),
            Map.entry("queue work --raw", "TypedCommandsIT"),
            Map.entry("schedule set", "JobsIT"),
            Map.entry("queue push --where", "JobsIT"),
            Map.entry("queue push --secret-file", "JobsIT"),
            Map.entry("queue push --headers-file", "JobsIT"),
            Map.entry("queue push --header-prefix", "JobsIT"),
            Map.entry("queue push --disable-after", "JobsIT"),
            Map.entry("queue peek --reason", "JobSelectionIT"),
            Map.entry("queue redrive --reason", "JobSelectionIT"),
            Map.entry("queue discard --reason", "JobSelectionIT"),
            Map.entry("queue redrive --resend", "JobsIT"),
            Map.entry("queue redrive --finished-since", "ReplayIT"),
            Map.entry("queue redrive --finished-before", "ReplayIT"),
            Map.entry("queue redrive --due-since", "ReplayIT"),
            Map.entry("queue redrive --due-before", "ReplayIT"),
            Map.entry("queue discard --due-since", "ReplayIT"),
            Map.entry("queue discard --due-before", "ReplayIT"),
            Map.entry("queue redrive --include-cancelled", "JobsIT"),
            Map.entry("queue reset --include-cancelled", "JobsIT"),
            Map.entry("node resilience --within", "GrowthIT"),
            Map.entry("node resilience --repair", "GrowthIT"),
            Map.entry("link create", "LinkCommandsIT"),
            Map.entry("link update", "LinkCommandsIT"),
            Map.entry("link promote", "LinkCommandsIT"),
            Map.entry("link reset", "LinkCommandsIT"),
            Map.entry("link save", "StandbyIT"),
            Map.entry("tier adopt", "LostClusterIT"),
            Map.entry("backup verify", "StoreBackupIT"),
            Map.entry("backup list", "StoreBackupIT"),
            Map.entry("backup delete", "StoreBackupIT"),
            Map.entry("restore --source", "RestoreOptionsIT"),
            Map.entry("restore --queue", "RestoreOptionsIT"),
            Map.entry("restore --group", "RestoreOptionsIT"),
            Map.entry("restore --cluster", "RestoreOptionsIT"),
            Map.entry("restore --resume-queues", "RestoreOptionsIT"),
            Map.entry("restore --accept-loss", "RestoreOptionsIT"),
            Map.entry("restore --at", "StoreBackupIT"),
            Map.entry("restore --as", "StoreBackupIT"),
            Map.entry("restore --later-records", "StoreBackupIT"),
            Map.entry("restore --offset-gap", "StoreBackupIT"),
            Map.entry("restore --no-schemas", "MovingSchemasIT"),
            Map.entry("import registry", "MovingSchemasIT"));

    /** Pairs in which the first option only says what the second implies, or may by chance. */
    static final Set<String> IMPLIED = Set.of(
            "--format=csv --delimiter=,",
            "--format=csv --header-line=2",
            "--format=csv --no-quotes",
            "--format=csv --columns=id,b",
            "--format=tsv --columns=id,b",
            "--format=tsv --header-line=2",
            "--format=csv --columns=id",
            "--format=values --key-field=id",
            "--no-access --topic=@",
            "--partition=1 --max=1",
            "--format=json --output=json",
            "--output=json --format=json");

    private OptionSamples() {}

    private static Map.Entry<String, Usual> usual(String command, String arguments, String check) {
        return Map.entry(command, new Usual(arguments, check));
    }

    /** The ways to give an option. */
    static List<String> of(String command, OptionSpec option) {
        String name = Stream.of(option.names())
                .filter(one -> one.startsWith("--"))
                .findFirst()
                .orElseThrow();
        if (option.arity().max() == 0) {
            return List.of(name);
        }
        String values = VALUES.getOrDefault(command + " " + name, VALUES.getOrDefault(name, "1"));
        return Stream.of(values.split(" ", -1)).map(value -> name + "=" + value).toList();
    }

    /** An input of {@code produce} on which these options can have an effect. */
    static String input(String options) {
        int partition = options.contains("--repartition") ? 1 : 0;
        if (options.contains("--format=json")) {
            return "{\"partition\":" + partition
                    + ",\"offset\":0,\"key\":\"d\",\"value\":\"é\"}\n{\"partition\":0,\"offset\":1,\"value\":\"\"}\n";
        }
        if (options.contains("--repartition")) {
            return ("topic,partition,offset,timestamp,key,value,headers,tombstone,keyBase64,valueBase64" + "\n")
                            .repeat(2)
                    + ",1,0,,\"d\",é,,,,\n";
        }
        if (options.matches(".*(=csv|=tsv|--delimiter|--header-line|--columns|--no-quotes).*")) {
            return options.contains("=tsv") ? "id\ta;b\nid\tc;d\n\"k\"\té;f\ng;h\n" : "id;a,b\nid;c,d\n\"k\";é,f\n";
        }
        if (options.contains("=whole") && options.contains("--tombstones")) {
            return "";
        }
        return options.matches(".*(=values|--key-field).*") ? "[{\"id\":\"é\"}]" : "a:é\nb:\n\n";
    }
}
