package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParametersTest {
    @Test
    void wholeNumbersHaveDigitsAndAtMostAMinus() {
        assertThat(Parameters.integer("limit", "17", 1, 1000), is(17L));
        assertThat(Parameters.integer("shiftBy", "-3", -10, 10), is(-3L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "+3", " 3", "3.0", "0x3", "\u0663", "99999999999999999999", "1001"})
    void anythingElseIsRefused(String text) {
        assertThrows(ProblemException.class, () -> Parameters.integer("limit", text, 1, 1000));
    }
}
