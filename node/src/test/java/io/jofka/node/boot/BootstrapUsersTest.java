package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.boot.BootstrapUsers.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BootstrapUsersTest {
    /** Printed by Kafka 4.3 for the user ann with the password secret-1. */
    private static final String DUMP = """
        Dumping 00000000000000000000-0000000000.checkpoint
        | offset: 6 CreateTime: 1797891015662 keySize: -1 valueSize: 26 sequence: -1 headerKeys: [] payload: \
        {"type":"FEATURE_LEVEL_RECORD","version":0,"data":{"name":"transaction.version","featureLevel":2}}
        | offset: 7 CreateTime: 1797891015662 keySize: -1 valueSize: 169 sequence: -1 headerKeys: [] payload: \
        {"type":"USER_SCRAM_CREDENTIAL_RECORD","version":0,"data":{"name":"ann","mechanism":2,\
        "salt":"djQ4NXRlYmV5ZWJ3bGVldTA3dHd1azZhbQ==",\
        "storedKey":"l6lPHi26I6xsIFOO6OQxd0gQM+hcU8iQoSwYrru0GoABGMZBzk66KlI3Ag9s5qI4PUZw0M/oXTFkYqX/Hjo4AQ==",\
        "serverKey":"N9Kl6RG2De7PbKvZTOTwojgT97JslkmCIhtxdGbRymeWmroYHFlGE3r3DRXjvgimxovtcSu5mi946HP1+HHJqw==",\
        "iterations":4096}}
        | offset: 8 CreateTime: 1797891015662 keySize: -1 valueSize: 106 sequence: -1 headerKeys: [] payload: \
        {"type":"USER_SCRAM_CREDENTIAL_RECORD","version":0,"data":{"name":"ann","mechanism":1,\
        "salt":"MWk1OXJndnp4b2hxamR6Mjg0anhyOXRmZTk=","storedKey":"2OqFnmeM1OvwVvBnRILJaVkDStTsXVuvEHlZeb2ZHmU=",\
        "serverKey":"HHcmmkHlJPMtQw9FOLNLLzgRzvqwQ2jNB3kEujgGgDM=","iterations":4096}}
        """;

    private static final String REMOVED = """
        | offset: 9 payload: {"type":"REMOVE_USER_SCRAM_CREDENTIAL_RECORD","version":0,\
        "data":{"name":"ann","mechanism":1}}
        """;

    @TempDir
    private Path directory;

    private List<Entry> read(String text) throws IOException {
        return BootstrapUsers.read(Files.writeString(directory.resolve("users"), text));
    }

    @Test
    void aFileAsEditorsSaveItNamesUsersAndPasswords() throws IOException {
        List<Entry> users = read("\ufeffann:secret: of ann\r\n\r\nbob:12345678\r\n");
        assertThat(users, hasSize(2));
        assertThat(users.getFirst().password(), is("secret: of ann"));
        assertThat(
                String.valueOf(assertThrows(StartFailure.class, () -> read("ann:secret of ann\nbob:short"))
                        .getMessage()),
                containsString("line 2 must be user:password"));
    }

    /** A user that is refused later would be missing for good: once there are users, the file is not read again. */
    @Test
    void aNameThatNoUserCanHaveIsAFaultOfTheFile() {
        assertThat(
                String.valueOf(assertThrows(StartFailure.class, () -> read("ann:secret of ann\nb\tob:12345678"))
                        .getMessage()),
                containsString("must not contain control characters, nor start or end with a space, unlike 'b\tob'"));
    }

    @Test
    void usersOfKafkaKeepTheirPasswords() throws IOException {
        List<Entry> users = read(DUMP);
        assertThat(users.toString(), is("[ann]"));
        assertThat(users.getFirst().credentials(), hasSize(2));
        assertThat(
                users.getFirst().credentials().stream()
                        .map(credential -> credential.matches("secret-1"))
                        .toList(),
                everyItem(is(true)));
        assertThat(
                String.valueOf(assertThrows(StartFailure.class, () -> read(DUMP.replace("iterations", "x")))
                        .getMessage()),
                containsString("line 3 is not a complete record"));
        assertThat(read(DUMP + REMOVED).getFirst().credentials(), hasSize(1));
    }

    @Test
    void commentsAndSpacesAreNoPartOfUsers() throws IOException {
        List<Entry> users = read("# first users\n#bob:old-secret-1\n ann : secret-one\u00a0\n");
        assertThat(users.toString(), is("[ann]"));
        assertThat(users.getFirst().password(), is("secret-one"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bob:\"secret-two\"",
                "bob:secret-two # temporary",
                "bob:$apr1$abc$defghijk",
                "User:bob:secret-two",
                "ann:secret-two"
            })
    void whatIsProbablyMisreadIsRefused(String line) {
        assertThat(
                assertThrows(StartFailure.class, () -> read("ann:secret-one\n" + line))
                        .getMessage(),
                containsString("line 2"));
    }
}
