package io.jofka.node.registry.rest;

import com.google.protobuf.ByteString;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.catalog.SchemaProposal;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.registry.typed.WireFormat;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.OperationRight;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Looks up and registers schemas with the rights of the current caller, as a serializer does over the registry's API. Methods may
 * block, and throw a {@link RegistryError} or a problem. Thread-safe.
 */
public record CallerSchemas(
        RegistryReads reads,
        Supplier<SchemaParsing> parsing,
        Supplier<RegistryChanges> changes,
        RegistrationRights rights) {
    public static final int LATEST = RegistryState.LATEST;

    /** A version of a subject. */
    public record SubjectSchema(String subject, int version, int id, SchemaType type, ParsedSchema parsed) {
        /** The key or value for data of this schema. */
        public ByteBuffer withId(byte[] data) {
            return WireFormat.withId(id, data, data.length);
        }
    }

    /** Grows with every change of the registry that this node knows. */
    public long revision() {
        return reads.state().table().revision();
    }

    /** @param number may be {@link #LATEST} */
    public SubjectSchema version(String subject, int number) {
        requireSubject(subject);
        Function<RegistryState, SubjectSchema> read =
                state -> of(state, subject, state.requireVersion(subject, number, false));
        return number == LATEST ? reads.readAfterCatchUp(read) : reads.readLocalFirst(read);
    }

    /** The version of a subject that has this id. */
    public SubjectSchema withId(String subject, int id) {
        requireSubject(subject);
        return reads.readLocalFirst(state -> state.usages(id)
                .filter(usage -> !usage.version().getDeleted()
                        && (usage.subject().equals(subject) || usage.subject().equals(RegistryState.lost(subject, id))))
                .sorted(Comparator.comparing(RegistryState.Usage::subject))
                .findFirst()
                .map(usage -> of(state, subject, usage.version()))
                .orElseThrow(() ->
                        new RegistryError(40403, "Schema " + id + " is not a version of subject '" + subject + "'.")));
    }

    /** The schema with this id, in whichever subject. */
    public ParsedSchema parsed(int id) {
        return reads.readLocalFirst(state -> {
            var _ = state.requireSchema(id);
            SchemaRights.requireSchema(state, List.of(id));
            return parsing.get().parseStored(state, id);
        });
    }

    /** Parses a schema that need not be registered, for one use. */
    public <T> T withParsed(SchemaType type, String text, Function<ParsedSchema, T> use) {
        return SchemaProposal.with(
                reads.state(),
                parsing.get(),
                request(RegistryState.GLOBAL, type, text),
                proposal -> use.apply(proposal.validSchema()));
    }

    /** The version that has this schema, if this node knows one. */
    public Optional<SubjectSchema> find(String subject, SchemaType type, String text) {
        requireSubject(subject);
        RegistryState state = reads.state();
        return SchemaProposal.with(state, parsing.get(), request(subject, type, text), SchemaProposal::findRegistered)
                .map(reply -> of(state, subject, reply.getVersions(0)));
    }

    /** Throws what {@link #register} would, but stores nothing. */
    public void checkRegistration(String subject, SchemaType type, String text) {
        requireSubject(subject);
        var _ = changes.get().dryRun(request(subject, type, text), false, rights);
    }

    public SubjectSchema register(String subject, SchemaType type, String text) {
        requireSubject(subject);
        return withId(
                subject,
                changes.get()
                        .register(request(subject, type, text), false, rights)
                        .getVersions(0)
                        .getId());
    }

    static void requireSubject(String subject) {
        CallerAccess.current()
                .require(
                        AclOperation.DESCRIBE,
                        ResourceType.TOPIC,
                        OperationRight.topicOf(RegistryCall.validSubject(subject)));
    }

    private static SchemaRequest request(String subject, SchemaType type, String text) {
        return new SchemaRequest(
                subject,
                StoredSchema.newBuilder()
                        .setType(type.name())
                        .setText(ByteString.copyFromUtf8(text))
                        .build(),
                StoredVersion.getDefaultInstance(),
                Optional.empty(),
                Optional.empty(),
                SchemaRights::requireVersion);
    }

    private SubjectSchema of(RegistryState state, String subject, StoredVersion version) {
        int id = version.getId();
        return new SubjectSchema(
                subject,
                version.getNumber(),
                id,
                SchemaType.valueOf(state.requireSchema(id).getType()),
                parsing.get().parseStored(state, id));
    }
}
