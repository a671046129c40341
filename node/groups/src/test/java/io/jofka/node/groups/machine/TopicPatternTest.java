package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.PatternExpansion;
import io.jofka.node.shard.Topics.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicPatternTest {
    /** Parts of expressions, valid or not when they are put together. */
    private static final List<String> PARTS = List.of(
            "a",
            "b",
            "-",
            "(",
            "(",
            "(?:",
            "(?i)",
            "(?P<n>",
            ")",
            ")",
            ")",
            "|",
            "*",
            "+",
            "?",
            ".",
            "^",
            "$",
            "{3}",
            "{7}",
            "{2,9}",
            "{4,}",
            "{0}",
            "{,3}",
            "{a}",
            "{",
            "}",
            "[",
            "[^",
            "]",
            "[]",
            "[:alpha:]",
            "[:(a){9}:]",
            "[a-z]",
            "\\",
            "\\.",
            "\\Q",
            "\\E",
            "\\]",
            "\\[",
            "\\pL",
            "\\p{Greek}",
            "\\x{41}",
            "\\d",
            "\\b",
            ",",
            ":");

    private static String random(Random random) {
        StringBuilder expression = new StringBuilder();
        for (int i = 1 + random.nextInt(14); i > 0; i--) {
            expression.append(PARTS.get(random.nextInt(PARTS.size())));
        }
        return expression.toString();
    }

    @Test
    void theEstimateIsNeverFarBelowWhatTheCompilerMakes() {
        Seeds.of(200).forEach(TopicPatternTest::checkEstimates);
    }

    @Test
    void manyRandomExpressionsAreValid() {
        assertThat(checkEstimates(1), greaterThan(50));
    }

    /** Returns how many of a thousand expressions were valid. */
    private static int checkEstimates(long seed) {
        Random random = new Random(seed);
        int valid = 0;
        for (int i = 0; i < 1_000; i++) {
            String expression = random(random);
            if (PatternExpansion.exceeds(expression, 2_000)) {
                continue;
            }
            try {
                int size = Pattern.compile(expression).programSize();
                valid++;
                assertThat(expression + " has " + size, PatternExpansion.exceeds(expression, size / 5 - 2), is(true));
            } catch (PatternSyntaxException e) {
                // what is not valid has no size
            }
        }
        return valid;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((((a{1000}){1000}){1000}){1000}){1000}",
                "(?:(?:){1000}){1000}",
                "x(?:(?:){2000000000}){2000000000}",
                "[]a](b{1000}){1000}",
                "\\Q(\\E(b{1000}){1000}",
                "(?:a?){1000}(?:b?){1000}"
            })
    void anExpressionThatIsLargeWhenWrittenOutIsRefused(String expression) {
        assertThrows(PatternSyntaxException.class, () -> TopicPattern.of(expression));
    }

    /** Whoever tries one way after the other is busy with these for years. */
    @ParameterizedTest
    @ValueSource(strings = {"(?:a*){20}b", "(?:(?:a*)*)*b", "a*a*a*a*a*a*a*a*b"})
    void anExpressionWithVeryManyWaysToFailFailsSoon(String expression) {
        Topic topic = new Topic(new UUID(1, 1), "a".repeat(248) + "-", 1, false);
        List<Topic> matching = assertTimeoutPreemptively(
                Duration.ofSeconds(20), () -> TopicPattern.of(expression).matching(List.of(topic)));
        assertThat(matching, is(List.of()));
    }

    @Test
    void deepGroupsAreRefusedAndNoneOverflowsTheStack() {
        assertThrows(PatternSyntaxException.class, () -> TopicPattern.of("(".repeat(400) + "a" + ")*".repeat(400)));
        Topic topic = new Topic(new UUID(1, 1), "a".repeat(249), 1, false);
        assertThat(
                TopicPattern.of("(".repeat(190) + "a" + ")*".repeat(190)).matching(List.of(topic)), is(List.of(topic)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop\\.orders-[a-z0-9]{1,249}",
                "(?i)SHOP.*",
                "^shop\\.(orders|carts)-.+$",
                "\\Qshop.\\Eorders-eu",
                "[[:alpha:]]+[.][^_]*"
            })
    void whatIsUsualMatches(String expression) {
        Topic topic = new Topic(new UUID(1, 1), "shop.orders-eu", 1, false);
        assertThat(TopicPattern.of(expression).matching(List.of(topic)), is(List.of(topic)));
    }
}
