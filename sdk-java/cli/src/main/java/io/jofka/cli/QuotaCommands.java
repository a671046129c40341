package io.jofka.cli;

import static io.jofka.cli.Column.text;

import io.jofka.api.Units;
import io.jofka.api.model.Quota;
import io.jofka.sdk.admin.QuotaAdmin;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "quota", addMethodSubcommands = false, description = "Limit the load that clients put on each node.")
final class QuotaCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** The clients to limit. */
    static final class Clients {
        @Option(names = "--for-user", paramLabel = "USER", description = "Clients of this user; '*' for each user.")
        @Nullable
        String user;

        @Option(
                names = "--for-client",
                paramLabel = "ID",
                description = "Clients with this client id; '*' for each client id.")
        @Nullable
        String clientId;

        @Option(
                names = "--for-ip",
                paramLabel = "ADDRESS",
                description = "Clients with this IP address; '*' for each address.")
        @Nullable
        String ip;

        Quota with(Map<String, @Nullable Object> limits) {
            return new Quota(user, clientId, ip, limits);
        }
    }

    private QuotaAdmin quotas() {
        return main.admin().quotas();
    }

    @Command(description = "List quotas.")
    void list() {
        show(quotas().list());
    }

    private void show(List<Quota> quotas) {
        main.out()
                .list(
                        quotas,
                        text("USER", Quota::user),
                        text("CLIENT ID", Quota::clientId),
                        text("IP", Quota::ip),
                        text("LIMITS", QuotaCommands::limits));
    }

    private static String limits(Quota quota) {
        return quota.limits().entrySet().stream()
                .map(limit -> limit.getKey() + "=" + number(limit.getValue()))
                .collect(Collectors.joining(" "));
    }

    /** Whole numbers without a fraction. */
    private static String number(@Nullable Object value) {
        return value == null
                ? ""
                : new BigDecimal(value.toString()).stripTrailingZeros().toPlainString();
    }

    @Command(description = "Set limits for clients.")
    void set(
            @Mixin Clients clients,
            @Parameters(
                            paramLabel = "NAME=RATE",
                            arity = "1..*",
                            description = "producer_byte_rate, consumer_byte_rate, request_percentage,"
                                    + " controller_mutation_rate or, for IP addresses, connection_creation_rate.")
                    Map<String, String> limits) {
        Map<String, @Nullable Object> rates = new TreeMap<>();
        limits.forEach((name, rate) -> {
            String plain = Units.ofConfig(name, rate);
            Usage.rejectIf(
                    !plain.matches("-?\\d+(\\.\\d+)?([eE]\\d+)?"), name + " must be a number, not '" + rate + "'");
            rates.put(name, Double.valueOf(plain));
        });
        show(List.of(quotas().alter(clients.with(rates))));
    }

    @Command(description = "Delete limits of clients.")
    void delete(
            @Mixin Clients clients,
            @Parameters(paramLabel = "NAME", arity = "0..*", description = "Default: all limits.") @Nullable
                    List<String> names) {
        Map<String, @Nullable Object> removed = new TreeMap<>();
        if (names == null || names.isEmpty()) {
            quotas().list().stream()
                    .filter(quota -> clients.with(quota.limits()).equals(quota))
                    .forEach(quota -> quota.limits().keySet().forEach(name -> removed.put(name, null)));
            if (removed.isEmpty()) {
                main.out().printMessage("There are no limits for these clients.");
                return;
            }
        } else {
            names.forEach(name -> removed.put(name, null));
        }
        quotas().alter(clients.with(removed));
        main.out().printMessage("Deleted " + String.join(", ", removed.keySet()) + ".");
    }
}
