package io.jofka.node.registry.catalog;

import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.Optional;

/**
 * A schema as a client has sent it.
 *
 * @param schema its type, text and references, and for an import its GUID
 * @param version the id and version number that the client has sent; 0 if absent
 * @param metadata absent to inherit that of the newest version; likewise the rule set
 * @param rights checks the references
 */
public record SchemaRequest(
        String subject,
        StoredSchema schema,
        StoredVersion version,
        Optional<String> metadata,
        Optional<String> ruleSet,
        ReadRights rights) {
    /** Throws if the client may not read a version, which need not exist. */
    @FunctionalInterface
    public interface ReadRights {
        void require(RegistryState state, String subject, int version);
    }
}
