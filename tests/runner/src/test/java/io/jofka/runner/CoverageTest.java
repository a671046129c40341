package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoverageTest {
    /** The CRC-64 of "123456789", with the polynomial of ISO 3309 and without inversions. */
    private static final long ID = 0x46a5a9388a5beffeL;

    /** A file of the agent with a library's class and one of ours, each with 130 probes. */
    private static byte[] measurements(long ownId) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(new byte[] {0x01, (byte) 0xc0, (byte) 0xc0, 0x10, 0x07, 0x10});
        out.writeUTF("session");
        out.write(new byte[16]);
        for (String name : new String[] {"Library", "Own"}) {
            out.write(0x11);
            out.writeLong(name.equals("Own") ? ownId : 7);
            out.writeUTF(name);
            out.write(new byte[] {(byte) 0x82, 0x01});
            out.write(new byte[17]);
        }
        return bytes.toByteArray();
    }

    @Test
    void aClassThatWasChangedWhenItWasLoadedGetsTheIdOfItsFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("Own.class"), "123456789");
        assertThat(Coverage.withIdsOf(Map.of("Own.class", file), measurements(1)), is(measurements(ID)));
    }
}
