package io.jofka.node.registry.catalog;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three nodes with stale images check and commit changes at the same time, as they do while the controller moves. Commits
 * are lost, late, repeated and unanswered. Schemas are Avro enums, so that the judge needs no library: a version is backward
 * compatible if it has all symbols of the one before.
 */
class RegistrySim {
    private static final List<String> CHECKED = List.of("a", "long".repeat(20), "lib");
    private static final String IMPORTS = "imports";
    private static final List<String> SUBJECTS =
            Stream.concat(CHECKED.stream(), Stream.of(IMPORTS)).toList();
    private static final List<String> SYMBOLS = List.of("\"A\"", "\"B\"", "\"C\"", "\"D\"");

    @Test
    void idsKeepTheirMeaningAndNoVersionPassesAStaleCheck() {
        Seeds.of(60).forEach(seed -> new History(seed).run());
    }

    @Test
    void everyOutcomeIsReached() {
        PinnedSeeds.assertReach(
                List.of("DONE 0", "STALE 0", "UNKNOWN 0", "REFUSED 42205", "REFUSED 42206"),
                seed -> {
                    History history = new History(seed);
                    history.run();
                    return history.outcomes;
                },
                4);
    }

    @Test
    void aNodeThatLostARaceForASubjectGoesNext() {
        History history = new History(1);
        history.faulty = false;
        RegistryState empty = history.state();

        assertThat(history.register(1, empty, "int"), is(RegistryReply.Status.DONE));
        assertThat(history.register(2, empty, "long"), is(RegistryReply.Status.STALE));
        assertThat(history.register(1, history.state(), "double"), is(RegistryReply.Status.STALE));
        assertThat(history.register(2, history.state(), "long"), is(RegistryReply.Status.DONE));
        assertThat(history.register(1, history.state(), "double"), is(RegistryReply.Status.DONE));
    }

    private static List<String> symbols(StoredSchema schema) {
        return SYMBOLS.stream()
                .filter(schema.getText().toStringUtf8()::contains)
                .toList();
    }

    private static final class History {
        private final Random random;
        private final Set<String> outcomes = new TreeSet<>();
        private final MachineFixture cluster = new MachineFixture().nodes(1);
        private final List<SimNode> nodes = List.of(new SimNode(), new SimNode(), new SimNode());
        private final List<Runnable> pending = new ArrayList<>();
        private final Map<Integer, List<Object>> meanings = new HashMap<>();
        /** Acknowledged versions of subjects in which nothing is deleted. */
        private final Set<StoredVersion> kept = new HashSet<>();

        private long nanos;
        private boolean faulty = true;

        History(long seed) {
            this.random = new Random(seed);
        }

        void run() {
            for (int step = 0; step < 500; step++) {
                nanos += random.nextInt(50_000_000);
                SimNode node = pick(nodes);
                switch (random.nextInt(20)) {
                    case 0, 1, 2, 3 -> propose(node, pick(CHECKED), StoredVersion.getDefaultInstance());
                    case 4 ->
                        propose(
                                node,
                                IMPORTS,
                                StoredVersion.newBuilder()
                                        .setId(1 + random.nextInt(state().maxId() + 3))
                                        .setNumber(random.nextInt(4))
                                        .setDeleted(random.nextBoolean())
                                        .build());
                    case 5, 6, 7 ->
                        send(deletion(
                                pick(SUBJECTS.subList(1, SUBJECTS.size())),
                                random.nextInt(4) - 1,
                                random.nextBoolean()));
                    case 8 -> node.catchUp(0);
                    case 9 -> restartFromSnapshot();
                    default -> deliver();
                }
            }
            while (!pending.isEmpty()) {
                deliver();
            }
            deleteEverything();
        }

