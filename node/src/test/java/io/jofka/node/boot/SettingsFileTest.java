package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SettingsFileTest {
    private static final String TEXT = "jofka:\n  rack: Süd\n";

    @TempDir
    private Path directory;

    private Path file(String text, Charset charset) throws IOException {
        return Files.write(directory.resolve("jofka.yaml"), text.getBytes(charset));
    }

    private String rejection(String text, Charset charset) throws IOException {
        Path file = file(text, charset);
        return String.valueOf(assertThrows(Settings.BadSettings.class, () -> SettingsFile.read(file))
                .getMessage());
    }

    @Test
    void aByteOrderMarkAndWindowsLineEndsAreNoPartOfTheSettings() throws IOException {
        Path file = file("\ufeff" + TEXT.replace("\n", "\r\n"), StandardCharsets.UTF_8);

        assertThat(SettingsFile.read(file).values(), hasEntry("jofka.rack", "Süd"));
    }

    @Test
    void anotherEncodingIsNamed() throws IOException {
        assertThat(SettingsFile.read(file(TEXT, StandardCharsets.UTF_16)).values(), hasEntry("jofka.rack", "Süd"));
        assertThat(rejection(TEXT, StandardCharsets.UTF_16LE), containsString("UTF-16 without a byte order mark"));
        assertThat(rejection(TEXT, StandardCharsets.ISO_8859_1), containsString("line 2 is not UTF-8"));
    }

    @Test
    void theLineThatIsNoYamlIsNamed() throws IOException {
        assertThat(
                rejection("server:\n\tport: 1\n", StandardCharsets.UTF_8),
                containsString("line 2: it is indented with a tab"));
        assertThat(rejection("```yaml\nserver: 1\n```\n", StandardCharsets.UTF_8), containsString("line 1: "));
        assertThat(rejection("just text\n", StandardCharsets.UTF_8), containsString("key: value"));
        assertThat(rejection("just text\n", StandardCharsets.UTF_8), not(containsString("Exception")));
    }

    @Test
    void aColonWithoutASpaceBehindItIsNoticed() throws IOException {
        assertThat(
                rejection("server:\n  port:\u00a018085\n", StandardCharsets.UTF_8),
                containsString("line 2 has the character U+00A0, which only looks like a space"));
        assertThat(
                rejection("jofka:\n  kafka:\n    port:9092\n", StandardCharsets.UTF_8),
                containsString("jofka.kafka has the value 'port:9092' instead of settings; write a space after"));
    }

    @Test
    void aGroupMayBeEmpty() throws IOException {
        String text = "server:\njofka:\n  log:\n    # retention-interval: 10m\n  rack: a\n";

        assertThat(SettingsFile.read(file(text, StandardCharsets.UTF_8)).values(), is(Map.of("jofka.rack", "a")));
    }

    @Test
    void whatYamlTakesForSomethingElseIsWhatStandsThere() throws IOException {
        String text = """
            jofka:
              rack: no
              cluster.id: 2027-03-01
              data-dir: 0755
              lab.enabled: yes
            server:
              node-id: 012
              port: 9_000
            num.partitions: "08"
            """;
        Map<String, String> read =
                SettingsFile.read(file(text, StandardCharsets.UTF_8)).values();

        assertThat(read, hasEntry("jofka.rack", "no"));
        assertThat(read, hasEntry("jofka.cluster.id", "2027-03-01"));
        assertThat(read, hasEntry("jofka.data-dir", "0755"));
        assertThat(read, hasEntry("jofka.lab.enabled", "true"));
        assertThat(read, hasEntry("server.node-id", "012"));
        assertThat(read, hasEntry("server.port", "9000"));
        assertThat(read, hasEntry("num.partitions", "08"));
    }

    @Test
    void spacesThatAreNoneAreLeftOutAtTheEndOfAValueAndNamedElsewhere() throws IOException {
        Path file = file("jofka.rack: west\u00a0\nserver.port: \u202f81 \n", StandardCharsets.UTF_8);
        assertThat(SettingsFile.read(file).values(), hasEntry("jofka.rack", "west"));
        assertThat(SettingsFile.read(file).values(), hasEntry("server.port", "81"));

        String named = "has the character U+00A0";
        assertThat(
                rejection("server:\n  port:\u00a081\n  node-id: 2\n", StandardCharsets.UTF_8),
                containsString("line 2 " + named));
        assertThat(rejection("server.port:\u00a081\n", StandardCharsets.UTF_8), containsString("line 1 " + named));
        assertThat(SettingKeyCheck.fault("\u00a0 port").orElse(""), containsString("<U+00A0>"));
    }

    @Test
    void aTimeInHoursIsToldItsKeyInMilliseconds() {
        assertThat(
                SettingKeyCheck.fault("log.cleaner.min.compaction.lag.hours").orElse(""),
                containsString("set log.cleaner.min.compaction.lag.ms"));
    }

    @Test
    void sectionsOfOneNameAreMergedAndListsAreJoined() throws IOException {
        SettingsFile read = SettingsFile.read(file("""
   jofka:
     rack: a
     security:
       mode: enforce
       super-users: ["User:CN=a,O=b", "User:c"]
   jofka:
     rack: b
     rest.allowed-hosts: [x, y]
   """, StandardCharsets.UTF_8));
        assertThat(
                read.values(),
                is(Map.of(
                        "jofka.rack",
                        "b",
                        "jofka.security.mode",
                        "enforce",
                        AccessSettings.SUPER_USERS,
                        "User:CN=a,O=b;User:c",
                        "jofka.rest.allowed-hosts",
                        "x,y")));
        assertThat(read.warnings(), contains(containsString("sets jofka.rack twice, in lines 2 and 7")));
        assertThat(
                rejection("jofka.security.mode: enforce\njofka:\n  security:\n    mode: off\n", StandardCharsets.UTF_8),
                containsString("in lines 1 and 4"));
    }
}
