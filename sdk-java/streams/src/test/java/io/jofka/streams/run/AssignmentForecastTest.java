package io.jofka.streams.run;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AssignmentForecastTest {
    private static final AssignmentForecast THREE =
            new AssignmentForecast(Map.of("a", List.of(0, 1), "b", List.of(2, 3), "c", List.of(4)));

    @Test
    void aNewMemberGetsTheLastTasksOfThoseWithTheMost() {
        assertThat(new AssignmentForecast(Map.of("a", List.of(0, 1, 2, 3))).afterJoining("b"), is(Set.of(2, 3)));
        assertThat(THREE.afterJoining("d"), is(Set.of(3)));
        assertThat(
                "nobody has one to give", new AssignmentForecast(Map.of("a", List.of(0))).afterJoining("b"), empty());
    }

    @Test
    void eachTaskHasOneMemberThatInheritsIt() {
        Set<Integer> all = new TreeSet<>();
        int count = 0;
        for (String member : List.of("a", "b", "c")) {
            Set<Integer> inherited = THREE.afterFailures(member, 1);
            all.addAll(inherited);
            count += inherited.size();
        }
        assertThat(all, is(Set.of(0, 1, 2, 3, 4)));
        assertThat(count, is(5));
        assertThat("c has the fewest", THREE.afterFailures("c", 1), is(Set.of(0, 2)));
    }

    @Test
    void afterSeveralFailuresEverybodyInheritsEverything() {
        assertThat(THREE.afterFailures("a", 2), is(Set.of(2, 3, 4)));
        assertThat(THREE.afterFailures("c", 5), is(Set.of(0, 1, 2, 3)));
        assertThat(
                "nobody to inherit from",
                new AssignmentForecast(Map.of("a", List.of(0))).afterFailures("a", 3),
                empty());
    }

    @Test
    void aMemberWithoutTasksInheritsFirst() {
        AssignmentForecast idle = new AssignmentForecast(Map.of("a", List.of(0), "b", List.of(1), "c", List.of()));
        assertThat(idle.afterFailures("c", 1), is(Set.of(0, 1)));
        assertThat(idle.afterFailures("b", 1), empty());
    }
}
