package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class LazyLibrariesIT {
    @Test
    void aNodeLoadsOnlyTheSchemaLibrariesThatItUses(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("classes");
        try (NodeProcess node = NodeProcess.start(NodeOptions.fresh("lazy").withJvm("-Xlog:class+load:file=" + log))) {
            Rest api = node.api();
            api.createTopic("plain", 1, Map.of());
            api.post("/topics/plain/records", "{\"records\":[{\"key\":\"k\",\"value\":{\"a\":1}}]}")
                    .orFail();
            for (String read :
                    List.of("records", "records?valueContains=a&order=newest", "records/latest?key=k", "schemas")) {
                api.get("/topics/plain/" + read).orFail();
            }
            api.get("//subjects").orFail();
            assertThat(loadedLibraries(log), empty());

            api.post("//subjects/s/versions", "{\"schema\":\"\\\"int\\\"\"}").orFail();
            assertThat(loadedLibraries(log), contains("org.apache.avro"));
        }
    }

    private static List<String> loadedLibraries(Path log) throws IOException {
        String classes = Files.readString(log);
        return Stream.of("org.apache.avro", "com.squareup.wire", "kotlin", "com.networknt", "dev.cel")
                .filter(name -> classes.contains("] " + name + "."))
                .toList();
    }
}
