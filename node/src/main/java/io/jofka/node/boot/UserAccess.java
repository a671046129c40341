package io.jofka.node.boot;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.UserTable;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.runtime.MetadataPlane;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AuditLog;
import io.jofka.node.security.AuditedOffsets;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.security.DenialLog;
import io.jofka.node.security.ExternalAuthentication;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.TokenIssuers;
import io.jofka.node.security.UserAccounts;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Settings;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Connects users, logins and ACLs to the metadata, and creates the first users. */
final class UserAccess {
    static final String FIRST_USERS = "jofka.security.bootstrap-file";

    private static final System.Logger LOGGER = System.getLogger(UserAccess.class.getName());
    /** Held, since a logger without references loses its level. */
    private static final Logger AUDIT_LOGGER = Logger.getLogger(AuditLog.LOGGER);

    private static final int MAX_ATTEMPTS = 10;
    private static final int CREATE_MS = 60_000;
    private static final int CREATED_AT_ONCE = 1_000;

    private final Settings settings;
    private final AccessControl control;
    private final MetadataImages images;
    private final TopicAdmin configs;
    private final AuditLog audit;
    private final DenialLog denials;
    private final UserAccounts accounts;
    private final Sessions sessions;

    UserAccess(Settings settings, MetadataPlane metadata, NodeContext node) {
        Supplier<UserTable> users = () -> metadata.images().current().users();
        this.settings = settings;

        System.Logger lines = System.getLogger(AuditLog.LOGGER);
        if (AUDIT_LOGGER.getLevel() == null) {
            // otherwise the level of the root logger would turn it off
            AUDIT_LOGGER.setLevel(Level.INFO);
        }
        ExternalAuthentication external = ExternalAuthSettings.read(settings);
        external.tokens().ifPresent(TokenIssuers::prefetch);
        Authenticator authenticator = new Authenticator(users, external, node.clock(), node.random());
        this.images = metadata.images();
        this.configs = metadata.topics();
        this.audit = new AuditLog(
                node.nodeId(),
                node.clock(),
                node.metrics(),
                () -> !authenticator.hasNoUsers(),
                line -> lines.log(System.Logger.Level.INFO, line));
        this.denials = new DenialLog(node.clock(), audit::denied);
        this.control = new AccessControl(
                authenticator,
                new Authorizer(
                        AccessSettings.policy(settings), () -> metadata.images().current(), denials),
                new ClientQuotas(() -> metadata.images().current().access().quotas(), node.clock(), node.metrics()));
        control.authenticator().reportTo(audit::login);
        metadata.reportTo(audit::changed);
        this.accounts = new UserAccounts(users, metadata.users(), node.random());
        this.sessions = new Sessions(node.nodeId(), users, metadata.images(), metadata.access(), node.clock());
    }

    AuditLog audit() {
        return audit;
    }

    AccessControl control() {
        return control;
    }

    PartitionServices audited(PartitionServices services) {
        return services.withOffsets(new AuditedOffsets(services.offsets(), images, audit::changed));
    }

    Platform.Security security() {
        return new Platform.Security(control, accounts, sessions, denials, audit::changed);
    }

    /** Checks and completes the security of the cluster. Call it once the metadata is current, before clients are served. */
    void start() throws InterruptedException, ExecutionException {
        new RequiredSecurity(images.current().nodeConfigs("")).check(settings);
        createFirstUsers();
        Optional<String> required = new RequiredSecurity(images.current().nodeConfigs("")).with(settings);
        if (required.isPresent()) {
            require(required.get());
        }
    }

    /** If the controller rejects this, the next start of a node repeats it. */
    private void require(String protections) throws InterruptedException, ExecutionException {
        ConfigOp set = new ConfigOp(ConfigOp.Kind.SET, NodeConfigKeys.SECURITY_REQUIRED, protections);
        var change = new TopicAdmin.ConfigChange(TopicAdmin.Resource.NODE, "", List.of(set), Optional.empty());
        var outcomes = repeatWhileTransient(() -> configs.alterConfigs(List.of(change), false, CREATE_MS));
        if (outcomes.getFirst() instanceof Outcome.Rejected<?> rejected) {
            LOGGER.log(
                    System.Logger.Level.WARNING, "SECURITY: " + set.key() + " cannot be stored: " + rejected.detail());
        }
    }

