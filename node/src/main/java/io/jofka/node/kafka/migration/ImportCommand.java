package io.jofka.node.kafka.migration;

import io.jofka.api.TextFiles;
import io.jofka.api.VisibleText;
import io.jofka.node.kafka.KafkaAcls;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** {@code jofka import kafka}. Exit codes: 0, 1 if it failed, 2 for its usage. */
public final class ImportCommand {
    private static final Pattern ADDRESSES =
            Pattern.compile("((\\w+)://)?[^,\\s/]+:\\d+(, ?(\\w+://)?[^,\\s/]+:\\d+)*");
    private static final String SERVERS = "bootstrap.servers";
    private static final List<String> WITH_VALUE =
            List.of("--from", "--from-config", "--from-list", "--to", "--to-config");
    private static final String USAGE = """
            usage: jofka import kafka --from KAFKA [--to JOFKA] [--dry-run]

            Copies the ACLs and quotas of an Apache Kafka cluster: all of them, or none.
            What the target already has is kept.

              --from KAFKA        address such as kafka-1:9092, or a file with client settings,
                                  as Kafka's tools use it, that includes bootstrap.servers
              --from-config FILE  client settings for that address, such as a login
              --from-list FILE    instead of --from: what kafka-acls.sh --list has printed
              --to JOFKA          the same for the target (default: localhost:9092)
              --to-config FILE    client settings for the target
              --skip-unsupported  copies the rest if some entries cannot be copied
              --dry-run           only checks, and prints what would be copied
            """;

    private final Map<String, String> options = new HashMap<>();
    private final PrintStream out;
    private final PrintStream err;
    /** The cluster that is being asked, for messages. */
    private String asked = "";

    private ImportCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        System.exit(run(List.of(args), System.out, System.err));
    }

    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(USAGE);
            return 0;
        }
        ImportCommand command = new ImportCommand(out, err);
        try {
            command.read(new ArrayDeque<>(arguments));
            return command.copy();
        } catch (IllegalArgumentException e) {
            err.println("jofka: " + e.getMessage());
            err.print(USAGE);
            return 2;
        } catch (IOException e) {
            err.println("jofka: " + e.getMessage());
        } catch (ExecutionException | KafkaException e) {
            err.println("jofka: the import failed at " + command.asked + ": " + reason(e));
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

    private void read(Deque<String> left) {
        if (!"kafka".equals(left.poll())) {
            throw new IllegalArgumentException("only 'import kafka' is known");
        }
        while (!left.isEmpty()) {
            String[] option = left.removeFirst().split("=", 2);
            boolean isFlag = option.length == 1
                    && List.of("--dry-run", "--skip-unsupported").contains(option[0]);
            if (!isFlag && !WITH_VALUE.contains(option[0])) {
                throw new IllegalArgumentException("unknown option " + String.join("=", option));
            }
            String value = isFlag ? "" : option.length == 2 ? option[1] : left.poll();
            if (value == null) {
                throw new IllegalArgumentException(option[0] + " needs a value");
            }
            if (options.put(option[0], value) != null) {
                throw new IllegalArgumentException(option[0] + " is given twice");
            }
        }
        if (options.containsKey("--from-list")
                == (options.containsKey("--from") || options.containsKey("--from-config"))) {
            throw new IllegalArgumentException(
                    options.containsKey("--from-list")
                            ? "--from-list excludes --from and --from-config"
                            : "--from is required");
        }
    }

    private int copy() throws IOException, ExecutionException, InterruptedException {
        String list = options.get("--from-list");
        Properties to = settings("--to", "localhost:9092");
        if (list != null) {
            return copy(to, KafkaAcls.read(Path.of(list)), Map.of(), new TreeSet<>());
        }
        try (Admin source = connect(settings("--from", ""))) {
            return copy(to, AccessCopy.acls(source), AccessCopy.quotas(source), AccessCopy.users(source));
        }
    }

    private int copy(
            Properties to,
            Collection<AclBinding> acls,
            Map<ClientQuotaEntity, Map<String, Double>> quotas,
            Set<String> users)
            throws ExecutionException, InterruptedException {
        try (Admin target = connect(to)) {
            AccessCopy copy = new AccessCopy(target, out);
            List<String> unsupported = copy.plan(acls, quotas);
            users.removeAll(AccessCopy.users(target));
            unsupported.forEach(entry -> err.println("cannot be copied: " + entry));
            if (!unsupported.isEmpty() && !options.containsKey("--skip-unsupported")) {
                err.println("jofka: nothing was copied. Correct these entries, or add --skip-unsupported.");
                return 1;
            }
            if (!options.containsKey("--dry-run")) {
                copy.copy();
            }
            copy.print(options.containsKey("--dry-run") ? "Would copy" : "Copied");
            if (!users.isEmpty()) {
                out.println("Kafka does not reveal passwords. These users need one (./jofka user set NAME): "
                        + VisibleText.of(String.join(", ", users)));
            }
            return 0;
        }
    }

    private Admin connect(Properties settings) {
        asked = settings.getProperty(SERVERS);
        settings.putIfAbsent("default.api.timeout.ms", settings.getProperty("request.timeout.ms", "30000"));
        return Admin.create(settings);
    }

    private Properties settings(String option, String defaultAddress) throws IOException {
        Properties settings = new Properties();
        String given = options.get(option);
        Matcher address = ADDRESSES.matcher(Objects.requireNonNullElse(given, ""));
        for (String file : Stream.of(address.matches() ? null : given, options.get(option + "-config"))
                .filter(Objects::nonNull)
                .toList()) {
            settings.load(new StringReader(text(Path.of(file))));
        }
        if (address.matches()) {
            settings.setProperty(SERVERS, address.group());
            Optional.ofNullable(address.group(2))
                    .filter(SecurityProtocol.names()::contains)
                    .ifPresent(protocol -> settings.putIfAbsent("security.protocol", protocol));
        } else if (given == null) {
            settings.putIfAbsent(SERVERS, defaultAddress);
        }
        if (settings.getProperty(SERVERS, "").isEmpty()) {
            throw new IllegalArgumentException(
                    "the settings have no " + SERVERS + "; use " + option + " ADDRESS " + option + "-config FILE");
        }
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
