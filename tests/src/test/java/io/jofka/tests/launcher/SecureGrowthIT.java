package io.jofka.tests.launcher;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node with {@code --secure} grows by docs/operate/controllers.md. A directory stands for each machine. */
@Tag("cluster")
@Tag("extended")
class SecureGrowthIT {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int STRANGER = 4;

    private final Path scratch = Folders.temporary("secure-growth");
    private final Checkout checkout = new Checkout(scratch.resolve("checkout"));
    private final int restPort = Ports.pairsTenApart(STRANGER);
    private final int peerPort = Ports.pairsTenApart(STRANGER);
    private final Map<Integer, Process> running = new TreeMap<>();
    private String cluster = "";

    @AfterEach
    void stopAll() {
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
        Folders.delete(scratch);
    }

    private Path machine(int node) throws IOException {
        Path folder = scratch.resolve("machine-" + node);
        if (!Files.exists(folder)) {
            Files.createSymbolicLink(Files.createDirectory(folder).resolve("jofka"), checkout.launcher());
        }
        return folder;
    }

    private Commands.Result sh(int node, String script) {
        return Commands.run(
                DEADLINE,
                List.of("bash", "-ec", script),
                new byte[0],
                checkout.environment(),
                scratch.resolve("machine-" + node));
    }

    private String up(int node, String options) {
        int offset = 10 * (node - 1);
        return "exec ./jofka up server.port=%d jofka.kafka.port=%d %s %s"
                .formatted(
                        restPort + offset,
                        restPort + offset + 1,
                        cluster.isEmpty() ? "" : cluster + " jofka.peer.port=" + (peerPort + offset),
                        options);
    }

    private void launch(int node, String options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", up(node, options + " server.node-id=" + node))
                .directory(machine(node).toFile())
                .redirectErrorStream(true)
                .redirectOutput(machine(node).resolve("log").toFile());
        builder.environment().putAll(checkout.environment());
        running.put(node, builder.start());
    }

    private void awaitLog(int node, String text) {
        Await.until(
                DEADLINE,
                () -> text + " in " + sh(node, "cat log").out(),
                () -> sh(node, "cat log").out().contains(text));
    }

    private void restart(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            stop(node);
            launch(node, "--secure");
        }
        nodes.forEach(node -> awaitLog(node, "ready rest="));
    }

    private void stop(int node) {
        Process process = running.remove(node);
        if (process != null) {
            process.destroy();
            process.onExit().join();
        }
    }

    /** Clients keep the authority and the password of the first start. */
    private void assertOnlyMembersGetIn() throws IOException {
        for (int node : running.keySet()) {
            String read =
                    "curl -sS --cacert ../client/ca.crt https://localhost:%d/api/v1/topics/pay/records?from=earliest"
                            .formatted(restPort + 10 * (node - 1));
            assertThat(sh(node, read).orFail(), containsString("UNAUTHENTICATED"));
            Await.until(
                    DEADLINE,
                    "admin reads",
                    () -> sh(node, read + " -u admin:$(cat ../client/admin.password)")
                            .out()
                            .contains("confidential"));
        }
        if (!cluster.isEmpty()) {
            launch(STRANGER, "");
            awaitLog(STRANGER, "it requires TLS");
            Objects.requireNonNull(running.remove(STRANGER))
                    .destroyForcibly()
                    .onExit()
                    .join();
            assertThat(
                    sh(1, "./jofka --profile security/profile node describe " + STRANGER)
                            .exit(),
                    not(0));
        }
    }

    private static String blockOfTheManual() throws IOException {
        String page = Files.readString(Folders.root().resolve("docs/operate/controllers.md"));
        int start = page.indexOf("```sh\n", page.indexOf("### Certificates for a secure node")) + "```sh\n".length();
        return page.substring(start, page.indexOf("```", start));
    }

    @Test
    void strangersAreRefusedAfterARestartTheGrowthAndARenewal() throws IOException {
        assumeTrue(Commands.find("curl").isPresent(), "curl is not installed");
        restart(List.of(1));
        sh(
                        1,
                        "cp -r security ../client; export JOFKA_PROFILE=security/profile; ./jofka topic create pay; echo confidential | ./jofka produce pay")
                .orFail();
        stop(1);
        assertThat(sh(1, up(1, "")).err(), containsString("The cluster is secure"));
        assertThat(sh(1, "mv security away; " + up(1, "--secure")).err(), containsString("Put it back"));
        sh(1, "mv away security; mkdir safe; mv security/ca.p* safe").orFail();
        restart(List.of(1));
        assertOnlyMembersGetIn();

        grow();
        assertOnlyMembersGetIn();

        sh(
                        1,
                        "./jofka certs security 1 2 3 --renew; for n in 2 3; do cp security/node-$n/* ../machine-$n/security/node-$n; done")
                .orFail();
        List.copyOf(running.keySet()).forEach(node -> awaitLog(node, "uses a new certificate"));
        restart(List.of(2));
        assertOnlyMembersGetIn();
        assertThat(sh(1, "cmp security/ca.crt ../client/ca.crt").exit(), is(0));
    }

    private void grow() throws IOException {
        sh(1, "mv safe/* security\n" + blockOfTheManual()).orFail();
        cluster = "jofka.cluster.id="
                + sh(1, "./jofka --profile security/profile node cluster-id")
                        .orFail()
                        .strip()
                + IntStream.range(0, 3)
                        .mapToObj(index -> (index + 1) + "@localhost:" + (peerPort + 10 * index))
                        .collect(Collectors.joining(",", " jofka.controller.session=8s server.cluster.peers=", ""));
        for (int node : List.of(2, 3)) {
            var _ = machine(node);
            assertThat(sh(node, up(node, "--secure server.node-id=" + node)).err(), containsString("of one authority"));
            sh(node, "tar -xf ../machine-1/for-node-%d.tar; [ ! -e security/ca.p12 ]".formatted(node))
                    .orFail();
            assertThat(sh(node, up(node, "--secure")).err(), containsString("Set server.node-id"));
        }
        String withSettings = "jofka.peer.tls=true jofka.tls.dir=security/node-2";
        assertThat(
                sh(2, up(2, withSettings) + " jofka.data-dir=unused").err(),
                containsString("The certificate is that of node 2"));
        restart(List.of(1, 2, 3));
        sh(1, "./jofka --profile security/profile node resilience --repair --within 150")
                .orFail();
    }
}
