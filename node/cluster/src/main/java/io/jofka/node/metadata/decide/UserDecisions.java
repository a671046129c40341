package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.config.QuotedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides changes of users and their credentials. */
final class UserDecisions {
    private static final int MAX_USERS = 100_000;

    /** Each change is checked against the users that result from the ones before it. */
    Decision<List<Outcome<String>>> alter(MetadataImage image, AlterUsers command) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<String>> results = new ArrayList<>();
        UserTable users = image.users();
        for (UserChange change : command.changes()) {
            Optional<Outcome<String>> rejection = rejection(users, change);
            if (rejection.isPresent()) {
                results.add(rejection.get());
                continue;
            }
            Set<ScramMechanism> removed = removed(users, change);
            for (ScramCredential credential : change.credentials()) {
                users = users.with(change.user(), credential);
                records.add(new MetadataRecord.UserCredential(change.user(), credential));
            }
            for (ScramMechanism mechanism : removed) {
                users = users.without(change.user(), mechanism);
                records.add(new MetadataRecord.RemoveUserCredential(change.user(), mechanism));
            }
            results.add(new Ok<>(change.user()));
        }
        if (!records.isEmpty() && image.users().seed().isEmpty()) {
            records.addFirst(new MetadataRecord.UserSeed(command.seed()));
        }
        return new Decision<>(records, results);
    }

    /** Setting one mechanism's password removes the other's credential if both came from the same password. */
    private static Set<ScramMechanism> removed(UserTable users, UserChange change) {
        Set<ScramMechanism> removed = new TreeSet<>(
                change.credentials().isEmpty() ? Set.of() : users.mechanismsSharingPassword(change.user()));
        change.credentials().forEach(credential -> removed.remove(credential.mechanism()));
        removed.addAll(change.removed());
        return removed;
    }

    private static Optional<Outcome<String>> rejection(UserTable users, UserChange change) {
        Optional<String> fault = UserTable.problem(change.user())
                .or(() -> change.credentials().stream()
                        .flatMap(credential -> credential.fault().stream())
                        .findFirst());
        if (fault.isPresent()) {
            return fault.map(reason -> Outcome.rejected(Fault.INVALID_PARAMETER, reason));
        }
        if (users.names().size() >= MAX_USERS && !users.names().contains(change.user())) {
            return Optional.of(
                    Outcome.rejected(Fault.POLICY_VIOLATION, "The cluster has " + MAX_USERS + " users, the maximum"));
        }
        if (change.mustBeNew() && users.names().contains(change.user())) {
            return Optional.of(
                    Outcome.rejected(Fault.PRECONDITION_FAILED, "User '" + QuotedText.of(change.user()) + "' exists"));
        }
        return checkCredentialsExist(users, change);
    }

    private static Optional<Outcome<String>> checkCredentialsExist(UserTable users, UserChange change) {
        return change.removed().stream()
                .filter(mechanism -> users.credential(change.user(), mechanism).isEmpty())
                .findFirst()
                .map(mechanism -> Outcome.rejected(
                        Fault.NOT_FOUND,
                        "User '" + QuotedText.of(change.user()) + "' has no credential for " + mechanism.text()));
    }
}
