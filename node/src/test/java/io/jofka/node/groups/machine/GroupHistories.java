package io.jofka.node.groups.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.groups.machine.GroupWorld.Planted;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.scenario.Scenarios;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Topics.Topic;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.DynamicTest;

/** All that the machine answers in the scenario files and in simulations, and how it describes the group on the way. */
public final class GroupHistories implements GroupWorld.Observer {
    private static final String GROUP = SimMember.GROUP;
    private static final List<GroupRequest<?>> QUESTIONS = List.of(
            new GroupRequest.DescribeGroup(GROUP),
            new GroupRequest.DescribeStreams(GROUP),
            new GroupRequest.ListGroups(Set.of(), Set.of()),
            new GroupRequest.DeleteOffsets(GROUP, List.of(Coordinator.partition("one", 0))),
            new GroupRequest.DeleteGroup(GROUP));

    /** Without repetitions; of refusals, only the fault is kept. */
    public final Set<Outcome<?>> outcomes = new LinkedHashSet<>();
    /** The topics that the outcomes may refer to. */
    public final Map<UUID, Topic> topics = new HashMap<>();

    public GroupHistories(long firstSeed, int seeds) throws Throwable {
        for (DynamicTest scenario : Scenarios.in(
                        Path.of("groups/src/test/resources/scenarios/group"), () -> new GroupStage(this))
                .toList()) {
            scenario.getExecutable().execute();
        }
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            GroupRun.run(seed, Planted.NOTHING, seed % 4 == 0, this);
        }
    }

    @Override
    public void stepped(GroupMachine<?> machine, Effects<?, GroupRecord> effects, GroupTopics current) {
        keep(effects);
        current.all().forEach(topic -> topics.put(topic.id(), topic));
        if (effects.records().stream().anyMatch(one -> !(one instanceof GroupRecord.Offset))) {
            GroupMachine<String> copy = new GroupMachine<>(GroupSettings.DEFAULTS);
            machine.records().forEach(copy::replay);
            QUESTIONS.forEach(question -> keep(copy.decide("admin", question, ClockReading.of(0), current)));
        }
    }

    private void keep(Effects<?, GroupRecord> effects) {
        effects.replies()
                .forEach(reply -> outcomes.add(
                        reply.outcome() instanceof Outcome.Rejected<?> rejected
                                ? new Outcome.Rejected<>(rejected.fault(), "refused")
                                : reply.outcome()));
    }
}
