package io.jofka.tests.bench;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportPagesTest {
    private final ReportFigures figures = new ReportFigures(
            List.of(
                    "kafka\trate\tone node\t50149\trecords/s",
                    "kafka\trate\tone node\t999.6\trecords/s",
                    "kafka\trate\tone node\t60000\trecords/s",
                    "kafka\tcpu\tone node\t0.4567\tus",
                    "kafka\twarm_up\tone node\t12.2\ts",
                    "jofka-forced\trate\tone node\t25000\trecords/s",
                    "jofka-forced\trate\tthree nodes\t5000\trecords/s",
                    "jofka-forced\twarm_up_capped\tone node\t40.4\ts"),
            Map.of("cpu", "$1 model"));

    @Test
    void placeholdersBecomeRoundedMediansRangesAndFacts() {
        assertThat(
                figures.fill("{{kafka rate one node}}; {{range kafka rate one node}}; {{kafka cpu one node}}; {{cpu}}"),
                is("50,100; 1,000 to 60,000; 0.46; $1 model"));
    }

    @Test
    void aRatioIsToAnotherTargetOrToAnotherFigure() {
        assertThat(figures.fill("{{jofka-forced rate one node / kafka}}"), is("0.50"));
        assertThat(figures.fill("{{jofka-forced rate three nodes / jofka-forced rate one node}}"), is("0.20"));
    }

    @Test
    void aWarmUpThatReachedItsCapIsNamed() {
        assertThat(
                figures.fill("{{warm-up one node}}"),
                is("Warm-up: Kafka 12 s, Jofka 40 s (**not level** at the cap)."));
    }

    @Test
    void aMissingFigureIsAnError() {
        Exception failure = assertThrows(IllegalArgumentException.class, () -> figures.fill("{{kafka rate tail}}"));
        assertThat(failure.getMessage(), containsString("config=tail"));
    }

    @Test
    void thePagesShowTheSavedFigures() throws IOException {
        ReportFigures saved = ReportFigures.read(Folders.root().resolve(ReportPages.FIGURES));
        for (Map.Entry<Path, String> page :
                ReportPages.render(Folders.root(), saved).entrySet()) {
            assertThat(
                    page.getKey() + " is out of date: run tests/bench/report render",
                    Files.readString(page.getKey()),
                    is(page.getValue()));
        }
    }
}
