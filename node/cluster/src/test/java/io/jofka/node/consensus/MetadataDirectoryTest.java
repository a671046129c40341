package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.SecureRandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataDirectoryTest {
    @Test
    void aNodeWithRecordsDoesNotFoundACluster(@TempDir Path data) throws IOException {
        Files.createDirectories(data.resolve("log").resolve(new UUID(1, 2) + "-0"));
        RaftConfig single = RaftConfig.defaults(data.resolve("metadata"), 1);
        assertThat(
                assertThrows(
                                UnusableMetadataDirectoryException.class,
                                () -> MetadataDirectory.open(single, new SecureRandomSource()))
                        .getMessage(),
                containsString("Put the metadata back"));

        RaftConfig three =
                new RaftConfig(single.directory(), 1, "c", List.of(1, 2, 3), 300, 600, single.segmentBytes());
        MetadataDirectory directory = MetadataDirectory.open(three, new SecureRandomSource());
        directory.unlock();
        VoterHistory response = VoterHistory.of(directory.membership(), directory.identity(), three, null);
        assertThat(response.past(), is(VoterHistory.Past.LOST));
        assertThat(response.hasMetadata(), is(false));
    }
}
