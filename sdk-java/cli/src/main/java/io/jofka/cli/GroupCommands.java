package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.Group;
import io.jofka.api.model.GroupLag;
import io.jofka.api.model.GroupOffset;
import io.jofka.api.model.Member;
import io.jofka.api.model.OffsetMove;
import io.jofka.api.model.OffsetReset;
import io.jofka.api.model.OffsetResetResult;
import io.jofka.api.model.PartitionLag;
import io.jofka.sdk.admin.GroupAdmin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "group",
        addMethodSubcommands = false,
        description = "Show consumer groups and their lag, and reset their offsets.")
final class GroupCommands {
    private static final String GROUP = "GROUP";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** The new offsets; exactly one option is required. */
    static final class Target {
        @Option(
                names = "--to",
                paramLabel = "POSITION",
                description = "earliest, latest, an offset, or " + Times.EXAMPLES + ".")
        @Nullable
        String to;

        @Option(names = "--shift-by", paramLabel = "N", description = "Move by N records; back if N is negative.")
        @Nullable
        Long shiftBy;
    }

    private GroupAdmin groups() {
        return main.admin().groups();
    }

    @Command(description = "List groups with their lag.")
    void list() {
        main.out()
                .list(
                        groups().listWithLag(),
                        text(GROUP, Group::name),
                        text("TYPE", Group::type),
                        text("STATE", Group::state),
                        number("MEMBERS", Group::members),
                        number(
                                "LAG",
                                group -> group.figures() == null
                                        ? null
                                        : group.figures().lagRecords()),
                        number(
                                "LAG SECONDS",
                                group -> group.figures() == null
                                        ? null
                                        : group.figures().lagSeconds()));
    }

    @Command(description = "Show a group, its members, and its lag in each partition.")
    void describe(@Parameters(paramLabel = GROUP) String group) {
        Group found = groups().get(group);
        GroupLag lag = groups().lag(group);
        List<Member> members = groups().members(group);
        if (main.out().json()) {
            Map<String, Object> all = new LinkedHashMap<>();
            all.put("group", found);
            all.put("members", members);
            all.put("lag", lag);
            main.out().json(all);
            return;
        }
        main.out().details(found);
        Integer count = lag.unavailablePartitions();
        main.out()
                .line("\nTotal lag: " + NumberFormat.of(lag.lagRecords(), "record")
                        + (count != null
                                ? ", and an unknown number in " + NumberFormat.of(count, "unavailable partition")
                                : ""));
        main.out()
                .list(
                        lag.partitions(),
                        text("TOPIC", PartitionLag::topic),
                        number("PARTITION", PartitionLag::partition),
                        number("COMMITTED", PartitionLag::committedOffset),
                        number("END", PartitionLag::endOffset),
                        number("LAG", PartitionLag::lagRecords),
                        number("LAG SECONDS", PartitionLag::lagSeconds),
                        text("MEMBER", PartitionLag::member));
    }

    @Command(
            name = "reset",
            description = "Reset the offsets of a group that currently has no members.",
            footer = "%nWithout --topic, all partitions of the topics in which the group has committed are reset.")
    void reset(
            @Parameters(paramLabel = GROUP) String group,
            @ArgGroup(exclusive = true, multiplicity = "1") Target target,
            @Option(names = "--topic", paramLabel = "TOPIC", description = "Only this topic; can be repeated.")
                    @Nullable
                    List<String> topics,
            @Option(
                            names = {"-p", "--partition"},
                            paramLabel = "N",
                            description = "Only this partition of the one topic; can be repeated.")
                    @Nullable
                    List<Integer> partitions,
            @Option(
                            names = "--allow-skip",
                            description = "Let a reset to a time skip unread records, if the group is further behind.")
                    boolean allowsSkip,
            @Option(names = "--dry-run", description = "Only show what would change.") boolean dryRun) {
        Usage.rejectIf(
                partitions != null && (topics == null || topics.size() != 1), "--partition needs exactly one --topic");
        String to = target.to == null ? null : Times.normalized(target.to);
        OffsetReset reset = new OffsetReset(to, target.shiftBy, topics, null, partitions, allowsSkip ? true : null);
        OffsetResetResult result = dryRun ? groups().planReset(group, reset) : groups().resetOffsets(group, reset);
        main.out()
                .list(
                        result.moves(),
                        text("TOPIC", OffsetMove::topic),
                        number("PARTITION", OffsetMove::partition),
                        number("FROM", OffsetMove::from),
                        number("TO", OffsetMove::to),
                        number("REPEATED", OffsetMove::repeated),
                        number("SKIPPED", OffsetMove::skipped));
    }

    @Command(description = "Delete groups that have no members, and their offsets.")
    void delete(@Parameters(paramLabel = GROUP, arity = "1..*") List<String> names) {
        for (String group : names) {
            groups().delete(group);
            main.out().printMessage("Deleted " + group + ".");
        }
    }

    @Command(name = "delete-offsets", description = "Delete the offsets of topics that a group no longer reads.")
    void deleteOffsets(
            @Parameters(index = "0", paramLabel = GROUP) String group,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "TOPIC") List<String> topics) {
        Set<String> committed =
                groups().offsets(group).stream().map(GroupOffset::topic).collect(Collectors.toSet());
        topics.forEach(topic -> Usage.rejectIf(!committed.contains(topic), group + " has no offsets of " + topic));
        groups().deleteOffsets(group, topics);
        main.out().printMessage("Deleted the offsets of " + String.join(", ", topics) + " in " + group + ".");
    }

    @Command(name = "remove-member", description = "Remove a member from a group and reassign its partitions.")
    void removeMember(@Parameters(paramLabel = GROUP) String group, @Parameters(paramLabel = "MEMBER") String member) {
        groups().removeMember(group, member);
        main.out().printMessage("Removed " + member + " from " + group + ".");
    }
}
