package io.jofka.node.registry.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import io.jofka.node.registry.proto.StoredSchema;
import org.junit.jupiter.api.Test;

class RegistryMachineTest {
    private RegistryState state = new RegistryState(FeatureTable.EMPTY);
    private long maxBytes = Long.MAX_VALUE;

    private RegistryReply run(RegistryCommand.Builder command) {
        RegistryMachine machine = new RegistryMachine(state, maxBytes);
        RegistryReply reply = machine.decide(command.build());
        long bytes = machine.rows().entrySet().stream()
                .mapToLong(row -> FeatureTable.size(row.getKey(), row.getValue().orElse(ByteString.EMPTY)))
                .sum();
        assertThat(RegistryMachine.BATCH_BYTES + bytes, lessThan(FeatureTable.MAX_SCHEMAS_CHANGE_BYTES));
        state = new RegistryState(state.table().with(1, machine.rows()));
        return reply;
    }

    private static RegistryCommand.Builder in(String subject) {
        return RegistryCommand.newBuilder().setSubject(subject);
    }

    private RegistryCommand.Builder add(String subject, String text) {
        return in(subject)
                .setAdd(AddVersion.newBuilder()
                        .setBasis(state.checkBasis(subject))
                        .setSchema(StoredSchema.newBuilder()
                                .setText(ByteString.copyFromUtf8(text))
                                .setForm(text)
                                .setLookupForm(SchemaIdentity.hash(text))));
    }

    private RegistryReply delete(String subject, boolean permanent) {
        return run(in(subject).setDelete(DeleteVersions.newBuilder().setPermanent(permanent)));
    }

    @Test
    void theLargestSubjectCanBeDeleted() {
        String subject = "s".repeat(1_000);
        for (int i = 1; i <= VersionAddition.MAX_VERSIONS; i++) {
            assertThat(run(add(subject, "schema " + i)).getVersions(0).getNumber(), is(i));
        }
        assertThat(run(add(subject, "one more")).getErrorCode(), is(42209));

        assertThat(delete(subject, false).getVersionsCount(), is(VersionAddition.MAX_VERSIONS));
        int removed = 0;
        RegistryReply part;
        do {
            part = delete(subject, true);
            removed += part.getVersionsCount();
        } while (part.getStatus() == RegistryReply.Status.PARTIAL);

        assertThat(removed, is(VersionAddition.MAX_VERSIONS));
        assertThat(state.table().bytes(), lessThan(55L * VersionAddition.MAX_VERSIONS));
        assertThat(run(add(subject, "schema 1")).getVersions(0).getId(), is(VersionAddition.MAX_VERSIONS + 1));
    }

    @Test
    void aFullRegistryCanBeUnlockedAndEmptied() {
        run(add("a", "x".repeat(1_000)));
        run(in("").setMode(SetMode.newBuilder().setMode("READONLY")));
        maxBytes = state.table().bytes();

        assertThat(
                run(in("").setMode(SetMode.newBuilder().setMode("READWRITE"))).getErrorCode(), is(0));
        assertThat(run(add("b", "y")).getErrorCode(), is(42209));
        assertThat(
                run(in("b").setMode(SetMode.newBuilder().setMode("READONLY"))).getErrorCode(), is(42209));
        delete("a", false);
        delete("a", true);
        assertThat(run(add("b", "y")).getVersions(0).getId(), is(2));
    }

    @Test
    void aCheckIsStaleAfterTheLevelChangedButNotAfterAnotherSubjectDid() {
        RegistryCommand.Builder first = add("a", "x");
        RegistryCommand.Builder second = add("b", "y");
        run(add("c", "z"));
        assertThat(run(first).getStatus(), is(RegistryReply.Status.DONE));

        run(in("").setConfig(SetConfig.newBuilder().putValues(RegistryState.LEVEL, "FULL")));
        assertThat(run(second).getStatus(), is(RegistryReply.Status.STALE));
    }

    @Test
    void idsDoNotOverflow() {
        run(in("").setImporting(true).setMaxId(Integer.MAX_VALUE));
        assertThat(run(add("a", "x")).getErrorCode(), is(42209));
    }
}
