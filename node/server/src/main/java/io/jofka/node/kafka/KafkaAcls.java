package io.jofka.node.kafka;

import io.jofka.api.TextFiles;
import io.jofka.api.VisibleText;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.AddressRange;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.security.AclPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Reads, checks and prints the ACLs of a Kafka cluster. */
public final class KafkaAcls {
    private static final Pattern RESOURCE = Pattern.compile(
            "Current ACLs for resource `ResourcePattern\\(resourceType=(\\w+), name=(.*), patternType=(\\w+)\\)`:");
    private static final Pattern ENTRY =
            Pattern.compile("\\(principal=(.*), host=(.*), operation=(\\w+), permissionType=(\\w+)\\)");

    private KafkaAcls() {}

    /** Reads what {@code kafka-acls.sh --list} prints. Any other line may be a deny that is damaged, so it is an error. */
    public static List<AclBinding> read(Path file) throws IOException {
        List<AclBinding> acls = new ArrayList<>();
        ResourcePattern pattern = null;
        int number = 0;
        for (String line : TextFiles.read(file).lines().map(String::strip).toList()) {
            number++;
            Matcher resource = RESOURCE.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            if (resource.matches()) {
                pattern = new ResourcePattern(
                        ResourceType.fromString(resource.group(1)),
                        resource.group(2),
                        PatternType.fromString(resource.group(3)));
            } else if (entry.matches() && pattern != null) {
                acls.add(new AclBinding(
                        pattern,
                        new AccessControlEntry(
                                entry.group(1),
                                entry.group(2),
                                AclOperation.fromString(entry.group(3)),
                                AclPermissionType.fromString(entry.group(4)))));
            } else if (!line.isEmpty()) {
                throw new IOException(file + ", line " + number + " is not as kafka-acls.sh --list prints it");
            }
        }
        return acls;
    }

    /** Separates the entries that a node accepts from the others. */
    public static AclPlan.Source source(Collection<AclBinding> acls) {
        List<AclRule> rules = new ArrayList<>();
        List<String> unsupported = new ArrayList<>();
        boolean hasUnsupportedDeny = false;
        for (AclBinding acl :
                acls.stream().map(KafkaAcls::normalized).distinct().toList()) {
            Optional<String> problem = problem(acl);
            problem.ifPresentOrElse(why -> unsupported.add(text(acl) + ": " + why), () -> rules.add(rule(acl)));
            hasUnsupportedDeny |= problem.isPresent() && acl.entry().permissionType() != AclPermissionType.ALLOW;
        }
        return new AclPlan.Source(rules, unsupported, hasUnsupportedDeny);
    }

    public static AclBinding binding(AclRule acl) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.valueOf(acl.resource().type().name()),
                        acl.resource().name(),
                        PatternType.valueOf(acl.pattern().name())),
                new AccessControlEntry(
                        acl.principal(),
                        acl.host(),
                        AclOperation.valueOf(acl.operation().name()),
                        AclPermissionType.valueOf(acl.permission().name())));
    }

    /** With an IPv6 address written out, as nodes compare it. */
    public static AclBinding normalized(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        return AddressRange.address(entry.host()).isEmpty() || entry.host().contains("%")
                ? acl
                : new AclBinding(
                        acl.pattern(),
                        new AccessControlEntry(
                                entry.principal(),
                                InetAddress.ofLiteral(entry.host()).getHostAddress(),
                                entry.operation(),
                                entry.permissionType()));
    }

    /** Why a node would refuse it. */
    public static Optional<String> problem(AclBinding acl) {
        try {
            return rule(acl).problem();
        } catch (IllegalArgumentException unknown) {
            return Optional.of("Jofka has no such resource type or operation");
        }
    }

    /** @throws IllegalArgumentException if it has a resource type or an operation that nodes do not know */
    private static AclRule rule(AclBinding acl) {
        return new AclRule(
                new Resource(
                        io.jofka.node.access.ResourceType.valueOf(
                                acl.pattern().resourceType().name()),
                        acl.pattern().name()),
                io.jofka.node.access.PatternType.valueOf(
                        acl.pattern().patternType().name()),
                acl.entry().principal(),
                acl.entry().host(),
                io.jofka.node.access.AclOperation.valueOf(
                        acl.entry().operation().name()),
                Permission.valueOf(acl.entry().permissionType().name()));
    }

    public static String text(AclBinding acl) {
        return VisibleText.of(acl.entry().permissionType() + " " + acl.entry().principal() + " "
                + acl.entry().operation() + " " + acl.pattern().resourceType() + " "
                + acl.pattern().patternType() + " " + acl.pattern().name() + " from "
                + acl.entry().host());
    }
}
