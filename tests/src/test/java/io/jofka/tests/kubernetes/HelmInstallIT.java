package io.jofka.tests.kubernetes;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Installs the chart on a real API server, in namespaces with the policy {@code restricted}. */
@Tag("extended")
class HelmInstallIT {
    @SuppressWarnings("NullAway.Init")
    private static ApiServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, GeneralSecurityException {
        server = new ApiServer(folder);
        server.start();
        List.of("Issuer", "Certificate").forEach(kind -> define(kind, "cert-manager.io"));
        List.of("ServiceMonitor", "PrometheusRule").forEach(kind -> define(kind, "monitoring.coreos.com"));
        run("kubectl wait --for=condition=established crd --all");
    }

    /** The operators are not there, so their kinds take any content. */
    private static void define(String kind, String group) {
        String definition = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$ss.%3$s}
            spec:
              group: %3$s
              scope: Namespaced
              names: {kind: %1$s, plural: %2$ss}
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """.formatted(kind, kind.toLowerCase(Locale.ROOT), group);
        server.run(definition, "kubectl create -f -").orFail();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String run(String command) {
        return server.run("", command).orFail();
    }

    private static String rejection(String command) {
        Commands.Result result = server.run("", command);
        assertThat(result.out(), result.exit(), not(0));
        return result.err();
    }

    private static String id(String namespace) {
        return run("kubectl get configmap jofka-cluster -o jsonpath={.data.id} -n " + namespace);
    }

    @ParameterizedTest
    @CsvSource({"usual, values.yaml", "smallest, examples/smallest.yaml", "fullest, examples/production.yaml"})
    void thePolicyRestrictedAdmitsThePods(String namespace, String values) throws IOException {
        run(
                "kubectl create namespace %1$s && kubectl label namespace %1$s pod-security.kubernetes.io/enforce=restricted"
                        .formatted(namespace));

        run("helm install events \"$CHART\" -f \"$CHART/%s\" -n %s".formatted(values, namespace));

        // the pod as the controller of the StatefulSet would create it
        ObjectNode pod = Chart.YAML
                .readTree(run("kubectl get statefulset events -o yaml -n " + namespace))
                .withObject("/spec/template");
        pod.put("apiVersion", "v1").put("kind", "Pod").withObject("/metadata").put("name", "events-0");
        ArrayNode volumes = pod.withArray("/spec/volumes");
        volumes.addObject()
                .put("name", "data")
                .putObject("persistentVolumeClaim")
                .put("claimName", "data-events-0");
        String create = "kubectl create --dry-run=server -f - -n " + namespace;
        server.run(pod.toString(), create).orFail();
        run("helm get hooks events -n " + namespace + " | " + create);
        pod.withObject("/spec/securityContext").put("runAsUser", 0);
        assertThat(server.run(pod.toString(), create).err(), containsString("violates PodSecurity"));
    }

    @Test
    void anInstallationKeepsItsOwnId() {
        String secure = " --set security.enabled=true,certManager.enabled=true";
        run("helm install jofka \"$CHART\" --create-namespace -n main" + secure);
        run("helm install jofka \"$CHART\" --create-namespace -n standby");
        String id = id("main");
        assertThat(id, matchesPattern("jofka-\\w{10}"));
        assertThat(id("standby"), not(id));

        run("helm upgrade jofka \"$CHART\" -n main --set replicas=4" + secure);
        run("helm uninstall jofka -n main && helm install jofka \"$CHART\" -n main" + secure);

        assertThat(id("main"), is(id));
        assertThat(
                run("kubectl get certificate jofka-peer-tls -o yaml -n main"),
                containsString("jofka://" + id + "/node/"));
        assertThat(
                rejection("helm upgrade jofka \"$CHART\" -n main --set clusterId=other"),
                containsString("cannot change"));
        assertThat(
                rejection("helm upgrade jofka \"$CHART\" -n standby --set replicas=1"),
                containsString("lose their majority"));
    }

    @Test
    void onlyDecommissionedNodesAreRemoved() {
        String upgrade = "helm upgrade --install jofka \"$CHART\" --create-namespace -n grown --set replicas=";
        run(upgrade + "3 && " + upgrade + "5");

        assertThat(rejection(upgrade + "3 --set 'decommissioned={4}'"), containsString("would stop node 3"));
        assertThat(run("helm get hooks jofka --revision 1 -n grown"), containsString("hosts jofka-3.jofka-nodes"));
        run(upgrade + "3 --set 'decommissioned={3,4}'");
    }

    @Test
    void aRunningClusterIsSecuredInTwoStepsAndKeepsItsAuthority() {
        String upgrade = "helm upgrade --install jofka \"$CHART\" --create-namespace -n running";
        String secure = upgrade + " --set security.enabled=true";
        run(upgrade + " && kubectl create secret generic jofka-tls --from-literal=tls.p12=own -n running");

        assertThat(rejection(secure), containsString("First upgrade with security.peerTls=optional"));
        run(secure + ",security.peerTls=optional && " + secure);

        assertThat(
                rejection(secure + ",certManager.enabled=true"), containsString("a certificate of your own authority"));
    }

    @Test
    void theChartTakesOverAnInstallationOfKustomizeOnlyWithItsId() {
        run("kubectl create namespace older && kubectl apply -n older -k \"$CHART/../../kubernetes/base\"");
        String claim = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data-jofka-0}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
            """;
        server.run(claim, "kubectl create -n older -f -").orFail();
        String install = "helm install jofka \"$CHART\" -n older --take-ownership --server-side=false";

        assertThat(rejection(install), containsString("The volumes of a cluster exist"));
        run(install + " --set clusterId=jofka");

        assertThat(id("older"), is("jofka"));
    }
}
