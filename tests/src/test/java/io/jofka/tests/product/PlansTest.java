package io.jofka.tests.product;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.product.actions.Action;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Shrinker;
import io.jofka.tests.product.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlansTest {
    @Test
    void aPlanIsReadAsItWasPrinted() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(Actions.parse(RandomPlans.of(seed).toString()), is(RandomPlans.of(seed)));
        }
    }

    @Test
    void randomPlansUseEveryAction() {
        Set<String> verbs = LongStream.rangeClosed(1, 100)
                .mapToObj(RandomPlans::of)
                .flatMap(plan -> plan.steps().stream())
                .map(Step::verb)
                .collect(Collectors.toSet());
        assertThat(verbs, is(Actions.all().stream().map(Action::verb).collect(Collectors.toSet())));
    }

    /** In a random plan, an action may find nothing to do. */
    @Test
    void savedPlansUseEveryAction() {
        Set<String> verbs = PlanFiles.read(PlanFiles.SAVED).values().stream()
                .flatMap(plan -> plan.steps().stream())
                .map(Step::verb)
                .collect(Collectors.toSet());
        assertThat(
                "the actions without a saved plan in which they have an effect",
                Actions.all().stream()
                        .map(Action::verb)
                        .filter(verb -> !verbs.contains(verb))
                        .toList(),
                is(List.of()));
    }

    @Test
    void aPlanMayHaveCommentsAndTheMarksOfAWindowsEditor() {
        assertThat(
                Actions.parse("\uFEFFcluster nodes=1\r\n\r\n# a comment\r\n\tproduce topic=a # another\r\n"),
                is(Actions.parse("cluster nodes=1\nproduce topic=a")));
    }

    @ParameterizedTest
    @CsvSource({
        "cluster nodes=1;produse topic=a, no action 'produse'",
        "cluster nodes=1;produce topik=a, produce takes only",
        "cluster nodes=1;produce a, name=value",
        "cluster nodes=1;;end-transaction by=comit, line 3: by must be one of",
        "cluster nodes=2, line 1: nodes must be one of",
        "cluster nodes=1;pass time=30s, or a number with the unit",
        "cluster nodes=1;produce topic=orders, or a small letter",
        "produce topic=a, begins with"
    })
    void aMistakeInAPlanIsNamed(String lines, String message) {
        var thrown = assertThrows(IllegalArgumentException.class, () -> Actions.parse(lines.replace(';', '\n')));
        assertThat(thrown.getMessage(), containsString(message));
    }

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        Plan needed = Actions.parse("cluster nodes=1\nproduce topic=x via=kafka\nread topic=x");
        List<Step> steps = new ArrayList<>(RandomPlans.of(1).steps());
        steps.add(20, needed.steps().getFirst().with("keys", "k2"));
        steps.add(50, needed.steps().getLast());
        Plan shrunk = Shrinker.shrink(
                new Plan(needed.cluster().with("nodes", "3"), steps),
                plan -> Optional.of(plan)
                        .filter(_ -> plan.toString().matches("(?s).*topic=x[^\n]* via=kafka.*read topic=x.*")),
                () -> true);
        assertThat(shrunk, is(needed));
    }
}
