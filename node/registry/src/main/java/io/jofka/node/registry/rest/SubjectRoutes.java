package io.jofka.node.registry.rest;

import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.catalog.Attachments;
import io.jofka.node.registry.catalog.ImageCatalog;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.catalog.SchemaProposal;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.registry.typed.VersionWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The operations below {@code /subjects} and {@code /compatibility}. */
record SubjectRoutes(RegistryReads reads, SchemaParsing parsing, RegistryChanges changes, RegistrationRights rights) {
    void addTo(RegistryService service) {
        service.add("listSubjects", this::list);
        service.add("lookUpSchema", this::lookUp);
        service.add("deleteSubject", call -> delete(call, 0));
        service.add("findSchemaByMetadata", this::byMetadata);
        service.add("listSchemaVersions", this::versions);
        service.add("registerSchema", this::register);
        service.add("getSchemaVersion", this::version);
        service.add("deleteSchemaVersion", call -> delete(call, call.version()).getFirst());
        service.add("getSchemaVersionText", call -> String.valueOf(version(call).get("schema")));
        service.add("listSchemaReferrers", this::referrers);
        service.add("checkCompatibility", this::check);
        service.add("checkCompatibilityWithVersion", this::check);
    }

    private List<String> list(RegistryCall call) {
        RegistryState state =
                call.flag("complete") ? reads.awaitLatestState() : reads.readAfterCatchUp(Function.identity());
        boolean configured = call.flag("configured");
        boolean deleted = call.flag("deleted");
        boolean deletedOnly = call.flag("deletedOnly");
        return call.page(SchemaRights.subjects(state, call).filter(subject -> {
            if (configured) {
                return !state.settings(subject).equals(StoredSubject.getDefaultInstance());
            }
            return deletedOnly
                    ? state.hasVersions(subject, true) && !state.hasVersions(subject, false)
                    : state.hasVersions(subject, deleted);
        }));
    }

    private List<Integer> versions(RegistryCall call) {
        String subject = call.subject();
        boolean deletedOnly = call.flag("deletedOnly");
        boolean deleted = call.flag("deleted") || deletedOnly;
        return reads.readAfterCatchUp(state -> {
            state.requireSubject(subject, deleted);
            return call.page(state.versions(subject, deleted)
                    .filter(version -> !deletedOnly || version.getDeleted())
                    .map(StoredVersion::getNumber));
        });
    }

    private Map<String, Object> version(RegistryCall call) {
        String subject = call.subject();
        int number = call.version();
        return reads.readAfterCatchUp(state -> {
            SchemaRights.requireVersion(state, subject, number);
            // clients always send deleted=true for references, and must not get a deleted version as the newest
            boolean deleted =
                    call.flag("deleted") && (number != RegistryState.LATEST || !state.hasVersions(subject, false));
            return new SchemaViews(state, parsing, call)
                    .version(subject, state.requireVersion(subject, number, deleted));
        });
    }

    private List<Integer> referrers(RegistryCall call) {
        String subject = call.subject();
        int number = call.version();
        boolean deleted = call.flag("deleted");
        return reads.readAfterCatchUp(state -> call.page(state.referrers(
                        subject,
                        state.requireVersion(subject, number, number != RegistryState.LATEST)
                                .getNumber())
                .filter(id -> state.usages(id)
                        .anyMatch(usage -> deleted || !usage.version().getDeleted()))));
    }

    private Map<String, Object> byMetadata(RegistryCall call) {
        String subject = call.subject();
        List<String> keys = call.all("key");
        List<String> values = call.all("value");
        if (keys.size() != values.size()) {
            throw new RegistryError(400, "Each 'key' needs one 'value'.");
        }
        Predicate<StoredSchema> matches = schema -> IntStream.range(0, keys.size())
                .allMatch(i ->
                        Attachments.property(schema.getMetadata(), keys.get(i)).equals(Optional.of(values.get(i))));
        return reads.readAfterCatchUp(state -> {
            state.requireSubject(subject, call.flag("deleted"));
            StoredVersion found = state.newestFirst(subject, call.flag("deleted"))
                    .filter(version -> matches.test(state.requireSchema(version.getId())))
                    .findFirst()
                    .orElseThrow(RegistryError::noSchema);
            return new SchemaViews(state, parsing, call).version(subject, found);
        });
    }

