package io.jofka.node.kafka.migration;

import static com.google.common.base.Preconditions.checkArgument;

import io.jofka.api.TextFiles;
import io.jofka.api.VisibleText;
import io.jofka.node.commandline.CommandLines;
import io.jofka.node.kafka.KafkaAcls;
import io.jofka.node.kafka.OAuthClientSettings;
import io.jofka.node.security.AclPlan;
import io.jofka.node.security.AclPlan.Step;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code jofka import kafka} adds the ACLs and quotas that the target lacks: all or none. Exit codes: 0, 1 if it failed, 2 for its usage. */
@Command(
        name = "jofka import kafka",
        sortOptions = false,
        sortSynopsis = false,
        description =
                "Copies the ACLs and quotas of an Apache Kafka cluster: all of them, or none. What the target already has is kept.")
public final class ImportCommand implements Callable<Integer> {
    private static final Pattern ADDRESSES =
            Pattern.compile("((\\w+)://)?[^,\\s/]+:\\d+(, ?(\\w+://)?[^,\\s/]+:\\d+)*");
    private static final String SERVERS = "bootstrap.servers";

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Option(
            names = "--from",
            paramLabel = "KAFKA",
            description = "An address such as kafka-1:9092, or a file with client settings, as Kafka's tools use it,"
                    + " that includes bootstrap.servers.")
    @Nullable
    String from;

    @Option(
            names = "--from-config",
            paramLabel = "FILE",
            description = "Client settings for that address, such as a login.")
    @Nullable
    String fromConfig;

    @Option(
            names = "--from-list",
            paramLabel = "FILE",
            description = "Instead of --from: what kafka-acls.sh --list has printed.")
    @Nullable
    Path list;

    @Option(names = "--to", paramLabel = "JOFKA", description = "As --from, for the target (default: localhost:9092).")
    @Nullable
    String to;

    @Option(names = "--to-config", paramLabel = "FILE", description = "Client settings for the target.")
    @Nullable
    String toConfig;

    @Option(names = "--skip-unsupported", description = "Copies the rest if some entries cannot be copied.")
    boolean skipsUnsupported;

    @Option(names = "--dry-run", description = "Only checks, and prints what would be copied.")
    boolean isDryRun;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    private final Map<ClientQuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private AclPlan plan = new AclPlan(Map.of(), List.of());
    /** The cluster that is being asked, for messages. */
    private String asked = "";