        RegistryReply.Status register(int from, RegistryState seen, String type) {
            StoredSchema schema =
                    StoredSchema.newBuilder().setForm(type).setLookupForm(type).build();
            CompletableFuture<RegistryReply> reply = nodes.getFirst()
                    .committer
                    .submit(
                            from,
                            RegistryCommand.newBuilder()
                                    .setSubject("a")
                                    .setAdd(AddVersion.newBuilder()
                                            .setSchema(schema)
                                            .setBasis(seen.checkBasis("a")))
                                    .build());
            while (!reply.isDone()) {
                deliver();
            }
            return reply.join().getStatus();
        }

        private void deliver() {
            if (!pending.isEmpty()) {
                pending.remove(random.nextInt(pending.size())).run();
            }
        }

        private void propose(SimNode node, String subject, StoredVersion version) {
            boolean library = subject.equals("lib");
            String symbols = Stream.concat(Stream.of("\"Z\""), SYMBOLS.stream().filter(_ -> random.nextBoolean()))
                    .collect(Collectors.joining(","));
            StoredSchema.Builder schema = StoredSchema.newBuilder()
                    .setType("AVRO")
                    .setText(ByteString.copyFromUtf8("{\"type\":\"enum\",\"name\":\"%s\",\"symbols\":[%s]}"
                            .formatted(library ? "L" : "E", symbols)));
            if (!library && !subject.equals("a") && random.nextInt(3) == 0) {
                schema.addReferencesBuilder().setName("L").setSubject("lib").setVersion(RegistryState.LATEST);
            }
            SchemaRequest request = new SchemaRequest(
                    subject, schema.build(), version, Optional.empty(), Optional.empty(), (_, _, _) -> {});
            try {
                SchemaProposal proposal =
                        SchemaProposal.with(node.reads.state(), node.parsing, request, parsed -> parsed);
                boolean importing = version.getId() > 0;
                send(RegistryCommand.newBuilder()
                        .setSubject(subject)
                        .setImporting(importing)
                        .setAdd(importing ? proposal.toImport() : proposal.toRegistration()));
            } catch (RegistryError rejection) {
                assertThat(rejection.code(), oneOf(409, 42201));
            }
        }

        private static RegistryCommand.Builder deletion(String subject, int version, boolean permanent) {
            return RegistryCommand.newBuilder()
                    .setSubject(subject)
                    .setDelete(DeleteVersions.newBuilder().setVersion(version).setPermanent(permanent));
        }

        private void send(RegistryCommand.Builder builder) {
            RegistryCommand command = builder.setTimeoutMs(5_000).build();
            pending.addAll(Collections.nCopies(random.nextInt(8) == 0 ? 2 : 1, () -> {
                var _ = pick(nodes)
                        .committer
                        .submit(random.nextInt(3), command)
                        .thenAccept(reply -> pending.add(() -> replied(command, reply)));
            }));
        }

        private void replied(RegistryCommand command, RegistryReply reply) {
            outcomes.add(reply.getStatus() + " " + reply.getErrorCode());
            if (command.hasAdd() && reply.getStatus() == RegistryReply.Status.DONE) {
                StoredSchema sent = command.getAdd().getSchema();
                assertThat(
                        "the answer is about the schema that was sent",
                        reply.getSchema().getText(),
                        is(sent.getText()));
                means(reply.getVersions(0).getId(), reply.getSchema());
                if (command.getSubject().equals("a")) {
                    kept.add(reply.getVersions(0));
                }
            }
            assertThat(
                    "acknowledged versions are stored",
                    state().versions("a", false).toList().containsAll(kept));
        }

        private void means(int id, StoredSchema schema) {
            List<Object> meaning =
                    List.of(schema.getText().toStringUtf8(), schema.getReferencesList(), schema.getGuid());
            assertThat("the meaning of id " + id, meaning, is(meanings.computeIfAbsent(id, _ -> meaning)));
        }

        /** The check runs later, because the committer would catch its failure. */
        private Outcome<Long> commit(MetadataCommand.ChangeTable change) {
            Outcome<Long> outcome = cluster.run(change);
            RegistryState state = state();
            pending.add(() -> SUBJECTS.forEach(subject -> check(state, subject)));
            return outcome;
        }

