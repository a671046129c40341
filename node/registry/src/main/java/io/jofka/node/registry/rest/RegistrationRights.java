package io.jofka.node.registry.rest;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.OperationRight;
import java.util.function.Predicate;

/**
 * What the current caller needs to add a version. Registering one that exists is only a look-up.
 *
 * @param isProtected whether a subject guards a topic against those who may only write to it
 */
public record RegistrationRights(Predicate<String> isProtected) implements RegistryChanges.Rights {
    @Override
    public void requireImport() {
        SchemaRights.requireImport();
    }

    /** What a change of an import needs besides the right to import. */
    void require(RegistryCommand change) {
        if (change.hasAdd()) {
            requireNewVersion(change.getSubject());
        } else if (!change.getSubject().isEmpty()) {
            CallerAccess.current()
                    .require(
                            AclOperation.ALTER_CONFIGS,
                            ResourceType.TOPIC,
                            OperationRight.topicOf(change.getSubject()));
        }
    }

    @Override
    public void requireNewVersion(String subject) {
        CallerAccess caller = CallerAccess.current();
        caller.require(AclOperation.WRITE, ResourceType.TOPIC, OperationRight.topicOf(subject));
        if (isProtected.test(subject)) {
            caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, OperationRight.topicOf(subject));
        }
    }
}
