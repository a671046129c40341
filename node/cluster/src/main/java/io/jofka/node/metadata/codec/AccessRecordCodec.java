package io.jofka.node.metadata.codec;

import com.google.protobuf.ByteString;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclFilter.NameMatch;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.WireCode;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.CreateAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.config.QuotedText;
import io.jofka.node.metadata.proto.AclFilterMessage;
import io.jofka.node.metadata.proto.AclListMessage;
import io.jofka.node.metadata.proto.AclRecord;
import io.jofka.node.metadata.proto.AlterQuotasMessage;
import io.jofka.node.metadata.proto.DeleteAclsMessage;
import io.jofka.node.metadata.proto.QuotaChangeMessage;
import io.jofka.node.metadata.proto.QuotaMatch;
import io.jofka.node.metadata.proto.QuotaRecord;
import io.jofka.node.metadata.proto.SessionKeyRecord;
import java.util.Base64;
import java.util.List;
import java.util.OptionalDouble;

/** Encodes ACLs, quotas and session keys for {@link RecordCodec} and {@link CommandCodec}. */
final class AccessRecordCodec {
    private AccessRecordCodec() {}

    static AclRecord message(AclRule acl) {
        return AclRecord.newBuilder()
                .setResourceType(acl.resource().type().code())
                .setResourceName(acl.resource().name())
                .setPatternType(acl.pattern().code())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermission(acl.permission().code())
                .build();
    }

    static AclRule acl(AclRecord record) {
        return new AclRule(
                new Resource(constant(ResourceType.class, record.getResourceType()), record.getResourceName()),
                constant(PatternType.class, record.getPatternType()),
                record.getPrincipal(),
                record.getHost(),
                constant(AclOperation.class, record.getOperation()),
                constant(Permission.class, record.getPermission()));
    }

    private static <E extends Enum<E> & WireCode> E constant(Class<E> type, int code) {
        return WireCode.find(type, (byte) code)
                .orElseThrow(() -> new UnreadableMetadata("An ACL has the unknown " + type.getSimpleName() + " " + code
                        + ". A newer version of Jofka wrote it: upgrade this node."));
    }

    static AclListMessage messages(List<AclRule> acls) {
        AclListMessage.Builder list = AclListMessage.newBuilder();
        acls.forEach(acl -> list.addAcls(message(acl)));
        return list.build();
    }

    static List<AclRule> acls(AclListMessage list) {
        return list.getAclsList().stream().map(AccessRecordCodec::acl).toList();
    }

    static CreateAcls creation(AclListMessage list) {
        return new CreateAcls(acls(list));
    }

    static DeleteAclsMessage message(DeleteAcls command) {
        DeleteAclsMessage.Builder message = DeleteAclsMessage.newBuilder();
        command.filters().forEach(filter -> message.addFilters(message(filter)));
        return message.build();
    }

    private static AclFilterMessage message(AclFilter filter) {
        AclFilterMessage.Builder message =
                AclFilterMessage.newBuilder().setNameMatch(filter.nameMatch().code());
        if (filter.resourceType() != null) {
            message.setResourceType(filter.resourceType().code());
        }
        if (filter.resourceName() != null) {
            message.setResourceName(filter.resourceName());
        }
        if (filter.principal() != null) {
            message.setPrincipal(filter.principal());
        }
        if (filter.host() != null) {
            message.setHost(filter.host());
        }
        if (filter.operation() != null) {
            message.setOperation(filter.operation().code());
        }
        if (filter.permission() != null) {
            message.setPermission(filter.permission().code());
        }
        return message.build();
    }

    static DeleteAcls deletion(DeleteAclsMessage message) {
        return new DeleteAcls(
                message.getFiltersList().stream().map(AccessRecordCodec::filter).toList());
    }

    private static AclFilter filter(AclFilterMessage message) {
        return new AclFilter(
                message.hasResourceType() ? constant(ResourceType.class, message.getResourceType()) : null,
                message.hasResourceName() ? message.getResourceName() : null,
                constant(NameMatch.class, message.getNameMatch()),
                message.hasPrincipal() ? message.getPrincipal() : null,
                message.hasHost() ? message.getHost() : null,
                message.hasOperation() ? constant(AclOperation.class, message.getOperation()) : null,
                message.hasPermission() ? constant(Permission.class, message.getPermission()) : null);
    }

    static QuotaRecord message(MetadataRecord.Quota quota) {
        QuotaRecord.Builder message =
                QuotaRecord.newBuilder().setKey(quota.key().text());
        QuotaEntity entity = quota.entity();
        if (!entity.user().equals(Match.IGNORED)) {
            message.setUser(message(entity.user()));
        }
        if (!entity.clientId().equals(Match.IGNORED)) {
            message.setClientId(message(entity.clientId()));
        }
        if (!entity.ip().equals(Match.IGNORED)) {
            message.setIp(message(entity.ip()));
        }
        quota.rate().ifPresent(message::setRate);
        return message.build();
    }

    private static QuotaMatch message(Match match) {
        return match.equals(Match.DEFAULT)
                ? QuotaMatch.getDefaultInstance()
                : QuotaMatch.newBuilder().setName(match.name()).build();
    }

    static MetadataRecord.Quota quota(QuotaRecord record) {
        return new MetadataRecord.Quota(
                new QuotaEntity(
                        record.hasUser() ? match(record.getUser()) : Match.IGNORED,
                        record.hasClientId() ? match(record.getClientId()) : Match.IGNORED,
                        record.hasIp() ? match(record.getIp()) : Match.IGNORED),
                QuotaKey.named(record.getKey())
                        .orElseThrow(() -> new UnreadableMetadata("A quota has the unknown key "
                                + QuotedText.of(record.getKey())
                                + ". A newer version of Jofka wrote it: upgrade this node.")),
                record.hasRate() ? OptionalDouble.of(record.getRate()) : OptionalDouble.empty());
    }

    private static Match match(QuotaMatch message) {
        return message.hasName() ? Match.named(message.getName()) : Match.DEFAULT;
    }

    static AlterQuotasMessage message(AlterQuotas command) {
        AlterQuotasMessage.Builder message = AlterQuotasMessage.newBuilder();
        for (QuotaChange change : command.changes()) {
            QuotaChangeMessage.Builder one = QuotaChangeMessage.newBuilder();
            change.rates()
                    .forEach((key, rate) ->
                            one.addQuotas(message(new MetadataRecord.Quota(change.entity(), key, rate))));
            message.addChanges(one);
        }
        return message.build();
    }

    static AlterQuotas quotas(AlterQuotasMessage message) {
        return new AlterQuotas(message.getChangesList().stream()
                .map(change -> QuotaChange.of(change.getQuotasList().stream()
                        .map(AccessRecordCodec::quota)
                        .toList()))
                .toList());
    }

    static SessionKeyRecord sessionKey(int node, String key) {
        return SessionKeyRecord.newBuilder()
                .setNode(node)
                .setKey(ByteString.copyFrom(Base64.getDecoder().decode(key)))
                .build();
    }

    static AddSessionKey sessionKey(SessionKeyRecord record) {
        return new AddSessionKey(
                record.getNode(),
                Base64.getEncoder().encodeToString(record.getKey().toByteArray()));
    }
}
