package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

final class ApiPageTest {
    @Test
    void theDocumentedApisAreTheServedOnes() throws IOException {
        Path page = Path.of("..", "docs/reference/kafka-api.md");
        String expected;
        try (WholeKafkaNode node = new WholeKafkaNode()) {
            expected = page(node.apis);
        }
        if (System.getProperty("golden", "").equals("update")) {
            Files.writeString(page, expected);
        }
        assertThat("run with -Dgolden=update", Files.readString(page), is(expected));
    }

    private static String permissions(ApiRights rights) {
        return new TreeMap<>(rights.byType())
                .entrySet().stream()
                        .map(right -> name(right.getValue().operation()) + " " + name(right.getKey())
                                + (right.getValue().onCluster() == null
                                        ? ""
                                        : " or " + name(right.getValue().onCluster()) + " cluster"))
                        .collect(Collectors.joining(", "));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String page(ApiTable apis) {
        StringBuilder text = new StringBuilder("""
            # Supported Kafka APIs

            A node announces these APIs, in the stable versions of Apache Kafka 4.4. A request for another one closes \
            its connection. With [ACLs](../operate/acls.md), clients need the permissions. This page is generated \
            from the code.

            | key | API | versions | permissions | notes |
            |---|---|---|---|---|
            """);
        for (ServedApi<?> api : apis.all()) {
            int oldest = api.key() == ApiKeys.PRODUCE ? 0 : api.oldestVersion();
            String versions = oldest == api.newestVersion() ? "" + oldest : oldest + "-" + api.newestVersion();
            text.append("| %d | %s | %s | %s | %s |%n"
                    .formatted(api.key().id, api.key().name, versions, permissions(api.rights()), api.notes()));
        }
        return text.append("""

            Like Apache Kafka, \
            a node announces Produce versions 0-2, so that old clients use compression, but rejects requests in \
            these versions.
            """).toString();
    }
}
