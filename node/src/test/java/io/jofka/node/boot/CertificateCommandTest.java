package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.NodeKeys;
import io.jofka.node.tls.PeerTls;
import io.jofka.node.tls.ReloadableKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class CertificateCommandTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    private int run(String... arguments) {
        printed.reset();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return CertificateCommand.run(List.of(arguments), out, out);
    }

    private NodeKeys keys(int node) {
        return new TlsDirectory("jofka.tls.dir", directory.resolve("made/node-" + node), node, InstantSource.system())
                .keys()
                .keys();
    }

    @Test
    void aNodeCanUseWhatWasCreated() throws Exception {
        String made = directory.resolve("made").toString();
        assertThat(run(made, "1=kafka.example.com,10.0.0.5", "2", "--cluster", "test"), is(0));
        X509Certificate own = keys(1).certificate();
        own.verify(keys(2).authorities().getFirst().getPublicKey());
        List<Object> names = own.getSubjectAlternativeNames().stream()
                .<Object>map(name -> name.get(1))
                .toList();
        for (String name : List.of("localhost", "127.0.0.1", "kafka.example.com", "10.0.0.5", "jofka://test/node/1")) {
            assertThat(names, hasItem(name));
        }
    }

    @Test
    void aSecondCallAddsWhatIsMissingAndRenewsOnDemand() throws IOException {
        String made = directory.resolve("made").toString();
        run(made, "1");
        X509Certificate first = keys(1).certificate();
        assertThat(run(made, "1", "2"), is(0));
        assertThat(printed.toString(StandardCharsets.UTF_8), containsString("node 1 (kept)"));
        assertThat(keys(1).certificate(), is(first));
        assertThat(keys(2).authorities(), is(keys(1).authorities()));
        run(made, "1", "--renew");
        assertThat(keys(1).certificate(), is(not(first)));
        try (Stream<Path> files = Files.walk(directory.resolve("made"))) {
            for (Path file : files.toList()) {
                String rights = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
                assertThat(file.toString(), rights, is(Files.isDirectory(file) ? "rwx------" : "rw-------"));
            }
        }
    }

    @Test
    void anAuthorityIsReplacedWhileOldAndNewCertificatesAreAccepted() throws Exception {
        String made = directory.resolve("made").toString();
        run(made, "1=kafka.example.com", "2");
        NodeKeys old = keys(1);

        assertThat(run(made, "1", "2", "--replace-ca"), is(0));
        assertThat(keys(1).certificate(), is(old.certificate()));
        assertThat(keys(2).authorities(), hasSize(2));
        assertThat(keys(2).authorities(), hasItem(old.authorities().getFirst()));

        assertThat(run(made, "1", "2", "--replace-ca"), is(0));
        NodeKeys renewed = keys(1);
        assertThat(renewed.authorities(), hasSize(2));
        assertThat(renewed.certificate().getSubjectAlternativeNames().toString(), containsString("kafka.example.com"));

        assertThat(run(made, "1", "2", "--replace-ca"), is(0));
        assertThat(printed.toString(StandardCharsets.UTF_8), containsString("Step 3 of 3"));
        X509Certificate authority = keys(2).authorities().getFirst();
        assertThat(keys(2).authorities(), hasSize(1));
        assertThat(authority, is(not(old.authorities().getFirst())));
        renewed.certificate().verify(authority.getPublicKey());
        run(made, "3");
        keys(3).certificate().verify(authority.getPublicKey());
    }

    @Test
    void aUserGetsACertificateThatNoNodeCanUse() throws Exception {
        String made = directory.resolve("made").toString();
        assertThat(run(made, "--user", "ann"), is(0));
        String pem = Files.readString(directory.resolve("made/ann.pem"));
        X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(
                        pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.US_ASCII)));
        assertThat(certificate.getSubjectX500Principal().getName(), is("CN=ann"));
        assertThat(certificate.getExtendedKeyUsage(), is(List.of("1.3.6.1.5.5.7.3.2")));
        assertThat(run(made, "--user", "../ann"), is(2));
    }

    @Test
    void theFirstUserKeepsItsPassword() throws IOException {
        String made = directory.resolve("made").toString();
        assertThat(run(made, "1", "--admin"), is(0));
        String password = Files.readString(directory.resolve("made/admin.password"));
        assertThat(password, matchesPattern("[0-9a-f]{32}"));
        assertThat(Files.readString(directory.resolve("made/users")), is("admin:" + password + "\n"));
        assertThat(Files.readString(directory.resolve("made/mode")), is("enforce\n"));
        assertThat(run(made, "2", "--admin"), is(0));
        assertThat(Files.readString(directory.resolve("made/admin.password")), is(password));
        assertThat(printed.toString(StandardCharsets.UTF_8), containsString("password of the user admin (kept)"));

        Files.delete(directory.resolve("made/admin.password"));
        assertThat(run(made, "--admin"), is(0));
        assertThat(Files.readString(directory.resolve("made/admin.password")), is(password));
    }

    @Test
    void aRenewalDoesNotGuessTheNamesOfANode() throws Exception {
        String made = directory.resolve("made").toString();
        run(made, "1=kafka.example.com");
        Files.move(directory.resolve("made/node-1"), directory.resolve("elsewhere"));

        assertThat(run(made, "1", "--renew"), is(1));
        assertThat(printed.toString(StandardCharsets.UTF_8), containsString("its names and its cluster are unknown"));
        assertThat(run(made, "1=kafka.example.com", "--renew"), is(0));
    }

    @Test
    void wrongArgumentsCreateNothing() {
        String made = directory.resolve("made").toString();
        for (List<String> wrong : List.of(
                List.<String>of(),
                List.of(made),
                List.of(made, "x"),
                List.of(made, "1=a b"),
                List.of(made, "1", "--cluster", "a/b"),
                List.of(made, "1", "--x"))) {
            assertThat(wrong.toString(), run(wrong.toArray(String[]::new)), is(2));
        }
        assertThat(Files.exists(directory.resolve("made")), is(false));
    }

    @Test
    void theFolderRemembersItsClusterAndAddsNames() throws Exception {
        String made = directory.resolve("made").toString();
        assertThat("a renewal in the wrong folder", run(made, "1", "--renew"), is(2));
        run(made, "1=old.example.com", "--cluster", "orders");
        run(made, "1", "--renew");
        run(made, "1=new.example.com", "2");
        assertThat(
                keys(1).certificate().getSubjectAlternativeNames().toString(),
                allOf(
                        containsString("old.example.com"),
                        containsString("new.example.com"),
                        containsString("jofka://orders/node/1")));
        assertThat(
                keys(2).certificate().getSubjectAlternativeNames().toString(), containsString("jofka://orders/node/2"));
        run(made, "1", "--replace-ca");
        assertThat("also the node that was not named", keys(2).authorities(), hasSize(2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ca.p12 ca.password", "ca.password", "ca.p12 ca.password ca.crt", "ca.p12 ca.password node-1"})
    void aFolderWithoutTheKeyNeverGetsANewAuthority(String moved) throws IOException {
        Path made = directory.resolve("made");
        run(made.toString(), "1");
        for (String name : moved.split(" ", -1)) {
            Files.move(made.resolve(name), directory.resolve(name));
        }
        Map<Path, String> before = contents(made);

        for (String arguments : List.of("2", "1=more.example.com", "1 --renew", "--user ann", "--replace-ca")) {
            assertThat(arguments, run((made + " " + arguments).split(" ", -1)), is(1));
            assertThat(
                    printed.toString(StandardCharsets.UTF_8),
                    containsString("lacks the key of its certificate authority"));
        }

        assertThat(contents(made), is(before));
        assertThat("what needs no key", run(made.toString(), "--admin"), is(0));
    }

    private static Map<Path, String> contents(Path folder) throws IOException {
        Map<Path, String> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isDirectory(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    @Test
    void authoritiesInAFileReplaceThoseOfTheStoreUnlessItIsEmpty() throws IOException {
        run(directory.resolve("made").toString(), "1", "--cluster", "orders");
        run(directory.resolve("other").toString(), "1");
        NodeKeys own = keys(1);
        Path file = Files.writeString(directory.resolve("made/node-1/ca.crt"), "\n");
        assertThat(keys(1).authorities(), is(own.authorities()));
        Files.writeString(file, Files.readString(directory.resolve("other/ca.crt")), StandardCharsets.UTF_16);
        assertThat(keys(1).authorities(), contains(not(own.authorities().getFirst())));
        assertThat(
                assertThrows(BadKeys.class, () -> new PeerTls(new ReloadableKeys(keys(1)), "orders", true))
                        .getMessage(),
                containsString("other nodes would refuse"));
    }
}
