package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfileTextTest {
    @Test
    void quotesAndCommentsAreNoPartOfValues(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("p"),
                "server = \"a:1\" # test\r\nuser: ann  # me\r\nca=~/ca.crt\r\n",
                StandardCharsets.UTF_16);
        Profile profile = Profile.read(file.toString());
        assertThat(List.of(profile.server(), profile.user()), contains("a:1", "ann"));
        assertThat(profile.ca().orElseThrow().toString(), not(containsString("~")));
        for (String wrong : List.of("user=a\nuser=b", "user=a\nserver=kafka://b:1")) {
            Files.writeString(file, wrong);
            assertThat(
                    assertThrows(IllegalArgumentException.class, () -> Profile.read(file.toString()))
                            .getMessage(),
                    containsString(file + ", line 2"));
        }
    }
}
