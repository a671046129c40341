package io.jofka.node.registry.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.google.protobuf.ByteString;
import io.jofka.api.model.Finding;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.SchemaCopy.Policy;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SchemaCopyTest {
    private static final List<String> SUBJECTS = List.of("a", "b", "c");

    private RegistryMachine there = registry();
    private RegistryMachine here = registry();

    private static RegistryMachine registry() {
        return new RegistryMachine(new RegistryState(FeatureTable.EMPTY), Long.MAX_VALUE);
    }

    private static void run(RegistryMachine registry, String subject, RegistryCommand.Builder command) {
        var _ = registry.decide(command.setSubject(subject).build());
    }

    /** It references the newest version of the other subject, if there is one. */
    private static void register(RegistryMachine registry, String subject, String text, String other) {
        StoredSchema.Builder schema = StoredSchema.newBuilder()
                .setText(ByteString.copyFromUtf8(text))
                .setForm(text)
                .setLookupForm(SchemaIdentity.hash(text));
        registry.state()
                .version(other, RegistryState.LATEST, false)
                .ifPresent(to -> schema.addReferences(StoredReference.newBuilder()
                        .setName("to")
                        .setSubject(other)
                        .setVersion(to.getNumber())
                        .setId(to.getId())));
        run(
                registry,
                subject,
                RegistryCommand.newBuilder()
                        .setAdd(AddVersion.newBuilder()
                                .setBasis(registry.state().checkBasis(subject))
                                .setSchema(schema)));
    }

    private static void delete(RegistryMachine registry, String subject, int version, boolean permanent) {
        for (boolean step : List.of(false, permanent)) {
            run(
                    registry,
                    subject,
                    RegistryCommand.newBuilder()
                            .setDelete(DeleteVersions.newBuilder()
                                    .setVersion(version)
                                    .setPermanent(step)));
        }
    }

    private static void setLevel(RegistryMachine registry, String subject, String level) {
        SetConfig.Builder config =
                SetConfig.newBuilder().putValues(RegistryState.LEVEL, level).setReset(level.isEmpty());
        run(registry, subject, RegistryCommand.newBuilder().setConfig(config));
    }

    private static void changeAtRandom(RegistryMachine registry, Random random) {
        String subject = SUBJECTS.get(random.nextInt(3));
        switch (random.nextInt(6)) {
            case 0, 1 -> delete(registry, subject, random.nextInt(3), random.nextInt(3) > 0);
            case 2 -> setLevel(registry, subject, List.of("", "NONE", "FULL").get(random.nextInt(3)));
            default -> register(registry, subject, "schema " + random.nextInt(6), random.nextBoolean() ? "a" : "none");
        }
    }

    /** Carries out the plan, and checks that it has predicted the result. */
    private SchemaCopy.Plan copy(Policy policy) {
        boolean isLink = policy != Policy.IMPORT && policy != Policy.RESTORE;
        SchemaCopy.Plan plan = SchemaCopy.plan(
                here.state(),
                new SchemaCopy.Source(there.state(), isLink ? "east" : "", Set.of(), List.of()),
                policy,
                new SchemaCopy.Scope(
                        SUBJECTS.stream()
                                .map(name -> new SchemaCopy.Subject(name, name, false))
                                .toList(),
                        1_000,
                        Map.of()),
                Long.MAX_VALUE);
        plan.changes().forEach(change -> here.require(change.command()));
        assertThat(here.state().table().rows(), is(plan.result().table().rows()));
        return plan;
    }

    private static List<String> content(RegistryMachine registry) {
        RegistryState state = registry.state();
        return SUBJECTS.stream()
                .flatMap(subject -> Stream.concat(
                        Stream.of(subject + state.settings(subject).getConfigMap()),
                        state.versions(subject, true)
                                .map(one -> one.getNumber() + ":" + one.getId() + ":" + one.getDeleted())))
                .toList();
    }

    @Test
    void onlyALinkThatAdoptsRemovesALevelThatWasSetHere() {
        register(there, "a", "schema", "none");
        setLevel(here, "a", "NONE");
        var _ = copy(Policy.LINK_MIRRORS);
        assertThat(here.state().settings("a").getConfigMap(), is(Map.of(RegistryState.LEVEL, "NONE")));
        var _ = copy(Policy.LINK_ADOPTS);
        assertThat(content(here), is(content(there)));
    }

    @Test
    void aLinkThatAdoptsKeepsAndNamesASubjectThatTheSourceLacks() {
        register(here, "a", "schema", "none");
        setLevel(here, "a", "NONE");
        List<String> before = content(here);
        assertThat(
                copy(Policy.LINK_ADOPTS).findings().stream()
                        .map(Finding::subject)
                        .toList(),
                is(List.of("a")));
        assertThat(content(here), is(before));
    }

    @Test
    void everyPolicyConvergesAndKeepsAllIdsAndAMirrorEqualsItsSource() {
        for (int seed = 0; seed < 12 * Policy.values().length; seed++) {
            Random random = new Random(seed);
            Policy policy = List.of(Policy.values()).get(seed / 12);
            boolean changesHere = seed % 2 == 1;
            there = registry();
            here = registry();
            for (int round = 0; round < 8; round++) {
                IntStream.range(0, 4).forEach(_ -> changeAtRandom(there, random));
                if (changesHere && round > 0) {
                    register(here, SUBJECTS.get(random.nextInt(3)), "local " + round, "a");
                }
                RegistryState before = here.state();
                SchemaCopy.Plan plan = copy(policy);
                String where = "seed " + seed + ", round " + round;
                assertThat(
                        where,
                        copy(policy).changes().stream()
                                .map(SchemaCopy.Change::text)
                                .toList(),
                        is(empty()));
                assertThat(
                        where,
                        before.subjects("")
                                .flatMap(subject -> before.versions(subject, true))
                                .map(one -> here.state().hasSchema(one.getId()))
                                .toList(),
                        everyItem(is(true)));
                if (!changesHere && (policy == Policy.LINK_MIRRORS || policy == Policy.LINK_ADOPTS)) {
                    assertThat(where, plan.findings(), is(empty()));
                    assertThat(where, content(here), is(content(there)));
                }
            }
        }
    }

    @Test
    void whatWasRegisteredOrSetHereStays() {
        register(there, "a", "one", "none");
        copy(Policy.LINK_MIRRORS);
        register(here, "b", "one", "none");
        setLevel(here, "b", "NONE");
        assertThat(copy(Policy.LINK_MIRRORS).changes(), is(empty()));

        register(there, "b", "two", "none");
        assertThat(
                "also the level differs", codes(Policy.LINK_MIRRORS), contains("schema-conflict", "schema-held-back"));
        assertThat(here.state().requireVersion("b", 1, false).getId(), is(1));
        assertThat(here.state().requireVersion("b.lost-2", 1, false).getId(), is(2));
    }

    @Test
    void aSourceThatIsClearedOutOrHasLostEverythingChangesNothing() {
        register(there, "a", "one", "none");
        register(there, "b", "two", "none");
        setLevel(there, "b", "NONE");
        copy(Policy.LINK_MIRRORS);
        List<String> before = content(here);

        delete(there, "b", 0, true);
        assertThat(codes(Policy.LINK_ADDS), contains("schema-held-back", "schema-held-back"));
        there = registry();
        assertThat(codes(Policy.LINK_MIRRORS), hasItem("schema-source-lost"));
        register(there, "c", "two", "none");
        register(there, "c", "one", "none");
        assertThat(codes(Policy.LINK_MIRRORS), hasItem("schema-conflict"));
        assertThat(content(here), is(before));
        assertThat(content(there), is(not(before)));
    }

    private List<String> codes(Policy policy) {
        return copy(policy).findings().stream().map(Finding::code).toList();
    }
}