    private ImportCommand() {}

    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        System.exit(CommandLines.of(new ImportCommand()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            boolean hasCluster = from != null || fromConfig != null;
            checkArgument(list != null || hasCluster, "--from is required");
            checkArgument(list == null || !hasCluster, "--from-list excludes --from and --from-config");
            return importAll();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        } catch (IOException e) {
            err.println("jofka: " + e.getMessage());
        } catch (ExecutionException | KafkaException e) {
            err.println("jofka: the import failed at " + asked + ": " + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    private static String reason(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return "no answer. Check the address, and whether the listener needs TLS or a login";
        }
        return failure.getCause() == null
                ? failure instanceof IOException file ? TextFiles.describe(file) : String.valueOf(failure.getMessage())
                : reason(failure.getCause());
    }

    private int importAll() throws IOException, ExecutionException, InterruptedException {
        Properties ofTarget = settings("--to", to, toConfig, "localhost:9092");
        List<AclBinding> acls = new ArrayList<>(list == null ? List.of() : KafkaAcls.read(list));
        Set<String> users = new TreeSet<>();
        if (list == null) {
            try (Admin source = connect(settings("--from", from, fromConfig, ""))) {
                acls.addAll(acls(source));
                var all = source.describeClientQuotas(ClientQuotaFilter.all()).entities();
                all.get().forEach((entity, rates) -> quotas.put(entity, new TreeMap<>(rates)));
                users.addAll(source.describeUserScramCredentials().users().get());
            }
        }
        try (Admin target = connect(ofTarget)) {
            List<String> unsupported = plan(target, KafkaAcls.source(acls));
            target.describeUserScramCredentials().users().get().forEach(users::remove);
            unsupported.forEach(entry -> err.println("cannot be copied: " + entry));
            if (!unsupported.isEmpty() && !skipsUnsupported) {
                err.println("jofka: nothing was copied. Correct these entries, or add --skip-unsupported.");
                return 1;
            }
            if (!isDryRun) {
                copy(target);
            }
            List<AclBinding> added = bindings(Step.values());
            added.forEach(acl -> out.println(KafkaAcls.text(acl)));
            quotas.forEach((entity, rates) -> out.println(text(entity, rates)));
            int count = quotas.values().stream().mapToInt(Map::size).sum();
            String verb = isDryRun ? "Would copy" : "Copied";
            out.println(verb + " ACLs: " + added.size() + ", quotas: " + count);
            if (!users.isEmpty()) {
                out.println("Kafka does not reveal passwords. These users need one (./jofka user set NAME): "
                        + VisibleText.of(String.join(", ", users)));
            }
            return 0;
        }
    }

    /** Empty if the cluster has no authorizer. */
    private static Collection<AclBinding> acls(Admin cluster) throws ExecutionException, InterruptedException {
        try {
            return cluster.describeAcls(AclBindingFilter.ANY).values().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return List.of();
            }
            throw e;
        }
    }

    /** Changes nothing. Returns a line for each entry that cannot be copied. A quota that the target has keeps its value. */
    private List<String> plan(Admin target, AclPlan.Source source) throws ExecutionException, InterruptedException {
        plan = AclPlan.of(source, KafkaAcls.source(acls(target)).rules(), AclPlan.Policy.ONLY_ADD);
        List<String> unsupported = new ArrayList<>(source.unsupported());
        var withRights = new DescribeClusterOptions().includeAuthorizedOperations(true);
        var rights = target.describeCluster(withRights).authorizedOperations().get();
        if (!plan.steps().isEmpty() && rights != null && !rights.contains(AclOperation.ALTER)) {
            throw new ExecutionException(
                    new ClusterAuthorizationException("creating ACLs needs the right to alter the cluster"));
        }
        var existing =
                target.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
        quotas.forEach((entity, rates) ->
                existing.getOrDefault(entity, Map.of()).keySet().forEach(rates::remove));
        quotas.values().removeIf(Map::isEmpty);
        var checks = target.alterClientQuotas(alterations(false), new AlterClientQuotasOptions().validateOnly(true));
        for (var checked : checks.values().entrySet()) {
            try {
                checked.getValue().get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof InvalidRequestException invalid)) {
                    throw e;
                }
                unsupported.add(text(checked.getKey(), Objects.requireNonNull(quotas.remove(checked.getKey()))) + ": "
                        + invalid.getMessage());
            }
        }
        return unsupported;
    }

    private List<ClientQuotaAlteration> alterations(boolean removes) {
        List<ClientQuotaAlteration> all = new ArrayList<>();
        quotas.forEach((entity, rates) -> {
            List<ClientQuotaAlteration.Op> changes = new ArrayList<>();
            rates.forEach((key, rate) -> changes.add(new ClientQuotaAlteration.Op(key, removes ? null : rate)));
            all.add(new ClientQuotaAlteration(entity, changes));
        });
        return all;
    }

    private List<AclBinding> bindings(Step... steps) {
        return plan.acls(steps).stream().map(KafkaAcls::binding).toList();
    }

    /** Removes what it has copied if a step fails. */
    private void copy(Admin target) throws ExecutionException, InterruptedException {
        try {
            target.createAcls(bindings(Step.ADD_DENIES)).all().get();
            target.alterClientQuotas(alterations(false)).all().get();
            target.createAcls(bindings(Step.ADD_ALLOWS)).all().get();
        } catch (ExecutionException failure) {
            try {
                for (Step step : List.of(Step.ADD_ALLOWS, Step.ADD_DENIES)) {
                    var filters = bindings(step).stream().map(AclBinding::toFilter);
                    target.deleteAcls(filters.toList()).all().get();
                }
                target.alterClientQuotas(alterations(true)).all().get();
                out.println("Nothing was copied.");
            } catch (ExecutionException again) {
                out.println("A part may have been copied, but no allow without its denies. Repeat the command.");
            }
            throw failure;
        }
    }

    private static String text(ClientQuotaEntity entity, Map<String, Double> rates) {
        StringJoiner text = new StringJoiner(" ", "quota ", "");
        new TreeMap<>(entity.entries())
                .forEach((type, name) -> text.add(type + "=" + Objects.requireNonNullElse(name, "*")));
        rates.forEach((key, rate) -> text.add(
                key + "=" + BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString()));
        return VisibleText.of(text.toString());
    }

    private Admin connect(Properties settings) {
        asked = settings.getProperty(SERVERS);
        settings.putIfAbsent("default.api.timeout.ms", settings.getProperty("request.timeout.ms", "30000"));
        OAuthClientSettings.prepare(settings);
        return Admin.create(settings);
    }

    private static Properties settings(
            String option, @Nullable String given, @Nullable String config, String defaultAddress) throws IOException {
        Properties settings = new Properties();
        Matcher address = ADDRESSES.matcher(Objects.requireNonNullElse(given, ""));
        for (String file : Arrays.asList(address.matches() ? null : given, config)) {
            if (file != null) {
                settings.load(new StringReader(text(Path.of(file))));
            }
        }
        if (address.matches()) {
            settings.setProperty(SERVERS, address.group());
            if (address.group(2) != null && SecurityProtocol.names().contains(address.group(2))) {
                settings.putIfAbsent("security.protocol", address.group(2));
            }
        } else if (given == null) {
            settings.putIfAbsent(SERVERS, defaultAddress);
        }
        boolean hasServers = !settings.getProperty(SERVERS, "").isEmpty();
        checkArgument(hasServers, "the settings have no %s; use %s ADDRESS %s-config FILE", SERVERS, option, option);
        return settings;
    }

    /** Kafka's tools read ISO 8859-1. */
    private static String text(Path file) throws IOException {
        try {
            return TextFiles.read(file);
        } catch (IOException e) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new IOException(e.getMessage() + "; an address needs a port, such as kafka-1:9092", e);
            }
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        }
    }
}
