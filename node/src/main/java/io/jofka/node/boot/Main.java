package io.jofka.node.boot;

import io.jofka.node.kafka.ProtocolClasses;
import io.jofka.node.rest.OpenApiContract;
import java.lang.management.ManagementFactory;
import java.security.Security;

/**
 * Entry point of the node process. Exit codes: 143 or 130 after a signal, 1 if it could not start, 3 after a fatal
 * fault.
 */
public final class Main {
    private static final String LOG_MANAGER = "java.util.logging.manager";
    private static final String VALIDATING = "org.jboss.weld.xml.disableValidating";

    private static final String POLLERS = "jdk.pollerMode";
    private static final String LEAKS = "io.netty.leakDetection.level";

    private Main() {}

    public static void main(String[] args) {
        if (args.length > 0) {
            System.err.println("jofka: unexpected argument '" + args[0]
                    + "'; pass settings as -Dkey=value (docs/reference/config.md)");
            System.exit(1);
        }
        if (System.getProperty(LOG_MANAGER) == null) {
            System.setProperty(LOG_MANAGER, ShutdownLogging.class.getName());
        }
        if (System.getProperty(VALIDATING) == null) {
            // tests check our one beans.xml; a validator would slow down each start by a tenth of a second
            System.setProperty(VALIDATING, "true");
        }
        if (System.getProperty(POLLERS) == null) {
            // waiting for sockets on virtual threads, the JVM's default, costs 40 % more processor time to produce
            System.setProperty(POLLERS, "1");
        }
        if (System.getProperty(LEAKS) == null) {
            // otherwise Netty records the call stack of each hundredth buffer
            System.setProperty(LEAKS, "disabled");
        }
        // a new handshake on an open connection has no use, but costs the node far more than the client
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        shortenDnsCacheTtl();
        Thread.ofPlatform().name("jofka-init").daemon().start(Main::prepare);
        try {
            io.helidon.Main.main(args);
        } catch (Throwable failure) {
            System.err.println("jofka: the node cannot start. " + StartFailure.reason(failure));
            System.exit(1);
        }
    }

    /** Initializes what the node needs after its container has started. */
    private static void prepare() {
        var _ = OpenApiContract.get();
        ProtocolClasses.initialize();
        // takes long, since it asks all diagnostic commands for their options
        var _ = ManagementFactory.getPlatformMBeanServer();
    }

    /**
     * A node may restart with another address, as containers do. By default, the JVM and gRPC would use the old one for 30
     * seconds, and assume for 10 seconds that a name does not exist.
     */
    private static void shortenDnsCacheTtl() {
        String ttl = "networkaddress.cache.ttl";
        if (Security.getProperty(ttl) == null) {
            Security.setProperty(ttl, "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
        if (System.getProperty(ttl) == null) {
            System.setProperty(ttl, "1");
        }
    }
}
