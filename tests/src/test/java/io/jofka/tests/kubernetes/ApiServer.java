package io.jofka.tests.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The API server of Kubernetes with its etcd, on loopback. It validates and stores objects, but runs no pods. */
final class ApiServer implements AutoCloseable {
    private final Path folder;
    private final List<Process> processes = new ArrayList<>();

    ApiServer(Path folder) {
        this.folder = folder;
    }

    void start() throws IOException, GeneralSecurityException {
        for (String program : List.of("etcd", "kube-apiserver", "kubectl", "helm")) {
            assumeTrue(Commands.find(program).isPresent(), program + " is not installed: the chart is not installed");
        }
        String etcd = "http://127.0.0.1:" + Ports.free();
        int port = Ports.free();
        writeCredentials(port);
        launch(
                "etcd --data-dir=etcd --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=http://127.0.0.1:%2$d"
                        .formatted(etcd, Ports.free()));
        launch("kube-apiserver --etcd-servers=" + etcd
                + " --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=" + port
                + " --endpoint-reconciler-type=none --cert-dir=certificates --token-auth-file=tokens --authorization-mode=RBAC"
                + " --service-cluster-ip-range=10.96.0.0/16 --service-account-issuer=test --service-account-key-file=key"
                + " --service-account-signing-key-file=key --disable-admission-plugins=ServiceAccount");
        Await.until(
                Chart.DEADLINE,
                "the API server is ready",
                () -> run("", "kubectl get --raw /readyz").exit() == 0);
    }

    private void writeCredentials(int port) throws IOException, GeneralSecurityException {
        String token = UUID.randomUUID().toString();
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                folder.resolve("key"),
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key)));
        Files.writeString(folder.resolve("tokens"), token + ",admin,admin,system:masters\n");
        Files.writeString(folder.resolve("config"), """
            apiVersion: v1
            kind: Config
            current-context: test
            contexts: [{name: test, context: {cluster: test, user: admin}}]
            clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: certificates/apiserver.crt}}]
            users: [{name: admin, user: {token: %s}}]
            """.formatted(port, token));
    }

    private void launch(String command) throws IOException {
        List<String> words = List.of(command.split(" "));
        processes.add(new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(words.getFirst() + ".log").toFile())
                .start());
    }

    /** Runs a shell command for this server. The variable CHART names the folder of the chart. */
    Commands.Result run(String input, String command) {
        Map<String, String> variables = Map.of(
                "KUBECONFIG",
                folder.resolve("config").toString(),
                "HOME",
                folder.toString(),
                "CHART",
                Chart.FOLDER.toString());
        return Commands.run(
                Chart.DEADLINE,
                List.of("sh", "-c", command),
                input.getBytes(StandardCharsets.UTF_8),
                variables,
                folder);
    }

    @Override
    public void close() {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
    }
}
