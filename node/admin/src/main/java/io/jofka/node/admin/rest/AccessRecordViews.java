package io.jofka.node.admin.rest;

import io.jofka.node.access.AclRule;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.Acl;
import io.jofka.node.metadata.MetadataRecord.Quota;
import io.jofka.node.metadata.MetadataRecord.RemoveAcl;
import io.jofka.node.metadata.MetadataRecord.RemoveUserCredential;
import io.jofka.node.metadata.MetadataRecord.SessionKey;
import io.jofka.node.metadata.MetadataRecord.UserCredential;
import io.jofka.node.metadata.MetadataRecord.UserSeed;
import java.util.Map;

/** Describes records of the metadata log about users, ACLs, quotas and sessions; never shows a key. */
final class AccessRecordViews {
    private AccessRecordViews() {}

    /** @param details receives the fields of the record */
    static String describe(MetadataRecord metadata, Map<String, Object> details) {
        return switch (metadata) {
            case UserCredential user -> {
                details.put("user", user.user());
                details.put("mechanism", user.credential().mechanism().text());
                yield "The password of user " + user.user() + " was set for "
                        + user.credential().mechanism().text();
            }
            case RemoveUserCredential user -> {
                details.put("user", user.user());
                details.put("mechanism", user.mechanism().text());
                yield "The password of user " + user.user() + " was removed for "
                        + user.mechanism().text();
            }
            case UserSeed _ -> "The secret for the salts of unknown users was created";
            case Acl added -> "An ACL was created: " + acl(added.acl(), details);
            case RemoveAcl removed -> "An ACL was deleted: " + acl(removed.acl(), details);
            case Quota quota -> quota(quota, details);
            case SessionKey key -> {
                details.put("node", key.node());
                yield "Node " + key.node() + " has a new key for sessions";
            }
            default -> throw new IllegalArgumentException("not about access: " + metadata);
        };
    }

    private static String acl(AclRule acl, Map<String, Object> details) {
        details.put("principal", acl.principal());
        details.put("resource", acl.resource().type() + " " + acl.resource().name());
        return acl.toString();
    }

    private static String quota(Quota quota, Map<String, Object> details) {
        String key = quota.key().text();
        String entity = quota.entity().toString();
        details.put("entity", entity);
        details.put("key", key);
        return quota.rate().isPresent()
                ? "The quota " + key + " of " + entity + " is " + quota.rate().getAsDouble()
                : "The quota " + key + " of " + entity + " was removed";
    }
}
