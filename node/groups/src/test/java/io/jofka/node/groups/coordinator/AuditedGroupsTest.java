package io.jofka.node.groups.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.rest.member.MemoryGroups;
import io.jofka.node.live.QuietNode;
import io.jofka.node.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class AuditedGroupsTest {
    private static final ChangeAuthor ANN = new ChangeAuthor(Caller.of(Login.ANONYMOUS, "10.0.0.1"), "rest");
    private static final CommitOffsets RESET = new CommitOffsets(
            "billing",
            "",
            -1,
            Optional.empty(),
            List.of(new NewOffset(new TopicPartition(new UUID(1, 2), 0), 7, OptionalInt.empty(), "")),
            false);

    private final List<ClientChange> changes = new ArrayList<>();
    private final MemoryGroups groups = new MemoryGroups(new QuietNode(List.of(), 1));

    @Test
    void aResetOverRestIsReportedOnceInTenMinutes() {
        SimulatedClock clock = new SimulatedClock();
        AuditedGroups audited = new AuditedGroups(groups, true, clock, changes::add);
        ANN.call(() -> audited.ask(RESET, 1));
        // a consumer of the SDK goes on committing
        ANN.call(() -> audited.ask(RESET, 1));
        assertThat(
                changes, contains(new ClientChange(ANN, "resetGroupOffsets", "group billing", "partitions=1", "OK")));
    }

    @Test
    void commitsOfConsumersAreNot() {
        ANN.call(() -> new AuditedGroups(groups, false, new SimulatedClock(), changes::add).ask(RESET, 1));
        assertThat(changes, empty());
    }
}
