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

class MetadataFolderTest {
    @Test
    void aNodeWithRecordsDoesNotFoundACluster(@TempDir Path data) throws IOException {
        Files.createDirectories(data.resolve("log").resolve(new UUID(1, 2) + "-0"));
        RaftConfig single = RaftConfig.defaults(data.resolve("metadata"), 1);
        assertThat(
                assertThrows(
                                UnusableMetadataFolderException.class,
                                () -> MetadataFolder.open(single, new SecureRandomSource()))
                        .getMessage(),
                containsString("Put the metadata back"));

        RaftConfig three =
                new RaftConfig(single.directory(), 1, "c", List.of(1, 2, 3), 300, 600, single.segmentBytes());
        MetadataFolder folder = MetadataFolder.open(three, new SecureRandomSource());
        folder.unlock();
        VoterHistory answer = VoterHistory.of(folder.membership(), folder.identity(), three, null);
        assertThat(answer.past(), is(VoterHistory.Past.LOST));
        assertThat(answer.hasMetadata(), is(false));
    }
}
