package io.jofka.node.metadata.codec;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UserDecisionsTest {
    private final MachineFixture cluster = new MachineFixture().nodes(3);

    private static ScramCredential credential(ScramMechanism mechanism, int iterations) {
        return ScramCredential.ofKeys(mechanism, new byte[] {1}, new byte[] {2}, new byte[] {3}, iterations);
    }

    private Outcome<String> set(String user, int iterations) {
        UserChange change = new UserChange(user, List.of(credential(ScramMechanism.SHA_256, iterations)), List.of());
        return cluster.run(new AlterUsers(List.of(change), "c2VlZA==")).getFirst();
    }

    private Outcome<String> remove(String user, ScramMechanism mechanism) {
        return cluster.run(new AlterUsers(List.of(new UserChange(user, List.of(), List.of(mechanism))), ""))
                .getFirst();
    }

    @Test
    void onlyTheFirstUserWritesTheSeed() {

        MachineFixture.accepted(set("ann", 8_192));
        int records = cluster.log.size();
        MachineFixture.accepted(set("bob", 8_192));

        assertThat(cluster.log.size(), is(records + 1));
        assertThat(cluster.image.users().names().toString(), is("[ann, bob]"));
        assertThat(cluster.image.users().seed(), is("c2VlZA=="));
    }

    @Test
    void aUserThatMustBeNewDoesNotReplaceAnother() {
        ScramCredential credential = credential(ScramMechanism.SHA_512, 8_192);
        AlterUsers create =
                new AlterUsers(List.of(new UserChange("ann", List.of(credential), List.of(), true)), "c2VlZA==");

        MachineFixture.accepted(cluster.run(create).getFirst());

        assertThat(MachineFixture.faultOf(cluster.run(create).getFirst()), is(Fault.PRECONDITION_FAILED));
        assertThat(CommandCodec.command(CommandCodec.message(create)), is(create));
    }

    @Test
    void aUserWithoutCredentialsIsGone() {
        set("ann", 8_192);

        assertThat(MachineFixture.faultOf(remove("ann", ScramMechanism.SHA_512)), is(Fault.NOT_FOUND));
        MachineFixture.accepted(remove("ann", ScramMechanism.SHA_256));

        assertThat(cluster.image.users().isEmpty(), is(true));
        assertThat(MachineFixture.faultOf(remove("ann", ScramMechanism.SHA_256)), is(Fault.NOT_FOUND));
    }

    @Test
    void namesAndIterationsAreChecked() {
        for (String name : List.of("", " ", "a\nb", " ann", "x".repeat(250))) {
            assertThat(name, MachineFixture.faultOf(set(name, 8_192)), is(Fault.INVALID_PARAMETER));
        }
        assertThat(MachineFixture.faultOf(set("ann", 4_095)), is(Fault.INVALID_PARAMETER));
        assertThat(MachineFixture.faultOf(set("ann", 16_385)), is(Fault.INVALID_PARAMETER));
        MachineFixture.accepted(set("Jürgen, ö=1", 4_096));
    }

    @Test
    void textsOfCredentialsAndCommandsHaveNoKeys() {
        ScramCredential credential = credential(ScramMechanism.SHA_256, 8_192);
        String text = new AlterUsers(List.of(new UserChange("ann", List.of(credential), List.of())), "c2VlZA==") + " "
                + new MetadataRecord.UserCredential("ann", credential) + new MetadataRecord.UserSeed("c2VlZA==");

        assertThat(text, not(containsString(credential.storedKey())));
        assertThat(text, not(containsString("c2VlZA==")));
    }
}
