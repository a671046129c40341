package io.jofka.node.boot.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeVariablesTest {
    /** Each row: stored option, variables of the first start, those of the second, its new setting, the missing name. */
    @ParameterizedTest
    @CsvSource({
        "'', JOFKA_CONFIG=a.yaml, '', '', JOFKA_CONFIG",
        "'', JOFKA_IDEMPOTENCY_RETENTION=7d, '', '', JOFKA_IDEMPOTENCY_RETENTION",
        "'', JOFKA_GROUPS_OFFSET_RETENTION_FILE=a, '', '', JOFKA_GROUPS_OFFSET_RETENTION_FILE",
        "'', DELETE_TOPIC_ENABLE=false, '', '', DELETE_TOPIC_ENABLE",
        "'', JOFKA_REST_TRUSTED_PROXIES=10.0.0.1, '', '', JOFKA_REST_TRUSTED_PROXIES",
        "'', LOG_CLEANER_MIN_COMPACTION_LAG_MS=30d, '', '', LOG_CLEANER_MIN_COMPACTION_LAG_MS",
        "'', JAVA_TOOL_OPTIONS=-Dlog.retention.ms=-1, '', '', LOG_RETENTION_MS",
        "'', JOFKA_OPTS=-Djofka.security.mode=enforce, JOFKA_OPTS=-Dlog.retention.ms=1, '', JOFKA_SECURITY_MODE",
        "'', JOFKA_SECURITY_MODE=enforce, JOFKA_OPTS=-Djofka.security.mode=enforce, '', ''",
        "'', JOFKA_SECURITY_MODE=enforce, '', jofka.security.mode=enforce, ''",
        "-Dlog.retention.ms=${KEEP:7d}, KEEP=1d, '', '', KEEP",
        "-Dlog.retention.ms=${KEEP:7d}, KEEP=1d, KEEP=2d, '', ''",
        "-Dlog.retention.ms=${KEEP:7d}, KEEP=1d, '', log.retention.ms=1d, ''",
        "-Dlog.retention.ms=${KEEP:7d}, JOFKA_OPTS=-DKEEP=1d, '', '', KEEP",
        "'', KEEP=1d LOG_RETENTION_MS=${KEEP:1h}, LOG_RETENTION_MS=${KEEP:1h}, '', KEEP",
        "'', JOFKA_OPTS=@kept.args, '', '', JOFKA_SECURITY_MODE",
        "-Djofka.config=kept.yaml, KEEP=1d, '', '', KEEP",
        "-Djofka.config=kept.yaml, COMMENTED=1d, '', '', ''"
    })
    void aNodeNeedsTheVariablesThatProtectItAgain(
            String stored, String first, String second, String added, String missing, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("kept.yaml"), "log.retention.ms: ${KEEP:7d} # ${COMMENTED}\n");
        Files.writeString(directory.resolve("kept.args"), "-Xss1m -Djofka.security.mode=enforce\n");
        Files.writeString(directory.resolve("settings"), stored.replace("kept.", directory + "/kept."));
        LocalNode node = new LocalNode(1, directory, new Script(directory, "jofka"));
        new NodeVariables(node, pairs(first.replace("kept.", directory + "/kept."))).remember();
        Executable restart = () -> new NodeVariables(node, pairs(second)).requireSame(pairs(added));
        if (missing.isEmpty()) {
            assertDoesNotThrow(restart);
        } else {
            assertThat(
                    assertThrows(LauncherFailure.class, restart).getMessage(),
                    containsString("variable " + missing + ","));
        }
    }

    private static Map<String, String> pairs(String text) {
        return Stream.of(text.split(" ", -1))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
