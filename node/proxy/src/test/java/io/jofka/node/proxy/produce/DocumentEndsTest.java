package io.jofka.node.proxy.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DocumentEndsTest {
    private static List<String> split(String text, int chunkBytes) {
        byte[] bytes = text.getBytes(UTF_8);
        DocumentEnds ends = new DocumentEnds();
        List<String> documents = new ArrayList<>();
        int start = 0;
        int at = 0;
        while (at < bytes.length) {
            int to = Math.min(bytes.length, at + chunkBytes);
            int last = ends.find(bytes, at, to);
            at = last < 0 ? to : last + 1;
            if (last >= 0) {
                documents.add(new String(bytes, start, at - start, UTF_8));
                start = at;
            }
        }
        return documents;
    }

    @Test
    void documentsEndAtTheSamePlacesInChunksOfAnySize() {
        List<String> documents = List.of("{}", "{\"a\":\"}\\\"{\"}", "\r\n\n {\n\"b\\\\\":[{},[]]\n}", "[1]", "\"ö\"");
        for (int chunkBytes = 1; chunkBytes < 70; chunkBytes++) {
            assertThat(split(String.join("", documents) + "\n", chunkBytes), is(documents));
        }
    }

    @Test
    void aMalformedDocumentEndsAtItsError() {
        for (String malformed : List.of("{\"a\":\"b}\n", "{\"a\":s", "}")) {
            assertThat(split(malformed + "{}", 1), is(List.of(malformed, "{}")));
            assertThat(split("{}" + malformed + "{}", 100), is(List.of("{}", malformed + "{}")));
        }
    }

    @Test
    void aDocumentThatWasCutOffEndsWithinTheNextTwo() {
        String document = "{\"key\":{\"data\":[1,\"a b\",true]},\"n\":10}";
        for (int cut = 1; cut < document.length(); cut++) {
            String text = document.substring(0, cut) + document + document;
            assertThat(text, split(text, 7).isEmpty(), is(false));
        }
    }
}
