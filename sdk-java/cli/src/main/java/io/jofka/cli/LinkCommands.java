package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.Units;
import io.jofka.api.model.Finding;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkPatch;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.LinkedTopic;
import io.jofka.api.model.Promotion;
import io.jofka.api.model.PromotionSpec;
import io.jofka.sdk.admin.LinkAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "link",
        addMethodSubcommands = false,
        description = "Copy topics from Kafka or another cluster with the same offsets, and promote the copies.")
final class LinkCommands {
    private static final String TOPICS = "Names, separated by commas; * stands for any text.";
    private static final String GROUPS = "The groups whose offsets are copied, as for --topics.";
    private static final String RATE = "Bytes that each broker may copy in a second, such as 50MiB; 0 for no limit.";

    private static final String PURPOSE =
            "A standby copies queues, and follows all changes of ACLs and schemas. A migration holds some back after its first promotion.";
    private static final String EXCLUDE = "Topics to leave out, as for --topics.";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** The options that only a new link has. */
    static final class NewLink {
        @Option(
                names = "--registry",
                negatable = true,
                description = "Whether to copy all schemas. Default: if the file has schema.registry.url.")
        @Nullable
        Boolean registry;

        @Option(names = "--acls", description = "Copy all ACLs of the source.")
        boolean acls;

        @Option(names = "--adopt", description = "Also follow topics that have records here. They become read-only.")
        boolean adopt;

        @Option(
                names = "--discard",
                description =
                        "With --adopt: delete the topics here that have records which the source lacks, and copy them again.")
        boolean discard;

        @Option(names = "--purpose", paramLabel = "migration|standby", description = PURPOSE + " Default: migration.")
        @Nullable
        String purpose;

        @Option(names = "--exclude", paramLabel = "NAMES", split = ",", description = EXCLUDE)
        @Nullable
        List<String> exclude;

        @Option(names = "--replicas", paramLabel = "N", description = "The replication factor of new copies.")
        @Nullable
        Integer replicas;

        @Option(
                names = "--config",
                paramLabel = "KEY=VALUE",
                description = "A local setting of new copies; can be repeated.")
        @Nullable
        Map<String, String> configs;

        @Option(names = "--dry-run", description = "Show what would be copied and what not, and change nothing.")
        boolean dryRun;
    }

    /** What a link copies besides topics and offsets. */
    static final class Extras {
        @Option(
                names = "--registry",
                arity = "1",
                paramLabel = "true|false",
                description = "Whether schemas are copied.")
        @Nullable
        Boolean registry;

        @Option(names = "--acls", arity = "1", paramLabel = "true|false", description = "Whether ACLs are copied.")
        @Nullable
        Boolean acls;
    }

