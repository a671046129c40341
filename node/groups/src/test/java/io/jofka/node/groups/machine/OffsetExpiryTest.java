package io.jofka.node.groups.machine;

import static io.jofka.node.groups.machine.Coordinator.offset;
import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.groups.machine.ExpiryAction.Cause;
import io.jofka.node.groups.machine.ExpiryAction.Expired;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.groups.message.SubscriptionStart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OffsetExpiryTest {
    private static final long HOUR_MS = 3_600_000;

    private final Coordinator coordinator =
            new Coordinator(FakeTopics.NONE.with("orders", 2).with("other", 1).with("third", 1));
    private final Consumer member = new Consumer(coordinator, "g", "m", Optional.empty(), "orders");

    private void commit(String id, int epoch, NewOffset... offsets) {
        coordinator.ask(new CommitOffsets("g", id, epoch, Optional.empty(), List.of(offsets), false));
    }

    private List<NewOffset> committed() {
        return coordinator.ask(new FetchOffsets("g", Optional.empty(), -1, Optional.empty())).offsets().stream()
                .map(GroupResponse.CommittedOffset::offset)
                .toList();
    }

    private void live(long ms) {
        for (long end = coordinator.nowMs + ms; coordinator.nowMs < end; ) {
            coordinator.pass(9_000);
            member.beat();
        }
    }

    private void runOutOfMemory() {
        coordinator.expiry = new ExpireOffsets(Map.of(), Long.MAX_VALUE);
    }

    private void deleteRecordsBefore(long start) {
        coordinator.expiry =
                new ExpireOffsets(Map.of(partition("orders", 0), start, partition("orders", 1), start), Long.MIN_VALUE);
    }

    @Test
    void idleOffsetsStayWhileTheirRecordsDo() {
        member.join();
        commit("m", member.epoch, offset("orders", 0, 1), offset("other", 0, 1));
        live(25 * HOUR_MS);
        member.leave(ConsumerHeartbeat.LEAVE);
        coordinator.pass(100 * HOUR_MS);
        assertThat(committed(), containsInAnyOrder(offset("orders", 0, 1), offset("other", 0, 1)));
    }

    @Test
    void onlyAnOffsetBelowTheLogStartExpiresWithItsRecords() {
        commit("", -1, offset("orders", 0, 4), offset("orders", 1, 5));
        deleteRecordsBefore(5);
        coordinator.pass(23 * HOUR_MS);
        assertThat(committed(), hasSize(2));
        coordinator.pass(2 * HOUR_MS);
        assertThat(committed(), contains(offset("orders", 1, 5)));
        assertThat(coordinator.expired, contains(new Expired("g", 1, Cause.RECORDS_DELETED)));
    }

    @Test
    void aGroupThatStartsAtTheLatestRecordKeepsWhatSavesItFromSkipping() {
        NewOffset start = new SubscriptionStart("orders", 7, 2, Map.of(), "").stored();
        commit("", -1, offset("orders", 0, 4), start);
        deleteRecordsBefore(5);
        coordinator.pass(100 * HOUR_MS);
        assertThat(committed(), contains(offset("orders", 0, 4)));
        coordinator.change(coordinator.topics.without("orders"));
        coordinator.pass(HOUR_MS);
        assertThat(coordinator.ask(new ListGroups(Set.of(), Set.of())).groups(), is(empty()));
    }

    @Test
    void withoutMemoryAGroupExpiresADayAfterItsLastCommitWhichIsReported() {
        runOutOfMemory();
        commit("", -1, offset("orders", 0, 1));
        coordinator.pass(12 * HOUR_MS);
        commit("", -1, offset("orders", 1, 1));
        coordinator.pass(13 * HOUR_MS);
        assertThat(committed(), hasSize(2));
        coordinator.move();
        coordinator.pass(12 * HOUR_MS);
        assertThat(coordinator.ask(new ListGroups(Set.of(), Set.of())).groups(), is(empty()));
        assertThat(coordinator.expired, contains(new Expired("g", 2, Cause.MEMORY)));
    }

    @Test
    void aClientCanSetTheRetentionOfItsOffsets() {
        runOutOfMemory();
        commit("", -1, offset("orders", 0, 1));
        keep(2 * HOUR_MS, offset("orders", 1, 1));
        keep(72 * HOUR_MS, offset("other", 0, 1));
        keep(Long.MAX_VALUE, offset("third", 0, 1));
        coordinator.pass(HOUR_MS);
        assertThat(committed(), hasSize(4));
        coordinator.move();
        coordinator.pass(2 * HOUR_MS);
        assertThat(committed(), not(hasItem(offset("orders", 1, 1))));
        coordinator.pass(24 * HOUR_MS);
        assertThat(committed(), containsInAnyOrder(offset("other", 0, 1), offset("third", 0, 1)));
        coordinator.pass(48 * HOUR_MS);
        assertThat(committed(), contains(offset("third", 0, 1)));
    }

    private void keep(long retentionMs, NewOffset offset) {
        coordinator.ask(
                new CommitOffsets("g", "", -1, Optional.empty(), List.of(offset), false, OptionalLong.of(retentionMs)));
    }

    @Test
    void whatMembersAreSubscribedToNeverExpiresAndTheRestDoes() {
        runOutOfMemory();
        member.join();
        commit("m", member.epoch, offset("orders", 0, 1), offset("other", 0, 1));
        live(25 * HOUR_MS);
        assertThat(committed(), contains(offset("orders", 0, 1)));
    }

    @Test
    void theTimeBeginsWhenTheGroupBecomesEmpty() {
        runOutOfMemory();
        member.join();
        commit("m", member.epoch, offset("orders", 0, 1));
        live(25 * HOUR_MS);
        member.leave(ConsumerHeartbeat.LEAVE);
        coordinator.pass(23 * HOUR_MS);
        assertThat(committed(), contains(offset("orders", 0, 1)));
        coordinator.pass(2 * HOUR_MS);
        assertThat(committed(), is(empty()));
    }

    @Test
    void offsetsOfADeletedTopicGoSoon() {
        commit("", -1, offset("orders", 0, 1), offset("orders", 1, 1), offset("other", 0, 1));
        assertThat(
                committed(), containsInAnyOrder(offset("orders", 0, 1), offset("orders", 1, 1), offset("other", 0, 1)));
        coordinator.change(coordinator.topics.without("orders"));
        coordinator.pass(HOUR_MS);
        assertThat(committed(), contains(offset("other", 0, 1)));
    }

    @Test
    void theStartOfASubscriptionIsHiddenAndLastsAsLongAsIt() {
        member.join();
        NewOffset subscribed = new SubscriptionStart("orders", 7, 2, Map.of(), "").stored();
        NewOffset abandoned = new SubscriptionStart("gone", 7, 0, Map.of(), "").stored();
        FetchOffsets both = new FetchOffsets(
                "g", Optional.empty(), -1, Optional.of(List.of(subscribed.partition(), abandoned.partition())));
        commit("m", member.epoch, subscribed, abandoned);
        coordinator.move();

        live(HOUR_MS);
        assertThat(committed(), is(empty()));
        assertThat(coordinator.ask(both).offsets(), hasSize(2));
        live(24 * HOUR_MS);
        assertThat(
                coordinator.ask(both).offsets().stream()
                        .map(GroupResponse.CommittedOffset::offset)
                        .toList(),
                contains(subscribed));
    }

    @Test
    void aTopicWithoutACommitIsRememberedUntilTheOffsetsExpire() {
        Consumer reader = new Consumer(coordinator, "g", "r", Optional.empty(), "orders", "other");
        reader.join();
        commit("r", reader.epoch, offset("orders", 0, 1));
        reader.leave(ConsumerHeartbeat.LEAVE);
        coordinator.move();
        assertThat(LastTopics.of(coordinator.ask(LastTopics.request("g"))), contains("other"));
        assertThat(committed(), contains(offset("orders", 0, 1)));
        runOutOfMemory();
        coordinator.pass(25 * HOUR_MS);
        assertThat(coordinator.ask(new ListGroups(Set.of(), Set.of())).groups(), is(empty()));
    }
}
