package io.jofka.node.backup.restore;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AclPlan;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** The users, ACLs and quotas of a backup that this cluster lacks. What it has stays as it is. */
record AccessPlan(List<UserChange> users, List<AclRule> acls, List<QuotaChange> quotas) {
    private static final int ITEMS_AT_ONCE = 500;

    /** Changes nothing, and throws a problem for whatever would stop the restore. */
    static AccessPlan of(RestoreInput input, List<Finding> notes) {
        RestoreRequest request = input.request();
        AccessTables saved = input.savedImage().access();
        AccessPlan missing = missing(saved, input.ownImage().access());
        if (!request.hasAccess()) {
            if (request.isForAllTopics() && !request.isCopy() && input.backup().getAccessItems() > 0) {
                notes.add(Finding.note(
                        "access-not-restored",
                        "",
                        "The backup also has "
                                + missing(saved, AccessTables.EMPTY).summary() + ".",
                        "They are restored only on request.",
                        "access"));
            }
            return new AccessPlan(List.of(), List.of(), List.of());
        } else if (input.backup().getLacksAccess()) {
            throw BackupContext.rejection("The backup has no users, ACLs and quotas.");
        }
        CallerAccess caller = CallerAccess.current();
        caller.require(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER.name());
        if (!missing.quotas().isEmpty()) {
            caller.require(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER.name());
        }
        if (!missing.users().stream().map(UserChange::user).allMatch(caller::mayChangeUser)) {
            throw new ProblemException(Fault.FORBIDDEN, "Only a super user can restore super users.");
        }
        notes.add(Finding.note(
                "access-added", "", (request.isDryRun() ? "Would add " : "Added ") + missing.summary() + "."));
        return missing;
    }

    private static AccessPlan missing(AccessTables saved, AccessTables own) {
        List<UserChange> users = new ArrayList<>();
        for (String user : Sets.difference(saved.users().names(), own.users().names())) {
            var credentials = saved.users().credentials(user).values();
            users.add(new UserChange(user, List.copyOf(credentials), List.of()));
        }
        List<QuotaChange> quotas = new ArrayList<>();
        for (var entity :
                Sets.difference(saved.quotas().entities(), own.quotas().entities())) {
            var rates = Maps.transformValues(saved.quotas().of(entity), OptionalDouble::of);
            quotas.add(new QuotaChange(entity, new TreeMap<>(rates)));
        }
        AclPlan acls = AclPlan.of(saved.acls(), own.acls(), _ -> false);
        return new AccessPlan(users, acls.acls(AclPlan.Step.values()), quotas);
    }

    private String summary() {
        return BackupChooser.count(users.size(), "user") + ", " + BackupChooser.count(acls.size(), "ACL") + " and "
                + BackupChooser.count(quotas.size(), "quota");
    }

    /** ACLs come last, since they may take rights from the caller. */
    void apply(Platform platform) {
        AccessAdmin admin = platform.metadata().access();
        var logins = platform.security().users();
        var timeoutMs = BackupContext.TIMEOUT_MS;
        Lists.partition(users, ITEMS_AT_ONCE)
                .forEach(some -> RestoreInput.requireAccepted("Users", logins.alter(some, timeoutMs)));
        Lists.partition(quotas, ITEMS_AT_ONCE)
                .forEach(some -> RestoreInput.requireAccepted("Quotas", admin.alterQuotas(some, false, timeoutMs)));
        Lists.partition(acls, ITEMS_AT_ONCE)
                .forEach(some -> RestoreInput.requireAccepted("ACLs", admin.createAcls(some, timeoutMs)));
    }
}
