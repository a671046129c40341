package io.jofka.cli;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What an existing endpoint needs. Secrets come from files, since other users can see a command line. */
final class EndpointOptions {
    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description = "Post only the records that match, as in search; '' for all.")
    @Nullable
    String where;

    @Option(
            names = "--header-prefix",
            paramLabel = "TEXT",
            description = "Of the headers of the signature, such as svix; default: webhook.")
    @Nullable
    String headerPrefix;

    @Option(
            names = "--disable-after",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description = "Time without a success after which the push is disabled, or 0 for never; default: 5d.")
    @Nullable
    Duration disableAfter;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "A file with the secret that the endpoint already has.")
    private @Nullable Path secretFile;

    @Option(
            names = "--headers-file",
            paramLabel = "FILE",
            description = "A file with a line 'Name: value' for each header that requests get.")
    private @Nullable Path headersFile;

    @Nullable
    String secret() throws IOException {
        return secretFile == null ? null : TextFiles.read(secretFile).strip();
    }

    @Nullable
    Map<String, String> headers() throws IOException {
        if (headersFile == null) {
            return null;
        }
        Map<String, String> headers = new LinkedHashMap<>();
        TextFiles.read(headersFile)
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split(":", 2))
                .forEach(parts -> Usage.rejectIf(
                        parts.length != 2 || headers.put(parts[0].strip(), parts[1].strip()) != null,
                        "each line of --headers-file must be 'Name: value' with a name of its own"));
        return headers;
    }
}