    /** Creates the users of the file if the cluster has none yet: otherwise nobody could log in to create them. */
    private void createFirstUsers() throws InterruptedException, ExecutionException {
        String file = settings.text(FIRST_USERS);
        // a cluster that is being secured may have users, but none who could manage it afterwards
        AccessPolicy policy = control.authorizer().policy();
        boolean lacksSuperUser = control.authorizer().enforcement() == AccessPolicy.Enforcement.OBSERVE
                && !hasSuperUser(policy)
                && !file.isEmpty()
                && Files.exists(settings.path(FIRST_USERS));
        if (lacksSuperUser || (accounts.users().isEmpty() && !file.isEmpty())) {
            boolean hasUsers = !accounts.users().isEmpty();
            List<BootstrapUsers.Entry> users = BootstrapUsers.read(settings.path(FIRST_USERS)).stream()
                    .filter(user -> !hasUsers || policy.superUsers().contains("User:" + user.name()))
                    .toList();
            AdminUserFiles.requireSamePassword(settings.path(FIRST_USERS), users);
            for (int from = 0; from < users.size(); from += CREATED_AT_ONCE) {
                create(users.subList(from, Math.min(users.size(), from + CREATED_AT_ONCE)), file);
            }
        }
        if (!file.isEmpty() && !policy.superUsers().isEmpty() && !hasSuperUser(policy)) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "SECURITY: no super user has a password, and " + file
                            + " counts only while the cluster has no users;"
                            + " docs/operate/security.md shows how to set one");
        }
        if (!settings.isSet(AccessSettings.MODE) && !accounts.users().isEmpty() && file.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "SECURITY: there are users, but without --secure or " + AccessSettings.MODE
                            + " anyone may do everything, unless the cluster enforces ACLs");
        }
        if (AccessSettings.requiresLoginByDefault(settings)
                && control.authenticator().hasNoUsers()) {
            throw new StartFailure(
                    AccessSettings.MODE + "=" + settings.text(AccessSettings.MODE) + ", but there are no users. Set "
                            + FIRST_USERS + " to a file with lines of the form user:password.",
                    null);
        }
    }

    private boolean hasSuperUser(AccessPolicy policy) {
        return images.current().users().names().stream()
                .anyMatch(name -> policy.superUsers().contains("User:" + name));
    }

    /** With one change: if the node stopped in between, the next start would find users and create no more. */
    private void create(List<BootstrapUsers.Entry> users, String file) throws InterruptedException, ExecutionException {
        List<UserChange> changes = users.stream()
                .map(user -> new UserChange(
                        user.name(),
                        user.credentials().isEmpty()
                                ? accounts.credentials(user.password(), ScramCredential.DEFAULT_ITERATIONS)
                                : user.credentials(),
                        List.of(),
                        true))
                .toList();
        List<Outcome<String>> outcomes = repeatWhileTransient(() -> accounts.alter(changes, CREATE_MS));
        for (int i = 0; i < users.size(); i++) {
            String name = users.get(i).name();
            switch (outcomes.get(i)) {
                case Outcome.Ok<String> _ -> LOGGER.log(System.Logger.Level.INFO, "created user {0}", name);
                case Outcome.Rejected<String> rejected when rejected.fault() == Fault.PRECONDITION_FAILED -> {
                    // another node was faster
                }
                case Outcome.Rejected<String> rejected ->
                    throw new StartFailure(
                            "User " + name + " of " + FIRST_USERS + "=" + file + " cannot be created: "
                                    + rejected.detail(),
                            null);
            }
        }
    }

    /** The controller of a new cluster may still change. A repeat of the change must be harmless. */
    private static <T> List<Outcome<T>> repeatWhileTransient(
            Supplier<CompletableFuture<TopicAdmin.AdminResult<T>>> change)
            throws InterruptedException, ExecutionException {
        List<Outcome<T>> outcomes;
        int attempts = 0;
        do {
            outcomes = change.get().get().outcomes();
        } while (++attempts < MAX_ATTEMPTS && outcomes.stream().anyMatch(UserAccess::isTransient));
        return outcomes;
    }

    private static boolean isTransient(Outcome<?> outcome) {
        return outcome instanceof Outcome.Rejected<?> rejected
                && rejected.fault().retriable();
    }
}
