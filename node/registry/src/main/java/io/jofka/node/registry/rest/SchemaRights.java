package io.jofka.node.registry.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.OperationRight;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy.Enforcement;
import java.util.List;
import java.util.stream.Stream;

/** Authorization checks that cannot be derived from the request path. */
final class SchemaRights {
    private SchemaRights() {}

    static void requireImport() {
        CallerAccess.current().require(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER.name());
    }

    /** Deserializers fetch references by subject and version, so a reader of a schema may read what it references. */
    static void requireVersion(RegistryState state, String subject, int version) {
        if (!mayDescribe(subject)
                && !state.isReachable(state.referrers(subject, version).toList(), SchemaRights::mayDescribe)) {
            CallerAccess.current().require(AclOperation.DESCRIBE, ResourceType.TOPIC, OperationRight.topicOf(subject));
        }
    }

    /** Requires the right to one of these equal schemas. Only the log of denials names a subject. */
    static void requireSchema(RegistryState state, List<Integer> ids) {
        CallerAccess access = CallerAccess.current();
        if (access.enforcement() == Enforcement.NONE || state.isReachable(ids, SchemaRights::mayDescribe)) {
            return;
        }
        String subject = state.usages(ids.getFirst()).findFirst().orElseThrow().subject();
        if (!access.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, OperationRight.topicOf(subject))) {
            throw new ProblemException(
                    access.caller().isAnonymous() ? Fault.UNAUTHENTICATED : Fault.FORBIDDEN,
                    "Reading this schema needs the right to describe a topic whose subject has or references it.");
        }
    }

    /** The subjects with the prefix of a request that the caller may see. */
    static Stream<String> subjects(RegistryState state, RegistryCall call) {
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.TOPIC);
        boolean complete = call.flag("complete");
        return state.subjects(call.subjectPrefix())
                .filter(subject -> access.includeInList(ResourceType.TOPIC, OperationRight.topicOf(subject), complete));
    }

    static boolean isVisible(String subject) {
        return CallerAccess.current()
                .isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, OperationRight.topicOf(subject));
    }

    private static boolean mayDescribe(String subject) {
        CallerAccess access = CallerAccess.current();
        return access.enforcement() == Enforcement.NONE
                || access.mayDo(
                        AclOperation.DESCRIBE, new Resource(ResourceType.TOPIC, OperationRight.topicOf(subject)));
    }
}
