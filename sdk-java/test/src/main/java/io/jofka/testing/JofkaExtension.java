package io.jofka.testing;

import io.jofka.sdk.JofkaClient;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs a node or a cluster for JUnit 5. With {@link JofkaTest}, the tests of a class and of its nested classes share it. In a
 * static field with {@code @RegisterExtension}, it runs until the end of all tests, so that classes which inherit the field
 * and Spring's cached contexts keep their addresses. In an instance field, each test has its own.
 *
 * <p>Tests, their lifecycle methods and constructors can declare parameters of the types {@link JofkaClient}, {@link
 * EmbeddedCluster} and {@link EmbeddedNode}, which is the first node. A fatal fault of a node fails the test.
 */
public final class JofkaExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final Set<Class<?>> PARAMETERS =
            Set.of(JofkaClient.class, EmbeddedCluster.class, EmbeddedNode.class);

    private record Plan(int nodes, Map<String, String> settings) {}

    private static final Plan DEFAULT = new Plan(1, Map.of());

    /** Null for {@link JofkaTest}, whose classes each have an extension in {@link #annotated}. */
    private final @Nullable Plan plan;

    /** By the id of their class's context. */
    private final Map<String, JofkaExtension> annotated = new ConcurrentHashMap<>();

    private @Nullable EmbeddedCluster cluster;
    private boolean isEndRegistered;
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

    private Plan plan() {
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
        begin(context).usage().begin(context.getUniqueId());
    }

    /** Returns the cluster of a test or class, and starts it if necessary. */
    private EmbeddedCluster begin(ExtensionContext context) {
        if (plan != null) {
            // JUnit calls the extension of an instance field first for a test, and that of a static field for a class
            return runUntilEndOf(context.getTestMethod().isPresent() ? context : context.getRoot());
        }
        ExtensionContext scope = annotatedClass(context);
        return annotated
                .computeIfAbsent(scope.getUniqueId(), id -> new JofkaExtension(planOf(scope)))
                .runUntilEndOf(scope);
    }

    private synchronized EmbeddedCluster runUntilEndOf(ExtensionContext scope) {
        if (!isEndRegistered) {
            isEndRegistered = true;
            stopped = false;
            ContextResource.closeAtEnd(scope, this::end);
        }
        return cluster();
    }

    /** The innermost class with the annotation, or else the outermost class. */
    private static ExtensionContext annotatedClass(ExtensionContext context) {
        ExtensionContext parent = context.getParent().orElseThrow();
        boolean isClass = context.getTestMethod().isEmpty();
        boolean isFound = isClass
                && (annotation(context).isPresent() || parent.getTestClass().isEmpty());
        return isFound ? context : annotatedClass(parent);
    }

    private static Optional<JofkaTest> annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestClass(), JofkaTest.class);
    }

    private static Plan planOf(ExtensionContext context) {
        return annotation(context).map(JofkaExtension::planOf).orElse(DEFAULT);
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
    public void afterEach(ExtensionContext context) {
        Optional<EmbeddedCluster> used = plan != null
                ? started()
                : Optional.ofNullable(annotated.get(annotatedClass(context).getUniqueId()))
                        .flatMap(JofkaExtension::started);
        used.ifPresent(running -> {
            Optional<? extends Throwable> fault = running.nodes().stream()
                    .flatMap(node -> node.failure().stream())
                    .findFirst();
            boolean hasFailed = context.getExecutionException().isPresent();
            running.usage()
                    .end(context.getUniqueId(), hasFailed, fault.isEmpty() ? running::startStoppedNodes : () -> {});
            if (fault.isPresent()) {
                throw new IllegalStateException(fault.get().getMessage(), fault.get());
            }
        });
    }

    private synchronized Optional<EmbeddedCluster> started() {
        return Optional.ofNullable(cluster);
    }

    private synchronized void end() {
        EmbeddedCluster running = cluster;
        cluster = null;
        isEndRegistered = false;
        stopped = true;
        if (running != null) {
            running.close();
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
            JofkaClient client = running.connect();
            ContextResource.closeAtEnd(context, client::close);
            return client;
        }
        return type == EmbeddedNode.class ? running.node(1) : running;
    }
}
