package io.jofka.node.registry.catalog;

import com.google.protobuf.ByteString;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.SchemaIdentity;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.CheckBasis;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client's schema, parsed and compared with a subject in one state of the registry. */
public final class SchemaProposal {
    private static final int MAX_REASONS = 20;

    private final RegistryState state;
    private final SchemaParsing parsing;
    private final SchemaRequest request;
    private final String subject;
    private final CheckBasis basis;
    private final SchemaParsing.SizedSchema parsed;
    /** With the metadata and rules as sent. */
    private final StoredSchema sent;
    /** The schema with inherited and configured metadata and rules merged in. */
    private final StoredSchema merged;
    /** Why it cannot become a new version. It can still be imported, and found afterwards. */
    private @Nullable RegistryError validationError;

    private SchemaProposal(RegistryState state, SchemaParsing parsing, SchemaRequest request, StoredSchema source) {
        this.state = state;
        this.parsing = parsing;
        this.request = request;
        this.subject = request.subject();
        this.basis = state.checkBasis(subject);
        for (StoredReference reference : source.getReferencesList()) {
            if (state.version(reference.getSubject(), reference.getVersion(), false)
                    .isEmpty()) {
                validationError = badReference(reference, "is deleted");
            }
        }
        this.parsed = parse(source);
        ParsedSchema schema = parsed.schema();
        this.sent = parsing.run(
                        parsed.bytes(),
                        () -> StoredSchema.newBuilder()
                                .setText(ByteString.copyFromUtf8(schema.text()))
                                .setForm(SchemaIdentity.hash(source.getType() + schema.canonical()))
                                .setLookupForm(SchemaIdentity.hash(source.getType() + schema.lookupForm())))
                .setType(source.getType())
                .addAllReferences(source.getReferencesList())
                .setMetadata(request.metadata().orElse(""))
                .setRuleSet(request.ruleSet().orElse(""))
                .build();
        this.merged = sent.toBuilder()
                .setMetadata(mergeWithConfig("Metadata", request.metadata().orElse(basis.getMetadata())))
                .setRuleSet(mergeWithConfig("RuleSet", request.ruleSet().orElse(basis.getRuleSet())))
                .build();
    }

    /** Parses the schema for one use. */
    public static <T> T with(
            RegistryState state, SchemaParsing parsing, SchemaRequest request, Function<SchemaProposal, T> use) {
        StoredSchema source = resolve(state, source(state, request), request.rights());
        return parsing.withLockIfLarge(
                state, source, () -> use.apply(new SchemaProposal(state, parsing, request, source)));
    }

    /** A request with only metadata or rules applies them to the newest schema. */
    private static StoredSchema source(RegistryState state, SchemaRequest request) {
        if (!request.schema().getText().isEmpty()) {
            return withinLimit(request.schema());
        }
        return state.version(request.subject(), RegistryState.LATEST, false)
                .filter(_ -> request.metadata().isPresent() || request.ruleSet().isPresent())
                .map(latest -> state.requireSchema(latest.getId()))
                .orElseThrow(() -> new RegistryError(42201, "Empty schema"));
    }

    private static StoredSchema withinLimit(StoredSchema schema) {
        if (schema.getText().size() > SchemaParsing.MAX_BYTES) {
            throw RegistryError.overLimit("A schema may have at most " + SchemaParsing.MAX_BYTES + " bytes, not "
                    + schema.getText().size() + ".");
        }
        if (schema.getReferencesCount() > SchemaParsing.MAX_REFERENCES) {
            throw SchemaParsing.tooManyReferences();
        }
        return schema;
    }

    private static RegistryError badReference(StoredReference reference, String fault) {
        return RegistryError.invalidSchema("the reference '" + reference.getName() + "' names version "
                + reference.getVersion() + " of subject '" + reference.getSubject() + "', which " + fault + ".");
    }

    private static StoredSchema resolve(RegistryState state, StoredSchema source, SchemaRequest.ReadRights rights) {
        StoredSchema.Builder resolved = source.toBuilder().clearReferences();
        for (StoredReference reference : source.getReferencesList()) {
            int number = reference.getVersion();
            rights.require(state, reference.getSubject(), number);

            StoredVersion version = state.version(reference.getSubject(), number, number != RegistryState.LATEST)
                    .orElseThrow(() -> badReference(reference, "does not exist"));
            String type = state.requireSchema(version.getId()).getType();
            if (!type.equals(source.getType())) {
                throw badReference(reference, "is " + type + ", not " + source.getType());
            }

            resolved.addReferences(
                    reference.toBuilder().setVersion(version.getNumber()).setId(version.getId()));
        }
        return resolved.build();
    }

    private SchemaParsing.SizedSchema parse(StoredSchema source) {
        try {
            return parsing.parse(state, source, false);
        } catch (RegistryError strict) {
            validationError = strict;
            return parsing.parse(state, source, true);
        }
    }

    private String mergeWithConfig(String kind, String own) {
        return Attachments.merge(
                basis.getConfigOrDefault("default" + kind, ""), own, basis.getConfigOrDefault("override" + kind, ""));
    }

    public SchemaType type() {
        return SchemaType.valueOf(sent.getType());
    }

    /** Throws if it is not valid as a new version. */
    public ParsedSchema validSchema() {
        if (validationError != null) {
            throw validationError;
        }
        return parsed.schema();
    }

