package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {
    private static Options parse(String line) {
        return Options.parse(List.of(line.split(" ", -1)));
    }

    @Test
    void costsApplyOnlyIfClassesDoWhatTheyDoInCi() {
        for (String line : List.of("--ci -Dtools.required=true", "tests --ci", "-Dtest=CrashIT -Dcosts=check")) {
            assertThat(line, parse(line).measuresCosts(), is(true));
        }
        for (String line : List.of("tests", "--all", "--ci -Drounds=20", "--ci --coverage", "--ci -Dtest=CrashIT")) {
            assertThat(line, parse(line).measuresCosts(), is(false));
        }
        for (String line : List.of("--all -Dcosts=update", "-Dtest=CrashIT#one -Dcosts=update", "--ci -Dcosts=yes")) {
            assertThrows(RunFailure.class, () -> parse(line), line);
        }
    }

    @Test
    void aSearchHasNoTimeLimitUnlessOneIsGiven() {
        assertThat(parse("--ci").timeout(null), is(Duration.ofMinutes(20)));
        assertThat(parse("--all").timeout(null), is(Duration.ofMinutes(60)));
        assertThat(parse("-Dseeds=300").timeout(null), greaterThan(Duration.ofDays(365)));
        assertThat(parse("-Dseeds=300").timeout("5"), is(Duration.ofMinutes(5)));
    }
}
