package io.jofka.testing;

import io.jofka.sdk.JofkaClient;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs a node or a cluster for JUnit 5. With {@link JofkaTest}, or in a static field with {@code @RegisterExtension}, all
 * tests of the class and its nested classes share it; in an instance field, each test has its own. Tests, their lifecycle
 * methods and constructors can declare parameters of the types {@link JofkaClient}, {@link EmbeddedCluster} and {@link
 * EmbeddedNode}, which is the first node. A fatal fault of a node fails the test.
 */
public final class JofkaExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {
    private static final Set<Class<?>> PARAMETERS =
            Set.of(JofkaClient.class, EmbeddedCluster.class, EmbeddedNode.class);

    private record Plan(int nodes, Map<String, String> settings) {}

    private static final Plan DEFAULT = new Plan(1, Map.of());

    /** Null until the annotation has been read. */
    private @Nullable Plan plan;

    private @Nullable EmbeddedCluster cluster;
    /** The id of the class or test at whose end the cluster stops. */
    private @Nullable String owner;

    private boolean stopped;

    private JofkaExtension(@Nullable Plan plan) {
        this.plan = plan;
    }

    /** For JUnit, which creates the extension for {@link JofkaTest}. */
    JofkaExtension() {
        this(null);
    }

    /** One node with the default settings. */
    public static JofkaExtension create() {
        return new JofkaExtension(DEFAULT);
    }

    /** Returns an extension with so many nodes. */
    public JofkaExtension withNodes(int count) {
        return new JofkaExtension(new Plan(count, plan().settings()));
    }

    /** Returns an extension whose nodes also have this setting. */
    public JofkaExtension withSetting(String key, String value) {
        Map<String, String> settings = new HashMap<>(plan().settings());
        settings.put(key, value);
        return new JofkaExtension(new Plan(plan().nodes(), settings));
    }

    private synchronized Plan plan() {
        return plan == null ? DEFAULT : plan;
    }

    /** Starts the cluster if it is needed before JUnit calls the extension, as by the context of a Spring test. */
    public synchronized EmbeddedCluster cluster() {
        if (stopped) {
            throw new IllegalStateException("The tests of this extension have ended, and its nodes have stopped.");
        }
        if (cluster == null) {
            cluster = EmbeddedCluster.start(plan().nodes(), plan().settings());
        }
        return cluster;
    }

    /** The REST address of the first node. */
    public URI restUri() {
        return cluster().node(1).restUri();
    }

    /** The value of {@code bootstrap.servers} for Kafka clients. */
    public String kafkaAddress() {
        return cluster().kafkaAddress();
    }

    /** Creates a client without credentials, which is closed with the cluster at the latest. */
    public JofkaClient client() {
        return cluster().client();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        begin(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin(context);
    }

    private synchronized EmbeddedCluster begin(ExtensionContext context) {
        if (plan == null) {
            plan = AnnotationSupport.findAnnotation(context.getRequiredTestClass(), JofkaTest.class)
                    .map(JofkaExtension::planOf)
                    .orElse(DEFAULT);
        }
        if (owner == null) {
            owner = context.getUniqueId();
            stopped = false;
        }
        return cluster();
    }

    private static Plan planOf(JofkaTest annotation) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : annotation.settings()) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw new ExtensionConfigurationException(
                        "'" + setting + "' in @JofkaTest is not of the form key=value.");
            }
            settings.put(
                    setting.substring(0, equals).strip(),
                    setting.substring(equals + 1).strip());
        }
        return new Plan(annotation.nodes(), settings);
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        end(context);
        Optional<Throwable> failure = Optional.ofNullable(cluster).stream()
                .flatMap(running -> running.nodes().stream())
                .flatMap(node -> node.failure().stream())
                .findFirst();
        if (failure.isPresent()) {
            throw new IllegalStateException(failure.get().getMessage(), failure.get());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        end(context);
    }

    private synchronized void end(ExtensionContext context) {
        if (context.getUniqueId().equals(owner)) {
            EmbeddedCluster running = cluster;
            cluster = null;
            owner = null;
            stopped = true;
            if (running != null) {
                running.close();
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return PARAMETERS.contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        EmbeddedCluster running = begin(context);
        Class<?> type = parameter.getParameter().getType();
        if (type == JofkaClient.class) {
            return running.client();
        }
        return type == EmbeddedNode.class ? running.node(1) : running;
    }
}
