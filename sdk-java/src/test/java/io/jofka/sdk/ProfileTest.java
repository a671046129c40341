package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProfileTest {
    @TempDir
    private Path directory;

    private ClientConfig config(String text) throws IOException {
        return ClientConfig.profile(
                Files.writeString(directory.resolve("profile"), text).toString());
    }

    private String fault(String text) {
        return String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> config(text)).getMessage());
    }

    @Test
    void aProfileNamesTheNodesAndTheUser() throws IOException {
        Files.writeString(directory.resolve("password"), "secret, =x\r\n");
        String text = String.join(
                "\r\n",
                "\ufeff# production",
                "server = node1:8080,node2:8080",
                "",
                "user=ann",
                "password-file=password",
                "");
        ClientConfig config = config(text);
        assertThat(config.nodes(), is(List.of(URI.create("https://node1:8080"), URI.create("https://node2:8080"))));
        assertThat(
                config.credentials().authorization(),
                is(Credentials.basic("ann", "secret, =x").authorization()));
    }

    @Test
    void credentialsGoWithoutTlsOnlyToAnAddressThatSaysSo() throws IOException {
        ClientConfig anonymous = ClientConfig.of("a:1,http://b:2");
        List<URI> secure = List.of(URI.create("https://a:1"), URI.create("http://b:2"));

        assertThat(anonymous.credentials(Credentials.none()).nodes().getFirst(), is(URI.create("http://a:1")));
        assertThat(anonymous.credentials(Credentials.basic("ann", "secret")).nodes(), is(secure));
        assertThat(anonymous.credentials(() -> "Custom secret").nodes(), is(secure));
        assertThat(config("server=a:1,http://b:2\ntoken-file=token").nodes(), is(secure));
        assertThat(config("token-file=token").at("a:1", "http://b:2").nodes(), is(secure));
        assertThat(config("token-file=token").nodes(), is(List.of(URI.create("http://localhost:8080"))));
    }

    @Test
    void aTokenIsReadForEachRequest() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "first\n");
        Credentials credentials = config("token-file=token").credentials();
        assertThat(credentials.authorization(), is("Bearer first"));
        Files.writeString(token, "second\n");
        assertThat(credentials.authorization(), is("Bearer second"));
    }

    @Test
    void aFaultNamesItsPlace() {
        assertThat(fault("server=a\npassword=x"), containsString("line 2 must be one of server=..., ca=..."));
        assertThat(fault("user=ann"), containsString("needs password-file"));
        assertThat(fault("ca=missing.crt"), containsString("missing.crt"));
        assertThat(
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> ClientConfig.profile("no such one"))
                        .getMessage()),
                containsString("no such one"));
    }
}