    private Map<String, Object> lookUp(RegistryCall call) {
        SchemaRequest request = RegistryBodies.schema(call);
        boolean deleted = call.flag("deleted");
        return reads.readAfterCatchUp(state -> {
            state.requireSubject(request.subject(), deleted);
            return new SchemaViews(state, parsing, call)
                    .version(
                            request.subject(),
                            SchemaProposal.with(state, parsing, request, proposal -> proposal.lookUp(deleted)));
        });
    }

    private Map<String, Object> register(RegistryCall call) {
        SchemaRequest request = RegistryBodies.schema(call);
        boolean dryRun = call.flag("dryRun");
        RegistryReply reply = dryRun
                ? changes.dryRun(request, call.isImport(), rights)
                : changes.register(request, call.isImport(), rights);
        // the id from a dry run may since have gone to another schema
        RegistryState state = dryRun ? new RegistryState(FeatureTable.EMPTY) : reads.state();
        Map<String, Object> view = new SchemaViews(state, parsing, call)
                .version(request.subject(), reply.getVersions(0), reply.getSchema());
        if (!dryRun && !call.isImport()) {
            addWarnings(view, warnings(request).ofVersion(reply.getVersions(0).getNumber()));
        }
        return view;
    }

    private VersionWarnings warnings(SchemaRequest request) {
        return new VersionWarnings(reads.images().current(), new ImageCatalog(reads, () -> parsing), request.subject());
    }

    private List<String> warnings(RegistryState state, SchemaRequest request, SchemaProposal proposal) {
        return proposal.findRegistered()
                .map(found -> warnings(request).ofVersion(found.getVersions(0).getNumber()))
                .orElseGet(() -> warnings(request)
                        .ofProposal(
                                state.highestVersion(request.subject()) + 1, proposal.type(), proposal.validSchema()));
    }

    /** A response without warnings has only the members that it always had. */
    private static void addWarnings(Map<String, Object> response, List<String> warnings) {
        if (!warnings.isEmpty()) {
            response.put("warnings", warnings);
        }
    }

    private List<Integer> delete(RegistryCall call, int version) {
        boolean permanent = call.flag("permanent");
        RegistryCommand command = RegistryCommand.newBuilder()
                .setSubject(call.subject())
                .setDelete(DeleteVersions.newBuilder()
                        .setVersion(version)
                        .setPermanent(permanent)
                        .setWithdraws(version != 0 && call.flag("withdraw")))
                .build();
        RegistryReply reply = version == 0
                ? changes.change("deleteSubject", "permanent=" + permanent, command)
                : changes.change("deleteSchemaVersion", "permanent=" + permanent + " version=" + version, command);
        return reply.getVersionsList().stream()
                .map(StoredVersion::getNumber)
                .sorted()
                .toList();
    }

    private Map<String, Object> check(RegistryCall call) {
        SchemaRequest request = RegistryBodies.schema(call);
        RegistryState state = reads.awaitLatestState();
        Map<String, Object> result = new TreeMap<>();
        List<String> reasons;
        if (call.pathParameters().containsKey("version")) {
            Optional<StoredVersion> version = state.version(request.subject(), call.version(), false);
            if (version.isEmpty() && call.version() != RegistryState.LATEST) {
                throw RegistryError.noVersion(call.version());
            }
            reasons = SchemaProposal.with(
                    state,
                    parsing,
                    request,
                    proposal -> proposal.incompatibilities(version.stream().toList()));
        } else {
            reasons = SchemaProposal.with(state, parsing, request, proposal -> {
                List<String> found = proposal.incompatibilities();
                if (found.isEmpty() && call.flag("verbose")) {
                    addWarnings(result, warnings(state, request, proposal));
                }
                return found;
            });
        }
        result.put("is_compatible", reasons.isEmpty());
        if (call.flag("verbose")) {
            result.put("messages", reasons);
        }
        return result;
    }
}
