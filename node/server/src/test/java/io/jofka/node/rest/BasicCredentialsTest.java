package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AuthenticationFailure;
import java.nio.charset.Charset;
import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BasicCredentialsTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void passwordsAreReadAsCurlAndAsGeneratedClientsSendThem(String charset) throws AuthenticationFailure {
        String pair = Base64.getEncoder().encodeToString("jürgen:päss:wort".getBytes(Charset.forName(charset)));
        assertThat(BasicCredentials.parse("Basic " + pair), is(new BasicCredentials("jürgen", "päss:wort")));
    }
}
