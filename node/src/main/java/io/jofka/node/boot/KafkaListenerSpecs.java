package io.jofka.node.boot;

import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.ListenerProtocol;
import io.jofka.node.settings.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the Kafka listeners from {@code jofka.listeners}, {@code jofka.kafka.outside} and {@code jofka.kafka.port}. */
final class KafkaListenerSpecs {
    private static final String LIST = "jofka.listeners";
    private static final String OUTSIDE = "jofka.kafka.outside";
    private static final String TLS = "jofka.tls.dir";
    private static final String OUTSIDE_LISTENER = "kafka-outside";
    private static final String HOST = "\\[[0-9a-fA-F:.]+]|[^:/@\\s\\[\\]]+";
    private static final Pattern ENTRY =
            Pattern.compile("([^=\\s]+)=([^:=\\s]+)://(" + HOST + ")?:(\\d{1,5})(?:@(" + HOST + "):(\\d{1,5}))?");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(" + HOST + "):(\\d{1,5})");
    private static final Pattern NAME = Pattern.compile("kafka(-[a-z0-9]+)*");
    private static final int MAX_PORT = 65_535;

    private final Settings settings;
    private final ListenerProtocol defaultProtocol;
    private final List<String> faults;
    private final Map<String, KafkaListenerSpec> found = new LinkedHashMap<>();

    private KafkaListenerSpecs(Settings settings, List<String> faults) {
        this.settings = settings;
        this.defaultProtocol =
                ListenerProtocol.of(!settings.text(TLS).isEmpty(), AccessSettings.requiresLoginByDefault(settings));
        this.faults = faults;
    }

    /**
     * The listeners, {@link KafkaConfig#LISTENER} first.
     *
     * @param faults receives the reasons why settings are invalid
     */
    static List<KafkaListenerSpec> of(Settings settings, List<String> faults) {
        KafkaListenerSpecs specs = new KafkaListenerSpecs(settings, faults);
        specs.read();
        return List.copyOf(specs.found.values());
    }

    private void read() {
        String address = settings.text("server.address");
        int port = settings.integer("jofka.kafka.port");
        int advertisedPort = settings.integer("jofka.kafka.advertised-port");
        // its place is first, whatever the list says
        found.put(
                KafkaConfig.LISTENER,
                new KafkaListenerSpec(
                        new BindAddress(KafkaConfig.LISTENER, address, port, defaultProtocol), "", advertisedPort));
        Set<String> listed = new HashSet<>();
        for (String entry : settings.text(LIST).split(",", -1)) {
            if (!entry.isBlank()) {
                entry(entry.strip(), listed);
            }
        }
        String outside = settings.text(OUTSIDE).strip();
        if (!outside.isEmpty()) {
            outside(outside.replace("{node}", settings.text("server.node-id")));
        }
        checkPortConflicts();
    }

    private void entry(String text, Set<String> listed) {
        Matcher match = ENTRY.matcher(text);
        if (!match.matches()) {
            faults.add(LIST + ": '" + text + "' is not of the form kafka-NAME=PLAINTEXT://ADDRESS:PORT or"
                    + " kafka-NAME=PLAINTEXT://ADDRESS:PORT@ADVERTISED-HOST:PORT");
            return;
        }
        String name = match.group(1);
        if (!NAME.matcher(name).matches()) {
            faults.add(LIST + ": '" + name + "' must be kafka, or kafka- followed by lower-case letters and digits;"
                    + " REST and the internal ports have settings of their own");
        } else if (!listed.add(name)) {
            faults.add(LIST + " names " + name + " twice");
        }
        ListenerProtocol protocol = protocol(name, match.group(2));
        int port = port(LIST, text, match.group(4), 0);
        String host = match.group(3) == null ? settings.text("server.address") : stripBrackets(match.group(3));
        String advertised = match.group(5) == null ? "" : stripBrackets(match.group(5));
        int advertisedPort = match.group(6) == null ? 0 : port(LIST, text, match.group(6), 1);
        if (ListenAddress.isWildcard(advertised)) {
            faults.add(LIST + ": " + advertised + " "
                    + ListenAddress.advertisedFault(advertised).orElse(""));
        }
        if (name.equals(KafkaConfig.LISTENER)) {
            requireEqual("jofka.kafka.port", port);
            requireEqual("jofka.kafka.advertised-port", advertisedPort);
        }
        found.put(name, new KafkaListenerSpec(new BindAddress(name, host, port, protocol), advertised, advertisedPort));
    }

    private ListenerProtocol protocol(String name, String text) {
        for (ListenerProtocol known : ListenerProtocol.values()) {
            if (known.name().equals(text)) {
                if (known.encrypted() && !defaultProtocol.encrypted()) {
                    faults.add(LIST + ": " + name + " uses " + text + ", which needs the setting " + TLS);
                }
                if (!known.sasl() && AccessSettings.policy(settings).loginRequired()) {
                    faults.add(LIST + ": " + name + " uses " + text + ", but " + AccessSettings.MODE
                            + "=authenticated requires SASL_" + (known.encrypted() ? "SSL" : "PLAINTEXT"));
                }
                return known;
            }
        }
        faults.add(LIST + ": " + name + " uses the unknown protocol " + text + "; it must be one of "
                + List.of(ListenerProtocol.values()));
        return ListenerProtocol.PLAINTEXT;
    }

    /** The older keys must not contradict the list. */
    private void requireEqual(String key, int listed) {
        if (!settings.text(key).equals(SettingsTable.byKey(key).defaultValue()) && settings.integer(key) != listed) {
            faults.add(key + "=" + settings.text(key) + " contradicts the listener kafka in " + LIST
                    + "; remove one of them");
        }
    }

    private void outside(String text) {
        Matcher match = HOST_AND_PORT.matcher(text);
        if (!match.matches()) {
            faults.add(OUTSIDE + "=" + text + " must be a host name and a port, such as localhost:19092");
            return;
        }
        String host = stripBrackets(match.group(1));
        int port = port(OUTSIDE, text, match.group(2), 1);
        if (ListenAddress.isWildcard(host)) {
            faults.add(OUTSIDE + ": " + host + " "
                    + ListenAddress.advertisedFault(host).orElse(""));
        }
        BindAddress bind = new BindAddress(OUTSIDE_LISTENER, settings.text("server.address"), port, defaultProtocol);
        if (found.put(OUTSIDE_LISTENER, new KafkaListenerSpec(bind, host, port)) != null) {
            faults.add(LIST + " and " + OUTSIDE + " both define the listener " + OUTSIDE_LISTENER + "; remove one");
        }
    }

    private int port(String key, String text, String digits, int min) {
        int port = Integer.parseInt(digits);
        if (port < min || port > MAX_PORT) {
            faults.add(key + ": '" + text + "' has a port that is not between " + min + " and " + MAX_PORT);
        }
        return port;
    }

    private void checkPortConflicts() {
        List<BindAddress> earlier = new ArrayList<>();
        for (KafkaListenerSpec spec : found.values()) {
            BindAddress bind = spec.bind();
            for (BindAddress other : earlier) {
                if (bind.port() != 0 && bind.port() == other.port() && overlap(bind.host(), other.host())) {
                    faults.add("the listeners " + other.listener() + " and " + bind.listener() + " both use port "
                            + bind.port());
                }
            }
            earlier.add(bind);
        }
    }

    private static boolean overlap(String host, String other) {
        return host.equals(other) || ListenAddress.isWildcard(host) || ListenAddress.isWildcard(other);
    }

    private static String stripBrackets(String host) {
        return host.replaceAll("[\\[\\]]", "");
    }
}
