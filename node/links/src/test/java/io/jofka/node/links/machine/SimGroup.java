package io.jofka.node.links.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.google.common.collect.Maps;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.links.proto.MovedGroupRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A group with a busy and a quiet partition. It commits and expires at the source, and may start here at any time, while rounds plan its offsets. */
final class SimGroup {
    private static final UUID TOPIC = new UUID(1, 1);

    private final Random random;
    private final Map<TopicPartition, Long> atSource = new HashMap<>();
    private final Map<TopicPartition, GroupResponse.CommittedOffset> here = new HashMap<>();
    private Optional<MovedGroupRow> row = Optional.empty();
    private boolean hasMembers;
    private long nowMs;
    private long emptySinceMs;

    /** What its user expects since it has run here; empty while it follows the source. */
    private Optional<Map<TopicPartition, Long>> kept = Optional.empty();

    SimGroup(long seed) {
        random = new Random(seed);
    }

    void step() {
        nowMs += random.nextInt(10) == 0 ? TimeUnit.HOURS.toMillis(20) : 1;
        TopicPartition partition = new TopicPartition(TOPIC, random.nextInt(8) == 0 ? 1 : 0);
        int event = random.nextInt(100);
        if (event < 25) {
            atSource.put(partition, (long) random.nextInt(9));
        } else if (event < 30) {
            atSource.clear();
        } else if (event < 33 && !here.isEmpty()) {
            hasMembers = true;
            kept = Optional.of(positions());
        } else if (event < 50) {
            emptySinceMs = hasMembers ? nowMs : emptySinceMs;
            hasMembers = false;
        } else if (event < 52) {
            commit(new GroupRequest.NewOffset(partition, random.nextInt(9), OptionalInt.empty(), ""));
            kept = Optional.of(positions());
        } else if (event < 58 && !hasMembers) {
            here.clear();
            kept = Optional.empty();
            round();
        } else {
            round();
        }
    }

    private void round() {
        Set<TopicPartition> own = Set.copyOf(
                Maps.filterValues(here, one -> !one.offset().isCopied()).keySet());
        OffsetPlan.Local local = new OffsetPlan.Local("g", Map.copyOf(here), own, hasMembers);
        row = GroupRules.owner(
                row, local, () -> here.values().stream().allMatch(one -> one.committedAtMs() < emptySinceMs), false);
        List<OffsetPlan.Wanted> wanted = atSource.entrySet().stream()
                .map(one -> new OffsetPlan.Wanted(
                        new GroupRequest.NewOffset(one.getKey(), one.getValue(), GroupRequest.NewOffset.COPIED, ""),
                        one.getValue(),
                        true,
                        "t"))
                .toList();
        OffsetPlan plan = OffsetPlan.of(
                row.isPresent() ? OffsetPlan.Policy.WATCH : OffsetPlan.Policy.FOLLOW, wanted, local, nowMs);
        plan.commits().forEach(this::commit);
        plan.obsolete().forEach(here::remove);

        assertThat(positions(), is(kept.orElse(atSource)));
        boolean isSourceAhead = atSource.entrySet().stream()
                .anyMatch(one -> one.getValue() > positions().getOrDefault(one.getKey(), 0L));
        assertThat(
                "a difference that costs records is named, and nothing else",
                !plan.findings().isEmpty(),
                is(isSourceAhead));
    }

    private void commit(GroupRequest.NewOffset offset) {
        here.put(offset.partition(), new GroupResponse.CommittedOffset(offset, nowMs));
    }

    private Map<TopicPartition, Long> positions() {
        return Map.copyOf(Maps.transformValues(here, one -> one.offset().offset()));
    }
}
