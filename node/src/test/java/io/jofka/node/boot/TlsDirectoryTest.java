package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.closeTo;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.tls.CertificateIssuer.Issued;
import io.jofka.node.tls.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsDirectoryTest {
    private final List<String> events = new ArrayList<>();
    private Instant now = Instant.now();

    @TempDir
    private Path directory;

    private void write(Issued certificate, Issued key) throws IOException, CertificateEncodingException {
        write("tls.crt", "CERTIFICATE", certificate.certificate().getEncoded());
        write("tls.key", "PRIVATE KEY", key.key().getEncoded());
    }

    private void write(String name, String type, byte[] content) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(content);
        Files.writeString(
                directory.resolve(name), "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
    }

    private TlsDirectory open() {
        return new TlsDirectory("jofka.tls.dir", directory, 1, () -> now);
    }

    private String fault() {
        return String.valueOf(assertThrows(StartFailure.class, this::open).getMessage());
    }

    private List<String> look(TlsDirectory tls) {
        events.clear();
        tls.reloadIfChanged((type, _, _) -> events.add(type));
        return events;
    }

    @Test
    void aNewPairIsUsedAndABadOneIsNot() throws Exception {
        Issued first = TestKeys.issue(TestKeys.AUTHORITY, 0, 90);
        Issued second = TestKeys.issue(TestKeys.AUTHORITY, 0, 60);
        write(first, first);
        TlsDirectory tls = open();
        assertThat(tls.daysLeft(), closeTo(90, 0.1));
        assertThat(look(tls), empty());

        write(second, first);
        assertThat("perhaps the other file is still being written", look(tls), empty());
        assertThat(look(tls), contains("certificate.rejected"));
        assertThat("reported once", look(tls), empty());
        assertThat(tls.keys().keys().certificate(), is(first.certificate()));

        write(second, second);
        assertThat(look(tls), contains("certificate.replaced"));
        assertThat(tls.keys().keys().certificate(), is(second.certificate()));
    }

    @Test
    void aCertificateThatExpiresSoonIsReportedAtEachStep() throws Exception {
        Issued only = TestKeys.issue(TestKeys.AUTHORITY, 0, 32);
        write(only, only);
        TlsDirectory tls = open();
        List<Integer> reported = new ArrayList<>();
        for (int day = 0; day < 34; day++) {
            if (!look(tls).isEmpty()) {
                reported.add(day);
            }
            now = now.plus(1, ChronoUnit.DAYS);
        }
        assertThat(reported, contains(2, 25, 31, 32));
    }

    @Test
    void aStartWithoutUsableFilesNamesTheFolder() {
        assertThat(fault(), containsString("jofka.tls.dir=" + directory + ": tls.crt is missing"));
        directory = directory.resolve("none");
        assertThat(fault(), containsString("is not a directory"));
    }
}