        private void check(RegistryState state, String subject) {
            List<String> earlier = List.of();
            for (StoredVersion version : state.versions(subject, true).toList()) {
                StoredSchema schema = state.requireSchema(version.getId());
                means(version.getId(), schema);
                assertThat(state.usages(version.getId()).toList(), hasItem(new RegistryState.Usage(subject, version)));
                assertThat(state.idsOfGuid(schema.getGuid()).toList(), hasItem(version.getId()));
                boolean checked = !version.getDeleted() && !subject.equals(IMPORTS);
                for (StoredReference reference : schema.getReferencesList()) {
                    assertThat(
                            state.requireVersion(reference.getSubject(), reference.getVersion(), !checked)
                                    .getId(),
                            is(reference.getId()));
                }
                if (checked) {
                    assertThat(
                            subject + " has " + symbols(schema) + " after " + earlier,
                            symbols(schema).containsAll(earlier));
                    earlier = symbols(schema);
                }
            }
        }

        private void restartFromSnapshot() {
            cluster.image = ImageRecords.image(
                    ImageRecords.of(cluster.image).stream()
                            .map(record -> RecordCodec.record(RecordCodec.bytes(record)))
                            .toList(),
                    cluster.image.index(),
                    cluster.image.term());
        }

        private void deleteEverything() {
            RegistryMachine machine = new RegistryMachine(state(), 0);
            for (String subject :
                    Stream.concat(Stream.of(IMPORTS), CHECKED.stream()).toList()) {
                machine.decide(deletion(subject, 0, false).build());
                machine.decide(deletion(subject, 0, true).build());
            }
            List<Character> kinds = state().table().with(0, machine.rows()).rows().keySet().stream()
                    .map(key -> key.charAt(0))
                    .toList();
            assertThat(
                    "only the highest id and the retired ids and GUIDs remain", kinds, everyItem(oneOf('h', 't', 'd')));
        }

        private RegistryState state() {
            return new RegistryState(cluster.image.table(FeatureTable.SCHEMAS));
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private final class SimNode implements MetadataImages, TableAdmin, Clock {
            final RegistryReads reads = new RegistryReads(this, this);
            final SchemaParsing parsing =
                    new SchemaParsing(new MemoryBudget(160_000).account(MemoryBudget.Part.SCHEMA_CACHE));
            final BatchCommitter committer = new BatchCommitter(reads, this, 1 << 20, work -> pending.add(work));
            private ClusterImage image = MetadataImage.empty();

            @Override
            public CompletableFuture<TopicAdmin.AdminResult<Long>> change(
                    String table, long revision, Map<String, Optional<ByteString>> rows, int timeoutMs) {
                MetadataCommand.ChangeTable change = new MetadataCommand.ChangeTable(table, revision, Map.copyOf(rows));
                Outcome<Long> outcome = Outcome.rejected(Fault.OUTCOME_UNKNOWN, "no answer");
                if (random.nextInt(4) == 0) {
                    pending.add(() -> commit(change));
                }
                switch (faulty ? random.nextInt(10) : -1) {
                    case 0 -> {}
                    case 1 -> commit(change);
                    default -> {
                        outcome = commit(change);
                        catchUp(0);
                    }
                }
                return CompletableFuture.completedFuture(new TopicAdmin.AdminResult<>(image.index(), List.of(outcome)));
            }

            @Override
            public ClusterImage current() {
                return image;
            }

            @Override
            public boolean catchUp(int timeoutMs) {
                image = cluster.image;
                return true;
            }

            @Override
            public boolean await(long index, int timeoutMs) {
                return catchUp(timeoutMs);
            }

            @Override
            public void onChange(Listener listener) {
                throw new UnsupportedOperationException();
            }

            @Override
            public long wallMs() {
                return 0;
            }

            @Override
            public long nanos() {
                return nanos;
            }
        }
    }
}
