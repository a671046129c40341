package io.jofka.openapi;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The operations in docs/reference/rest-api.md are those of the document; {@code -Dgolden=update} rewrites it. */
class OperationListTest {
    private static final Path PAGE = Path.of("..", "docs/reference/rest-api.md");
    private static final String END = "<!-- /operations -->";
    private static final Set<String> TAGS_WITH_OWN_PAGE = Set.of("Schemas", "Proxy");

    @Test
    void thePageListsTheOperationsOfTheDocument() throws IOException {
        String page = Files.readString(PAGE);
        int start = page.indexOf('\n', page.indexOf("<!-- operations:")) + 1;
        String wanted = page.substring(0, start) + tables() + page.substring(page.indexOf(END));
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, wanted);
        }
        assertThat(Files.readString(PAGE), is(wanted));
    }

    /** One table for each tag. */
    private static String tables() {
        Map<String, StringBuilder> rowsByTag = new LinkedHashMap<>();
        for (Document.Operation operation : Document.load().operations()) {
            var node = operation.node();
            String tag = node.path("tags").path(0).asText();
            if (!TAGS_WITH_OWN_PAGE.contains(tag)) {
                rowsByTag
                        .computeIfAbsent(tag, _ -> new StringBuilder())
                        .append("| `%s %s` | %s%s | %s |\n"
                                .formatted(
                                        operation.method().toUpperCase(Locale.ROOT),
                                        operation.path(),
                                        node.path("summary").asText(),
                                        node.has("x-status")
                                                ? " (" + node.path("x-status").asText() + ")"
                                                : "",
                                        node.path("x-right").asText()));
            }
        }
        StringBuilder tables = new StringBuilder();
        rowsByTag.forEach((tag, rows) ->
                tables.append("\n### %s\n| request | purpose | right |\n|---|---|---|\n%s".formatted(tag, rows)));
        return tables + "\n";
    }
}
