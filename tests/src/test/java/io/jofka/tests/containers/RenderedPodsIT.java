package io.jofka.tests.containers;

import static io.jofka.tests.containers.Podman.podman;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pods of the secure Helm chart, with the secrets of docs/operate/kubernetes.md. */
@Tag("release")
class RenderedPodsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final String VALUES =
            "security.enabled=true,clusterId=orders-main,settings.log\\.retention\\.ms=30d";
    private static final List<Integer> ALL = List.of(0, 1, 2);

    @BeforeEach
    void buildImage() {
        assumeTrue(Podman.available(), "needs root, podman, podman-compose and mmdebstrap");
        Podman.removeContainers();
        Podman.buildImages(Podman.RELEASE);
        podman("network", "create", "--label=" + Podman.LABEL, RenderedPods.NETWORK);
    }

    @AfterEach
    void removeAll() {
        if (Podman.available()) {
            Podman.removeContainers();
            Podman.removeImages();
        }
    }

    private static void createSecrets(Path folder, String arguments) {
        String script = """
            jofka certs security %s
            mkdir -p jofka-tls jofka-peer-tls jofka-users
            for secret in jofka-tls jofka-peer-tls; do cp security/node-0/* security/ca.crt $secret; done
            cp security/users security/admin.password jofka-users
            chmod -R a+rX jofka-*
            """.formatted(arguments);
        podman(
                "run",
                "--rm",
                "--user=0",
                "--network=none",
                "--volume=" + folder + ":/secrets",
                "--workdir=/secrets",
                "--entrypoint=bash",
                Podman.NODE,
                "-ec",
                script);
    }

    private static String sh(int node, String script) {
        return podman("exec", RenderedPods.name(node), "bash", "-ec", script);
    }

    private static void remove(int node) {
        podman("rm", "--force", "--time=100", RenderedPods.name(node));
    }

    private static void assertOnlyMembersGetIn(List<Integer> nodes) {
        for (int node : nodes) {
            Podman.awaitHealthy(RenderedPods.name(node));
            Strangers.assertNeedsLogin(
                    RenderedPods.name(node), RenderedPods.host(node) + ":8080", "/etc/jofka/tls/ca.crt");
        }
        Strangers.assertNoNodeJoins(RenderedPods.NETWORK, "orders-main", "0@jofka-0.jofka-nodes:9190");
        assertThat(sh(0, "jofka node describe 9 2>&1 || true"), containsString("UNKNOWN_NODE"));
    }

    @Test
    void oneSecurePodGrowsToThreeWhichRenewTheirCertificateAndWaitForEachOther(@TempDir Path folder)
            throws IOException {
        createSecrets(folder, "'0=jofka,*.jofka-nodes.streaming.svc' --cluster orders-main --admin");
        RenderedPods.of(folder, VALUES + ",replicas=1").start(0);
        assertOnlyMembersGetIn(List.of(0));
        sh(0, "jofka topic create pay; echo confidential | jofka produce pay");
        assertThat(sh(0, "jofka config check"), not(containsString("warning")));

        RenderedPods three = RenderedPods.of(folder, VALUES);
        remove(0);
        for (int node : ALL) {
            three.start(node);
        }
        assertOnlyMembersGetIn(ALL);
        assertThat(
                sh(1, "jofka node resilience --repair --within 150"),
                containsString("survives the loss of any one node or rack"));

        createSecrets(folder, "0 --renew");
        for (int node : ALL) {
            Await.until(
                    DEADLINE,
                    "a new certificate",
                    () -> Strangers.log(RenderedPods.name(node)).contains("uses a new certificate"));
        }
        remove(0);
        String preStop = String.join(" ", three.preStop());
        assertThat(sh(2, "healthy stoppable || echo needed"), is("needed"));
        assertThat("while node 0 is down", sh(2, "timeout 10 " + preStop + " || echo waits"), is("waits"));
        three.start(0);
        sh(2, preStop);

        assertOnlyMembersGetIn(ALL);
        assertThat(sh(0, "jofka consume pay --from earliest --max 1"), containsString("confidential"));
    }
}
