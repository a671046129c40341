package io.jofka.tests.product.standby;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Compares a site with its source. Each method returns the first difference. */
record Comparison(SiteView source, SiteView copy) {
    Optional<String> ofLogs(String topic) {
        List<Long> starts = source.offsets(topic, "earliest");
        List<Long> ends = source.offsets(topic, "latest");
        List<Long> copiedStarts = copy.offsets(topic, "earliest");
        List<Long> copiedEnds = copy.offsets(topic, "latest");
        boolean isEqual = ends.equals(copiedEnds)
                && !ends.contains(-1L)
                && starts.size() == copiedStarts.size()
                && IntStream.range(0, starts.size()).allMatch(i -> copiedStarts.get(i) >= starts.get(i));
        return unless(
                isEqual,
                topic + " has the offsets " + starts + " to " + ends + ", its copy " + copiedStarts + " to "
                        + copiedEnds);
    }

    /** Where a group has no offset, the copy may have the one at which the group would start. */
    Optional<String> ofOffsets(String group, Set<String> topics) {
        Map<String, Map<Integer, Long>> wanted = source.committed(group);
        Map<String, Map<Integer, Long>> copied = copy.committed(group);
        for (String topic : topics) {
            Map<Integer, Long> there = wanted.getOrDefault(topic, Map.of());
            Map<Integer, Long> here = copied.getOrDefault(topic, Map.of());
            List<Long> starts = there.equals(here) ? List.of() : copy.offsets(topic, "earliest");
            for (int partition = 0; partition < starts.size(); partition++) {
                long start = starts.get(partition);
                boolean isEqual = Math.max(start, there.getOrDefault(partition, start))
                        == Math.max(start, here.getOrDefault(partition, start));
                if (there.containsKey(partition)
                        ? !(isEqual && here.containsKey(partition))
                        : !(isEqual || group.equals("late"))) {
                    return Optional.of("group " + group + " has the offsets " + there + " in " + topic + ", and " + here
                            + " in its copy");
                }
            }
        }
        return Optional.empty();
    }

    Optional<String> ofRights() {
        return of("the rights", SiteView::rights);
    }

    /** Whatever becomes of a subject, records with its ids must be readable. */
    Optional<String> ofIds(String subject) {
        return source.versions(subject).values().stream()
                .flatMap(id -> of("the schema " + id + " of " + subject, site -> site.schema(id)).stream())
                .findFirst();
    }

    /** The API of a registry cannot list the level of a subject without versions. */
    Optional<String> ofSubject(String subject) {
        return of(
                "the versions and the level of " + subject,
                site -> site.versions(subject).isEmpty() ? "none" : site.versions(subject) + " " + site.level(subject));
    }

    private Optional<String> of(String what, Function<SiteView, Object> view) {
        Object wanted = view.apply(source);
        Object copied = view.apply(copy);
        return unless(
                wanted.equals(copied), what + ": the source has '" + wanted + "', and the other site '" + copied + "'");
    }

    private static Optional<String> unless(boolean isEqual, String difference) {
        return isEqual ? Optional.empty() : Optional.of(difference);
    }
}