    /** The response if this schema is already registered; otherwise empty. */
    public Optional<RegistryReply> findRegistered() {
        StoredVersion given = request.version();
        boolean configured = !mergeWithConfig("Metadata", "").isEmpty()
                || !mergeWithConfig("RuleSet", "").isEmpty();
        return state.find(subject, merged, false)
                .or(() -> configured ? Optional.empty() : state.find(subject, sent, false))
                .or(() -> findRenumbered(false))
                .filter(found -> given.getNumber() == 0 || given.getNumber() == found.getNumber())
                .filter(found -> given.getId() == 0 || given.getId() == found.getId())
                .map(found -> RegistryReply.newBuilder()
                        .addVersions(found)
                        .setSchema(state.requireSchema(found.getId()))
                        .build());
    }

    /** Ignores the version number in the metadata, unless the client asks for the next one. */
    private Optional<StoredVersion> findRenumbered(boolean withDeleted) {
        Optional<String> next = Optional.of(Integer.toString(state.highestVersion(subject) + 1));
        return Attachments.property(sent.getMetadata(), Attachments.VERSION).equals(next)
                ? Optional.empty()
                : state.find(subject, merged, withDeleted, this::differsOnlyInNumber);
    }

    private boolean differsOnlyInNumber(StoredSchema stored) {
        return Attachments.withoutVersion(stored.getMetadata()).equals(Attachments.withoutVersion(merged.getMetadata()))
                && SchemaIdentity.matchesLookup(
                        merged.toBuilder().setMetadata(stored.getMetadata()).build(), stored);
    }

    /** The version with this schema or, failing that, one that differs only in what serializers add or do not know. */
    public StoredVersion lookUp(boolean withDeleted) {
        return state.find(subject, sent, withDeleted)
                .or(() -> state.find(subject, sent, withDeleted, this::matchesLoosely))
                .or(() -> findRenumbered(withDeleted))
                .orElseThrow(() -> validationError == null ? RegistryError.noSchema() : validationError);
    }

    private boolean matchesLoosely(StoredSchema stored) {
        return (sent.getReferencesCount() == 0
                        || Set.copyOf(sent.getReferencesList()).equals(Set.copyOf(stored.getReferencesList())))
                && (request.metadata().isEmpty() || merged.getMetadata().equals(stored.getMetadata()))
                && (request.ruleSet().isEmpty() || merged.getRuleSet().equals(stored.getRuleSet()));
    }

    /** Throws unless it can be a new version. */
    AddVersion toRegistration() {
        if (request.version().getId() > 0) {
            RegistryMachine.requireImport(subject, state.mode(subject));
        }
        RegistryMachine.requireReadWrite(subject, state.mode(subject));
        List<String> reasons = incompatibilities();
        if (!reasons.isEmpty()) {
            throw new RegistryError(
                    409,
                    "Schema being registered is incompatible with an earlier schema for subject \"" + subject + "\". "
                            + String.join(" ", reasons));
        }
        String metadata = Attachments.withVersion(merged.getMetadata(), state.highestVersion(subject) + 1);
        return AddVersion.newBuilder()
                .setSchema(withinLimit(merged.toBuilder().setMetadata(metadata).build()))
                .setVersion(request.version())
                .setBasis(basis)
                .build();
    }

    /** An import keeps the text as it was sent, unless that is a Protobuf descriptor in base64. */
    AddVersion toImport() {
        ByteString text = request.schema().getText();
        boolean keep = text.toStringUtf8().chars().anyMatch(character -> character == '{' || character == ';');
        return AddVersion.newBuilder()
                .setSchema(withinLimit(sent.toBuilder()
                        .setText(keep ? text : sent.getText())
                        .setGuid(request.schema().getGuid())
                        .build()))
                .setVersion(request.version())
                .build();
    }

    /** Why the subject's compatibility level rejects it as a new version. */
    public List<String> incompatibilities() {
        return incompatibilities(basis.getVersionsList());
    }

    /** The reasons against the first of these versions that it is not compatible with. */
    public List<String> incompatibilities(List<StoredVersion> newestFirst) {
        if (validationError != null) {
            throw validationError;
        }
        String level = basis.getConfigOrThrow(RegistryState.LEVEL);
        return newestFirst.stream()
                .filter(version -> !level.equals("NONE") && isInSameGroup(version))
                .limit(level.endsWith("_TRANSITIVE") ? Long.MAX_VALUE : 1)
                .map(version -> compare(version.getId(), level).stream()
                        .distinct()
                        .limit(MAX_REASONS)
                        .map(reason -> "Version " + version.getNumber() + " (" + level + "): " + reason)
                        .toList())
                .filter(reasons -> !reasons.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private boolean isInSameGroup(StoredVersion version) {
        String group = basis.getConfigOrDefault(RegistryState.GROUP, "");
        return group.isEmpty()
                || Attachments.property(merged.getMetadata(), group)
                        .equals(Attachments.property(
                                state.requireSchema(version.getId()).getMetadata(), group));
    }

    private List<String> compare(int id, String level) {
        String type = state.requireSchema(id).getType();
        if (!type.equals(sent.getType())) {
            return List.of("The schema type changes from " + type + " to " + sent.getType()
                    + ". Use another subject, or the level NONE.");
        }
        LockSupport.parkNanos(1); // lets other virtual threads run between thousands of versions
        SchemaParsing.SizedSchema old = parsing.getOrParse(state, id);
        boolean lenient = basis.getConfigOrDefault(RegistryState.POLICY, "").equals("LENIENT");
        return parsing.run(Math.max(old.bytes(), parsed.bytes()), () -> {
            List<String> reasons = new ArrayList<>();
            if (!level.startsWith("FORWARD")) {
                reasons.addAll(parsed.schema().incompatibilities(old.schema(), true, lenient));
            }
            if (!level.startsWith("BACKWARD")) {
                reasons.addAll(old.schema().incompatibilities(parsed.schema(), false, lenient));
            }
            return reasons;
        });
    }
}
