package io.jofka.node.registry.catalog;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.rest.OperationRight;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The catalog in this node's metadata image. */
public record ImageCatalog(RegistryReads reads, Supplier<SchemaParsing> parsing) implements SchemaCatalog {
    @Override
    public void askSources(String name) {
        reads.askSources(name);
    }

    @Override
    public long revision() {
        return reads.state().table().revision();
    }

    @Override
    public Optional<SchemaType> type(int id) {
        return reads.state().schema(id).map(schema -> SchemaType.valueOf(schema.getType()));
    }

    @Override
    public Optional<UUID> guid(int id) {
        return reads.state().schema(id).map(schema -> UUID.fromString(schema.getGuid()));
    }

    @Override
    public List<Integer> ids(UUID guid) {
        return reads.state().idsOfGuid(guid.toString()).toList();
    }

    @Override
    public List<Version> versions(String subject) {
        return reads.state()
                .versions(subject, true)
                .map(stored -> version(subject, stored))
                .toList();
    }

    @Override
    public Optional<Version> latest(String subject) {
        return reads.state().version(subject, RegistryState.LATEST, false).map(stored -> version(subject, stored));
    }

    @Override
    public List<Version> usages(int id) {
        return reads.state()
                .usages(id)
                .map(usage -> version(usage.subject(), usage.version()))
                .toList();
    }

    @Override
    public List<String> subjects(String prefix) {
        RegistryState state = reads.state();
        return state.subjects(prefix)
                .filter(subject -> state.versionCount(subject) > 0)
                .toList();
    }

    @Override
    public Optional<ParsedSchema> parsed(int id) {
        RegistryState state = reads.state();
        return state.hasSchema(id) ? Optional.of(parsing.get().parseStored(state, id)) : Optional.empty();
    }

    @Override
    public boolean mayRead(int id, Predicate<String> mayDescribe) {
        return reads.state().isReachable(List.of(id), subject -> mayDescribe.test(OperationRight.topicOf(subject)));
    }

    private static Version version(String subject, StoredVersion stored) {
        return new Version(
                subject,
                stored.getNumber(),
                stored.getId(),
                stored.getDeleted(),
                stored.getKeepsProducers(),
                stored.getWithdrawn(),
                Math.min(stored.hasParent() ? stored.getParent() : Integer.MAX_VALUE, stored.getNumber() - 1));
    }
}
