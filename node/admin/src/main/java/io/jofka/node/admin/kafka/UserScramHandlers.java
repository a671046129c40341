package io.jofka.node.admin.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.security.UserAccounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;

/** DescribeUserScramCredentials and AlterUserScramCredentials (KIP-554). */
record UserScramHandlers(UserAccounts accounts, KafkaLimits limits) {
    HandlerReply describe(DescribeUserScramCredentialsRequestData request, RequestContext call) {
        UserTable users = accounts.users();
        List<UserName> asked = request.users();
        Collection<String> names = asked == null || asked.isEmpty()
                ? users.names()
                : asked.stream().map(UserName::name).toList();
        Set<String> seen = new LinkedHashSet<>();
        Set<String> twice = new LinkedHashSet<>();
        names.stream().filter(name -> !seen.add(name)).forEach(twice::add);
        return new HandlerReply.Now(new DescribeUserScramCredentialsResponseData()
                .setResults(seen.stream()
                        .map(name -> describe(users, name, twice.contains(name)))
                        .toList()));
    }

    private static DescribeUserScramCredentialsResult describe(UserTable users, String name, boolean twice) {
        DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(name);
        if (twice) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("The request names the user twice.");
        }
        Collection<ScramCredential> credentials = users.credentials(name).values();
        return credentials.isEmpty()
                ? result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                        .setErrorMessage("The user has no SCRAM credentials.")
                : result.setCredentialInfos(credentials.stream()
                        .map(credential -> new CredentialInfo()
                                .setMechanism(credential.mechanism().code())
                                .setIterations(credential.iterations()))
                        .toList());
    }

    /** The changes of one user, which succeed or fail together. */
    private static final class CredentialChanges {
        private final List<ScramCredential> credentials = new ArrayList<>();
        private final List<ScramMechanism> removed = new ArrayList<>();
        private final Set<Integer> mechanisms = new LinkedHashSet<>();
        private Optional<Errors> error = Optional.empty();

        /** The mechanism with this code, unless the request is wrong. */
        private Optional<ScramMechanism> mechanism(byte code) {
            if (!mechanisms.add((int) code)) {
                error = Optional.of(Errors.DUPLICATE_RESOURCE);
            }
            Optional<ScramMechanism> found = ScramMechanism.of(code);
            if (found.isEmpty()) {
                error = Optional.of(Errors.UNSUPPORTED_SASL_MECHANISM);
            }
            return error.isEmpty() ? found : Optional.empty();
        }

        void delete(ScramCredentialDeletion deletion) {
            mechanism(deletion.mechanism()).ifPresent(removed::add);
        }

        void set(ScramCredentialUpsertion given) {
            mechanism(given.mechanism())
                    .ifPresent(mechanism -> credentials.add(ScramCredential.ofSalted(
                            mechanism, given.saltedPassword(), given.salt(), given.iterations())));
        }
    }

    HandlerReply alter(AlterUserScramCredentialsRequestData request, RequestContext call) {
        Map<String, CredentialChanges> asked = new LinkedHashMap<>();
        request.deletions()
                .forEach(each -> asked.computeIfAbsent(each.name(), _ -> new CredentialChanges())
                        .delete(each));
        for (ScramCredentialUpsertion each : request.upsertions()) {
            CredentialChanges user = asked.computeIfAbsent(each.name(), _ -> new CredentialChanges());
            if (each.saltedPassword().length == 0) {
                user.error = Optional.of(Errors.UNACCEPTABLE_CREDENTIAL);
            } else {
                user.set(each);
            }
        }
        List<AlterUserScramCredentialsResult> results = new ArrayList<>();
        List<UserChange> changes = new ArrayList<>();
        asked.forEach((name, user) -> {
            if (!call.client().access().mayChangeUser(name)) {
                results.add(result(
                        name, Errors.CLUSTER_AUTHORIZATION_FAILED, "Only a super user can change a super user."));
            } else if (user.error.isPresent()) {
                results.add(result(name, user.error.get(), user.error.get().message()));
            } else {
                changes.add(new UserChange(name, user.credentials, user.removed));
            }
        });
        return new HandlerReply.Later(accounts.alter(changes, limits.adminTimeoutMs())
                .thenApply(response -> new HandlerReply.Now(response(results, changes, response))));
    }

    private static AlterUserScramCredentialsResponseData response(
            List<AlterUserScramCredentialsResult> results, List<UserChange> changes, AdminResult<String> response) {
        for (int i = 0; i < changes.size(); i++) {
            String user = changes.get(i).user();
            results.add(
                    switch (response.outcomes().get(i)) {
                        case Outcome.Ok<String> _ ->
                            new AlterUserScramCredentialsResult().setUser(user).setErrorMessage(null);
                        case Outcome.Rejected<String>(Fault fault, String detail, String _) ->
                            result(user, error(fault), detail);
                    });
        }
        return new AlterUserScramCredentialsResponseData().setResults(results);
    }

    private static AlterUserScramCredentialsResult result(String user, Errors error, String message) {
        return new AlterUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private static Errors error(Fault fault) {
        return switch (fault) {
            case INVALID_PARAMETER -> Errors.UNACCEPTABLE_CREDENTIAL;
            case NOT_FOUND -> Errors.RESOURCE_NOT_FOUND;
            default -> KafkaErrors.forAdmin(fault);
        };
    }
}
