package io.jofka.sdk.consume;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Identity and settings of a group member.
 *
 * @param member member id; a member that rejoins with the same id continues as the same member
 * @param isStatic whether the member keeps its partitions while it is away for less than its session timeout
 * @param pattern RE2 pattern of topic names; empty for none
 * @param maxPoll the member leaves the group if it does not poll within this time
 */
public record MemberSettings(
        String group,
        String member,
        boolean isStatic,
        List<String> topics,
        String pattern,
        Duration session,
        Duration maxPoll,
        ReadSettings.Reset reset,
        Optional<String> assignor) {
    /** Returns the body of the join request. */
    Map<String, Object> spec() {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("topics", topics);
        if (!pattern.isEmpty()) {
            spec.put("topicsMatch", pattern);
        }
        if (isStatic) {
            spec.put("instanceId", member);
        }
        spec.put("sessionTimeoutMs", session.toMillis());
        spec.put("autoOffsetReset", reset.wireName());
        assignor.ifPresent(name -> spec.put("assignor", name));
        return spec;
    }
}
