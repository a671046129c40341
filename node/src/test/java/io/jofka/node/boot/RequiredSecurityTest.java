package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.settings.Settings;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequiredSecurityTest {
    private static Map<String, String> pairs(String prefix, String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(pair -> !pair.isEmpty())
                .collect(Collectors.toMap(pair -> prefix + pair.split("=", -1)[0], pair -> pair.split("=", -1)[1]));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                    | security.mode=enforce tls.dir=t                            | stores logins,acls,tls
        ''                                    | security.mode=authenticated                                | stores logins
        ''                                    | security.mode=enforce tls.dir=t peer.tls=true              | stores logins,acls,tls
        ''                                    | security.mode=observe tls.dir=t cluster.id=c peer.tls=true | starts
        required=logins,acls,tls              | security.mode=enforce tls.dir=t cluster.id=c peer.tls=true | stores logins,acls,tls,peer-tls
        required=logins,acls,tls              | security.mode=enforce tls.dir=t cluster.id=c               | starts
        required=logins,acls,tls              | ''                                                         | lacks jofka.security.mode=enforce, jofka.tls.dir
        required=logins                       | security.mode=observe                                      | lacks jofka.security.mode=enforce or authenticated
        required=logins,acls                  | security.mode=authenticated                                | lacks jofka.security.mode=enforce
        required=logins,acls mode=enforce     | security.mode=authenticated                                | starts
        required=logins,peer-tls              | security.mode=authenticated cluster.id=c peer.tls=optional | lacks jofka.peer.tls=true
        required=logins,peer-tls              | security.mode=authenticated                                | starts
        required=off                          | ''                                                         | starts
        required=off                          | security.mode=enforce                                      | starts
        """)
    void aNodeHasTheProtectionsOfItsClusterAndAddsItsOwn(String cluster, String node, String expected) {
        RequiredSecurity required = new RequiredSecurity(pairs("security.", cluster));
        Map<String, String> given = pairs("jofka.", node);
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());

        String outcome;
        try {
            required.check(settings);
            outcome = required.with(settings).map("stores "::concat).orElse("starts");
        } catch (StartFailure refusal) {
            outcome = String.valueOf(refusal.getMessage()).replaceAll(".* this node |\\. Start it.*", "");
        }

        assertThat(outcome, is(expected));
    }
}
