package io.jofka.node.controller.runtime;

import io.jofka.node.common.EventSink;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.config.QuotedText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Publishes events about access: one for each user, principal and client whose users, ACLs or quotas have changed. */
record AccessEvents(EventSink events) {
    void committed(List<MetadataRecord> records, MetadataImage before, MetadataImage after) {
        Set<String> users = new TreeSet<>();
        Map<String, Integer> acls = new TreeMap<>();
        int quotas = 0;
        for (MetadataRecord metadata : records) {
            switch (metadata) {
                case MetadataRecord.UserCredential set -> users.add(set.user());
                case MetadataRecord.RemoveUserCredential removed -> users.add(removed.user());
                case MetadataRecord.Acl added -> acls.merge(added.acl().principal(), 1, Integer::sum);
                case MetadataRecord.RemoveAcl removed ->
                    acls.merge(removed.acl().principal(), 1, Integer::sum);
                case MetadataRecord.Quota _ -> quotas++;
                default -> {}
            }
        }
        acls.forEach((principal, changes) -> events.publish(
                "acl.changed",
                changes + (changes == 1 ? " ACL of " : " ACLs of ") + QuotedText.of(principal) + " changed",
                Map.of("principal", principal, "changes", changes)));
        if (quotas > 0) {
            events.publish(
                    "quota.changed",
                    quotas + (quotas == 1 ? " quota was changed" : " quotas were changed"),
                    Map.of("changes", quotas));
        }
        users.forEach(user -> publish(
                user,
                before.users().names().contains(user),
                after.users().names().contains(user)));
    }

    private void publish(String user, boolean existed, boolean exists) {
        String name = QuotedText.of(user);
        Map<String, Object> details = Map.of("user", user);
        if (!exists) {
            events.publish("user.deleted", "User " + name + " was deleted", details);
        } else if (existed) {
            events.publish("user.changed", "The password of user " + name + " was changed", details);
        } else {
            events.publish("user.created", "User " + name + " was created", details);
        }
    }
}
