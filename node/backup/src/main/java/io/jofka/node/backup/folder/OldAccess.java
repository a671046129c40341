package io.jofka.node.backup.folder;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.rest.ApiNames;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Converts the {@code access.json} of an {@link OldFolder}, which has users, ACLs and quotas as the REST API shows them. */
final class OldAccess {
    private OldAccess() {}

    static List<MetadataRecord> records(JsonNode access) {
        List<MetadataRecord> records = new ArrayList<>();
        access.path("users")
                .forEach(user -> user.path("credentials")
                        .forEach(one -> records.add(new MetadataRecord.UserCredential(
                                user.path("name").asText(),
                                ScramCredential.ofKeys(
                                        ScramMechanism.named(
                                                        one.path("mechanism").asText())
                                                .orElseThrow(),
                                        OldReaders.base64(one.path("salt")),
                                        OldReaders.base64(one.path("storedKey")),
                                        OldReaders.base64(one.path("serverKey")),
                                        one.path("iterations").asInt())))));
        access.path("acls")
                .forEach(acl -> records.add(new MetadataRecord.Acl(new AclRule(
                        new Resource(
                                constant(ResourceType.class, acl.path("resourceType")),
                                acl.path("resourceName").asText()),
                        constant(PatternType.class, acl.path("patternType")),
                        acl.path("principal").asText(),
                        acl.path("host").asText(AclRule.ANY_HOST),
                        constant(AclOperation.class, acl.path("operation")),
                        constant(Permission.class, acl.path("permission"))))));
        access.path("quotas")
                .forEach(quota -> quota.path("limits")
                        .forEachEntry((key, rate) -> records.add(new MetadataRecord.Quota(
                                new QuotaEntity(
                                        match(quota.path("user")),
                                        match(quota.path("clientId")),
                                        match(quota.path("ip"))),
                                QuotaKey.named(key).orElseThrow(),
                                OptionalDouble.of(rate.asDouble())))));
        return records;
    }

    private static <E extends Enum<E>> E constant(Class<E> type, JsonNode word) {
        return Stream.of(type.getEnumConstants())
                .filter(constant -> ApiNames.of(constant).equals(word.asText()))
                .findFirst()
                .orElseThrow();
    }

    private static QuotaEntity.Match match(JsonNode name) {
        if (!name.isTextual()) {
            return QuotaEntity.Match.IGNORED;
        }
        return name.asText().equals(QuotaEntity.ANY)
                ? QuotaEntity.Match.DEFAULT
                : QuotaEntity.Match.named(name.asText());
    }
}
