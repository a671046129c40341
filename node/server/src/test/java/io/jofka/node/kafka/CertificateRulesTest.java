package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.access.AuthenticationFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CertificateRulesTest {
    private static final String COMMON_NAME = "RULE:^CN=(.*?),.*$/$1/L,RULE:^CN=([^,]*)$/$1/,DEFAULT";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CN=Ann,OU=billing,O=Example,C=CH | ann",
                "CN=ann | ann",
                "CN=sr | sr",
                "CN=Ann | Ann",
                "CN=Ann Lee,O=Example | ann lee",
                "CN=Zoë,O=Example | zoë",
                "CN=ann@example.com,O=Example | ann@example.com",
                "CN=*.example.com,O=Example | *.example.com",
                "O=Example | O=Example",
                "OU=billing,CN=ann | OU=billing,CN=ann"
            })
    void theFirstRuleThatFitsNamesTheUser(String subject, String user) throws AuthenticationFailure {
        assertThat(new CertificateRules(COMMON_NAME).of(subject), is(user));
        assertThat(new CertificateRules("DEFAULT").of(subject), is(subject));
    }

    @Test
    void whomNoRuleNamesCannotLogIn() {
        CertificateRules names = new CertificateRules("RULE:^CN=([a-z]+)$/$1/");
        assertThrows(AuthenticationFailure.class, () -> names.of("CN=ann,O=Example"));
        assertThrows(IllegalArgumentException.class, () -> new CertificateRules("RULE:^CN=("));
    }
}