    @Command(description = "Create a link. Every broker needs the file NAME.properties in jofka.links.dir.")
    void create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--topics", paramLabel = "NAMES", split = ",", required = true, description = TOPICS)
                    List<String> topics,
            @Option(names = "--groups", paramLabel = "NAMES", split = ",", description = GROUPS + " Default: all.")
                    @Nullable
                    List<String> groups,
            @Option(names = "--rate", paramLabel = "SIZE", description = RATE) @Nullable String rate,
            @Mixin NewLink options) {
        LinkSpec spec = new LinkSpec(
                name,
                topics,
                groups,
                options.registry,
                options.acls,
                options.adopt,
                bytes(rate),
                options.replicas,
                options.configs,
                options.purpose,
                options.exclude,
                options.discard ? true : null);
        show(options.dryRun ? links().planCreate(spec) : links().create(spec));
        main.out().printMessage(options.dryRun ? "Nothing was changed." : "Created " + name + ".");
    }

    @Command(description = "List the links.")
    void list() {
        main.out()
                .list(
                        links().list(),
                        text("LINK", link -> link.spec().name()),
                        text("SOURCE", LinkInfo::sourceClusterId),
                        text(
                                "STATE",
                                link -> link.paused()
                                        ? "paused"
                                        : link.findings().stream().anyMatch(Finding::blocks)
                                                ? "failing"
                                                : link.finished() ? "finished" : "running"),
                        number("FOLLOWING", link -> count(link, "following")),
                        number("PROMOTED", link -> count(link, "promoted")),
                        number(
                                "STOPPED",
                                link -> link.topics().size() - count(link, "following") - count(link, "promoted")));
    }

    private static long count(LinkInfo link, String state) {
        return link.topics().stream()
                .filter(topic -> topic.state().equals(state))
                .count();
    }

    @Command(description = "Show the state and the lag of each topic, and the errors of the link.")
    void status(@Parameters(paramLabel = "NAME") String name) {
        show(links().get(name));
    }

    @Command(description = "Change what a link selects, or its rate. Copies that exist go on.")
    void update(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--topics", paramLabel = "NAMES", split = ",", description = TOPICS) @Nullable
                    List<String> topics,
            @Option(names = "--groups", paramLabel = "NAMES", split = ",", description = GROUPS) @Nullable
                    List<String> groups,
            @Option(names = "--rate", paramLabel = "SIZE", description = RATE) @Nullable String rate,
            @Mixin Extras extras,
            @Option(names = "--purpose", paramLabel = "migration|standby", description = PURPOSE) @Nullable
                    String purpose,
            @Option(names = "--exclude", paramLabel = "NAMES", split = ",", description = EXCLUDE + " '' for none.")
                    @Nullable
                    List<String> exclude) {
        Usage.rejectIf(
                Stream.of(topics, groups, rate, extras.registry, extras.acls, purpose, exclude)
                        .allMatch(Objects::isNull),
                "give at least one option");
        List<String> excluded = exclude == null
                ? null
                : exclude.stream().filter(one -> !one.isEmpty()).toList();
        show(links().update(
                        name,
                        new LinkPatch(
                                null, topics, groups, extras.registry, bytes(rate), purpose, excluded, extras.acls)));
    }

    @Command(description = "Stop copying until the link is resumed.")
    void pause(@Parameters(paramLabel = "NAME") String name) {
        show(links().update(name, new LinkPatch(true, null, null, null, null, null, null, null)));
    }

    @Command(description = "Continue a paused or finished link, and compare its stopped copies with the source again.")
    void resume(@Parameters(paramLabel = "NAME") String name) {
        show(links().update(name, new LinkPatch(false, null, null, null, null, null, null, null)));
    }

    @Command(description = "Make copies writable, once they equal the source. Stop the clients of the source first.")
    void promote(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--topics", paramLabel = "NAMES", split = ",", description = TOPICS + " Default: all.")
                    @Nullable
                    List<String> topics,
            @Option(
                            names = "--groups",
                            paramLabel = "NAMES",
                            split = ",",
                            description = "Move only these groups, and leave the topics as they are.")
                    @Nullable
                    List<String> groups,
            @Option(names = "--accept-loss", description = "Do not ask the source, and abort the open transactions.")
                    boolean acceptsLoss,
            @Option(
                            names = "--rehearse",
                            description = "Like --accept-loss, but 'link reset' makes the topics copies again.")
                    boolean isRehearsal,
            @Option(
                            names = "--within",
                            paramLabel = "TIME",
                            converter = Seconds.class,
                            description = "How long to wait for the copies; default: 1m.")
                    @Nullable
                    Duration within,
            @Option(names = "--dry-run", description = "Show what a promotion would wait for, and change nothing.")
                    boolean dryRun) {
        Usage.rejectIf(
                within != null && (acceptsLoss || isRehearsal || dryRun),
                "--accept-loss, --rehearse and --dry-run do not wait, so --within has no effect");
        Usage.rejectIf(
                groups != null && (topics != null || acceptsLoss || isRehearsal),
                "--groups goes with neither --topics, --accept-loss nor --rehearse");
        Usage.rejectIf(acceptsLoss && isRehearsal, "give either --accept-loss or --rehearse");
        PromotionSpec spec = new PromotionSpec(topics, groups, acceptsLoss, isRehearsal ? true : null);
        Promotion promotion = dryRun
                ? links().planPromote(name, spec)
                : links().promote(name, spec, Objects.requireNonNullElse(within, Duration.ofMinutes(1)));
        if (groups == null || main.out().json()) {
            show(promotion, promotion.topics());
        }
        print(promotion.changes(), promotion.findings(), "Not ready: ");
        main.out()
                .printMessage(
                        dryRun
                                ? "Nothing was changed."
                                : isRehearsal
                                        ? "The rehearsal has begun."
                                        : "Promoted. Start the clients at this cluster.");
    }

    @Command(
            description =
                    "Delete copies with their records and the offsets of groups in them, and copy them again. It also ends a rehearsal.")
    void reset(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--topics",
                            paramLabel = "NAMES",
                            split = ",",
                            required = true,
                            description = "Names, separated by commas; for a rehearsal, * stands for any text.")
                    List<String> topics) {
        show(links().reset(name, topics));
    }

    @Command(description = "After a failover, save the records that only the source has, as one dump for each topic.")
    void save(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "DIRECTORY") Path directory,
            @Option(
                            names = "--from",
                            paramLabel = "URL|PROFILE",
                            required = true,
                            description = "The REST address of the source, or a profile with a login for it.")
                    String from)
            throws IOException {
        new LostRecords(main, links().get(name)).save(from, directory);
    }

    @Command(description = "Delete a link whose topics are promoted or deleted.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        links().delete(name);
        main.out().printMessage("Deleted " + name + ".");
    }

    private static @Nullable Long bytes(@Nullable String size) {
        return size == null ? null : Units.sizeBytes(size);
    }

    private void show(LinkInfo link) {
        show(link, link.topics());
        if (link.paused()) {
            main.out().printMessage("The link is paused.");
        }
        print(link.changes(), link.findings(), "Error: ");
    }

    private void show(Record whole, List<LinkedTopic> topics) {
        if (main.out().json()) {
            main.out().json(whole);
            return;
        }
        main.out()
                .list(
                        topics,
                        text("TOPIC", LinkedTopic::name),
                        text("STATE", LinkedTopic::state),
                        number("PARTITIONS", LinkedTopic::partitions),
                        number("LAG", LinkedTopic::lag),
                        text("COMPLETE UNTIL", LinkedTopic::completeUntil),
                        text("DETAIL", LinkedTopic::detail));
    }

    private void print(List<String> changes, List<Finding> findings, String errorPrefix) {
        changes.forEach(change -> main.out().printMessage("Change: " + change));
        main.suggestions().lines(findings, errorPrefix, "Note: ").forEach(main.out()::printMessage);
    }

    private LinkAdmin links() {
        return main.admin().links();
    }
}
