package io.jofka.node.access;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;

/** Apache Kafka's own authorizer, loaded by name as a broker does. */
final class KafkaAuthorizer {
    private static final String PACKAGE = "org.apache.kafka.metadata.authorizer.";

    /** Would report each new authorizer. Loggers without a reference lose their level. */
    private static final Logger LOGGER = Logger.getLogger("org.apache.kafka.metadata.authorizer");

    static {
        LOGGER.setLevel(Level.WARNING);
    }

    private final Authorizer authorizer;

    KafkaAuthorizer(AccessRules rules) throws ReflectiveOperationException {
        Class<?> type = Class.forName(PACKAGE + "StandardAuthorizer");
        this.authorizer = (Authorizer) type.getConstructor().newInstance();
        ((Monitorable) authorizer).withPluginMetrics(new PluginMetricsImpl(new Metrics(), new LinkedHashMap<>()));
        authorizer.configure(Map.of(
                "super.users", String.join(";", rules.superUsers()),
                "allow.everyone.if.no.acl.found", Boolean.toString(rules.allowIfNoAcl())));
        var convert = Class.forName(PACKAGE + "StandardAcl").getMethod("fromAclBinding", AclBinding.class);
        Map<Uuid, Object> snapshot = new HashMap<>();
        for (AclRule acl : rules.acls().find(AclFilter.ALL)) {
            snapshot.put(new Uuid(1, snapshot.size()), convert.invoke(null, kafka(acl)));
        }
        type.getMethod("loadSnapshot", Map.class).invoke(authorizer, snapshot);
        type.getMethod("completeInitialLoad").invoke(authorizer);
    }

    boolean allows(String principal, String host, AclOperation operation, Resource resource) {
        Action action = new Action(kafka(operation), pattern(resource, PatternType.LITERAL), 1, false, false);
        return authorizer
                        .authorize(new Caller(principal, host), List.of(action))
                        .getFirst()
                == AuthorizationResult.ALLOWED;
    }

    boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
        return authorizer.authorizeByResourceType(new Caller(principal, host), kafka(operation), kafka(type))
                == AuthorizationResult.ALLOWED;
    }

    static AclBinding kafka(AclRule acl) {
        return new AclBinding(
                pattern(acl.resource(), acl.pattern()),
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        kafka(acl.operation()),
                        AclPermissionType.fromCode(acl.permission().code())));
    }

    static AclBindingFilter kafka(AclFilter filter) {
        ResourceType type = filter.resourceType();
        AclOperation operation = filter.operation();
        Permission permission = filter.permission();
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        type == null ? org.apache.kafka.common.resource.ResourceType.ANY : kafka(type),
                        filter.resourceName(),
                        org.apache.kafka.common.resource.PatternType.fromCode(
                                filter.nameMatch().code())),
                new AccessControlEntryFilter(
                        filter.principal(),
                        filter.host(),
                        operation == null ? org.apache.kafka.common.acl.AclOperation.ANY : kafka(operation),
                        permission == null ? AclPermissionType.ANY : AclPermissionType.fromCode(permission.code())));
    }

    private static org.apache.kafka.common.acl.AclOperation kafka(AclOperation operation) {
        return org.apache.kafka.common.acl.AclOperation.fromCode(operation.code());
    }

    private static org.apache.kafka.common.resource.ResourceType kafka(ResourceType type) {
        return org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
    }

    private static ResourcePattern pattern(Resource resource, PatternType pattern) {
        return new ResourcePattern(
                kafka(resource.type()),
                resource.name(),
                org.apache.kafka.common.resource.PatternType.fromCode(pattern.code()));
    }

    private record Caller(String name, String host) implements AuthorizableRequestContext {
        @Override
        public String listenerName() {
            return "kafka";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.SASL_SSL;
        }

        @Override
        public KafkaPrincipal principal() {
            int colon = name.indexOf(':');
            return new KafkaPrincipal(name.substring(0, colon), name.substring(colon + 1));
        }

        @Override
        public InetAddress clientAddress() {
            try {
                return InetAddress.getByName(host);
            } catch (UnknownHostException e) {
                throw new AssertionError(host, e);
            }
        }

        @Override
        public int requestType() {
            return 0;
        }

        @Override
        public int requestVersion() {
            return 0;
        }

        @Override
        public String clientId() {
            return "test";
        }

        @Override
        public int correlationId() {
            return 0;
        }
    }
}
