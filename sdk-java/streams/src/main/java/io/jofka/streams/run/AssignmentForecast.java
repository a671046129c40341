package io.jofka.streams.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Who gets which task when members come and go. The coordinator gives each free partition to the member that has the
 * fewest, and then moves as few as it takes to even out their numbers. A wrong forecast costs time, nothing else.
 */
final class AssignmentForecast {
    private static final Comparator<Map.Entry<String, List<Integer>>> BY_TASK_COUNT =
            Comparator.<Map.Entry<String, List<Integer>>>comparingInt(
                            member -> member.getValue().size())
                    .thenComparing(Map.Entry::getKey);

    private final Map<String, List<Integer>> members;

    /** {@code members} has the tasks of each member. */
    AssignmentForecast(Map<String, List<Integer>> members) {
        this.members = Map.copyOf(members);
    }

    boolean has(String member) {
        return members.containsKey(member);
    }

    /** The tasks that a new member would get. */
    Set<Integer> afterJoining(String member) {
        Map<String, List<Integer>> all = copy();
        all.put(member, new ArrayList<>());
        rebalance(all, List.of());
        return Set.copyOf(all.getOrDefault(member, List.of()));
    }

    /**
     * The tasks that a member would get if their owner failed, and with {@code failures} above 1, also those that it would
     * get if the next owners failed, too.
     */
    Set<Integer> afterFailures(String member, int failures) {
        Set<Integer> inherited = new HashSet<>();
        members.forEach((owner, tasks) -> {
            for (int task : tasks) {
                if (!owner.equals(member) && inherits(member, task, owner, failures)) {
                    inherited.add(task);
                }
            }
        });
        return inherited;
    }

    private boolean inherits(String member, int task, String owner, int failures) {
        Map<String, List<Integer>> left = copy();
        String failing = owner;
        for (int i = 0; i < failures && left.size() > 1; i++) {
            rebalance(left, Objects.requireNonNull(left.remove(failing)));
            failing = owner(left, task);
            if (failing.equals(member)) {
                return true;
            }
        }
        return false;
    }

    private static String owner(Map<String, List<Integer>> members, int task) {
        return members.entrySet().stream()
                .filter(member -> member.getValue().contains(task))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    private Map<String, List<Integer>> copy() {
        Map<String, List<Integer>> copy = new TreeMap<>();
        members.forEach((member, tasks) -> copy.put(member, new ArrayList<>(tasks)));
        return copy;
    }

    private static void rebalance(Map<String, List<Integer>> members, List<Integer> free) {
        for (int task : free.stream().sorted().toList()) {
            leastLoaded(members).add(task);
        }
        boolean isMoving = true;
        while (isMoving) {
            isMoving = false;
            List<List<Integer>> mostFirst = members.entrySet().stream()
                    .sorted(BY_TASK_COUNT.reversed())
                    .map(Map.Entry::getValue)
                    .toList();
            for (List<Integer> from : mostFirst) {
                List<Integer> to = leastLoaded(members);
                if (to.size() + 2 <= from.size()) {
                    to.add(from.removeLast());
                    isMoving = true;
                }
            }
        }
    }

    private static List<Integer> leastLoaded(Map<String, List<Integer>> members) {
        return members.entrySet().stream().min(BY_TASK_COUNT).orElseThrow().getValue();
    }
}
