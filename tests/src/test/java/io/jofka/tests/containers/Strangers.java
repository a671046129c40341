package io.jofka.tests.containers;

import static io.jofka.tests.containers.Podman.podman;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import java.time.Duration;

/** Those whom a secure cluster of containers must refuse. */
final class Strangers {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private Strangers() {}

    /** @param server as the command line in the container reaches its node */
    static void assertNeedsLogin(String container, String server, String authority) {
        String anonymous =
                "env -u JOFKA_USER jofka topic list --server " + server + " --cacert " + authority + " 2>&1 || true";
        assertThat(podman("exec", container, "sh", "-c", anonymous), containsString("UNAUTHENTICATED"));
    }

    /** Starts a node without a certificate in the network of the cluster, which must get no answer from the first controller. */
    static void assertNoNodeJoins(String network, String clusterId, String controller) {
        String stranger = Podman.start(
                "--network=" + network,
                "--memory=512m",
                Podman.NODE,
                "up",
                "server.node-id=9",
                "jofka.cluster.id=" + clusterId,
                "server.cluster.peers=" + controller,
                "jofka.security.allow-anonymous=true");
        Await.until(
                DEADLINE,
                () -> "it is refused: " + log(stranger),
                () -> log(stranger).contains("it requires TLS"));
        podman("rm", "--force", "--volumes", "--time=0", stranger);
    }

    static String log(String container) {
        Commands.Result log = Podman.run("podman", new byte[0], "logs", container);
        return log.out() + log.err();
    }
}
