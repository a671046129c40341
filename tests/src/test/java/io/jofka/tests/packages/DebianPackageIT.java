package io.jofka.tests.packages;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The Debian package on a machine with systemd: from its installation to its removal. */
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DebianPackageIT {
    private static final String READY =
            "curl -sSf --retry 300 --retry-delay 1 --retry-all-errors localhost:8080/health/ready >/dev/null 2>&1; ";
    /** Also upgrades. */
    private static final String INSTALL = "apt-get install --reinstall --yes /release/jofka_*.deb; ";

    private static final String CONSUME = "jofka consume first --end";
    private static final String PROCESS = "systemctl show --property=MainPID jofka";

    @SuppressWarnings("NullAway.Init")
    private static SystemdHost host;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(SystemdHost.available(), "needs root, podman and mmdebstrap");
        host = SystemdHost.start(Release.folder());
    }

    @AfterAll
    static void stop() {
        if (host != null) {
            host.close();
        }
    }

    @Test
    @Order(1)
    void theInstallationStartsANodeThatKeepsItsRecordsOverARestart() {
        host.run(INSTALL + READY + "jofka topic create first --partitions 1; echo hello | jofka produce first");
        assertThat(
                host.run("runuser -u jofka -- cat /proc/$(" + PROCESS + " --value)/maps"),
                containsString("/usr/lib/jofka/cache/node-"));
        assertThat(host.run("systemctl stop jofka; systemctl show --property=Result jofka"), is("Result=success\n"));
        assertThat(host.run("systemctl start jofka; " + READY + CONSUME), endsWith("hello\n"));
    }

    /** 10 is all, 0 nothing. */
    @Test
    @Order(2)
    void theServiceCanDoLittleToTheMachine() {
        host.run("systemd-analyze security --threshold=20 jofka.service");
    }

    @Test
    @Order(3)
    void anUpgradeRestartsTheNodeOnlyOnRequest() {
        String before = host.run(PROCESS);
        assertThat(host.run(INSTALL), containsString("systemctl restart jofka"));
        assertThat(host.run(PROCESS), is(before));
        host.run("echo RESTART_AFTER_UPGRADE=yes >>/etc/default/jofka; " + INSTALL + READY);
        assertThat(host.run(PROCESS), not(is(before)));
    }

    @Test
    @Order(4)
    void aStoppedNodeStaysStoppedAfterAnUpgrade() {
        assertThat(
                host.run("systemctl stop jofka; " + INSTALL + "systemctl is-active jofka || true"),
                endsWith("inactive\n"));
    }

    @Test
    @Order(5)
    void aRemovedPackageKeepsTheRecordsForTheNextInstallation() {
        host.run("apt-get remove --yes jofka; test ! -e /usr/lib/jofka; test ! -e /var/cache/jofka");
        assertThat(host.run(INSTALL + READY + CONSUME), endsWith("hello\n"));
    }

    @Test
    @Order(6)
    void aPurgeKeepsNothingButTheRecords() {
        host.run("apt-get purge --yes jofka");
        assertThat(
                host.run(
                        "ls -d /etc/jofka /etc/default/jofka /var/cache/jofka /var/lib/jofka/data 2>/dev/null || true"),
                is("/var/lib/jofka/data\n"));
    }

    @Test
    @Order(7)
    void theCommandsOfThePageServeOtherMachinesWithTls() throws IOException {
        String commands = Page.block(
                "docs/operate/install.md",
                "[TLS and a first user](security.md):\n\n<!-- not run: needs root and systemd -->\n```sh",
                "```");
        String sudo = "sudo() { if [ $1 = -u ]; then shift 2; runuser -u jofka -- \"$@\"; else \"$@\"; fi; }\n";
        host.run(INSTALL + sudo + commands + READY.replace("localhost", "-k https://localhost"));
        String topics =
                "curl -sS --cacert ca.crt -u admin:$(cat admin.password) https://$(hostname -f):8080/api/v1/topics";
        assertThat(host.run("cd /var/lib/jofka/security; " + topics), containsString("\"first\""));
    }

    /** The two other nodes stand for other machines. */
    @Test
    @Order(8)
    void theSecureServiceGrowsToThreeNodesThatRenewTheirCertificates() throws IOException {
        String certificates =
                Page.block("docs/operate/controllers.md", "SecureGrowthIT has three directories -->\n```sh", "```");
        String asService = "cd /var/lib/jofka; export JOFKA_PROFILE=security/profile; runuser -u jofka -- ";
        host.run("cat >/tmp/certificates <<'END'\n" + certificates.replace("./jofka", "jofka") + "\nEND\n" + asService
                + "sh -e /tmp/certificates");
        String cluster = " server.cluster.peers=1@localhost:9190,2@localhost:9200,3@localhost:9210 jofka.cluster.id="
                + host.run(asService + "jofka node cluster-id").strip();
        host.run("echo 'OPTIONS=\"--secure server.address=0.0.0.0" + cluster
                + "\"' >>/etc/default/jofka; systemctl restart jofka");
        for (int node : List.of(2, 3)) {
            host.run("mkdir /srv/%1$d; tar -C /srv/%1$d -xf /var/lib/jofka/for-node-%1$d.tar; ".formatted(node)
                    + otherNode(node, "--secure" + cluster));
        }
        host.run(READY.replace("localhost", "-k https://localhost") + asService
                + "jofka node resilience --repair --within 300");

        host.run(
                asService
                        + "jofka certs security 1 2 3 --renew; for n in 2 3; do cp security/node-$n/* /srv/$n/security/node-$n; done");
        awaitJournal("node-3", "uses a new certificate");
        host.run("systemctl restart jofka; " + READY.replace("localhost", "-k https://localhost"));
        host.run("mkdir /srv/4; " + otherNode(4, cluster));

        awaitJournal("node-4", "it requires TLS");
        for (int port : List.of(8080, 8090, 8100)) {
            String topics =
                    "curl -sS --cacert /var/lib/jofka/security/ca.crt https://localhost:" + port + "/api/v1/topics";
            assertThat(host.run(topics), containsString("UNAUTHENTICATED"));
        }
        assertThat(host.run(asService + CONSUME), endsWith("hello\n"));
    }

    private static String otherNode(int node, String options) {
        int offset = 10 * (node - 1);
        return "systemd-run --unit=node-%1$d --working-directory=/srv/%1$d jofka up server.node-id=%1$d server.port=%2$d jofka.kafka.port=%3$d jofka.peer.port=%4$d %5$s"
                .formatted(node, 8080 + offset, 9092 + offset, 9190 + offset, options);
    }

    private static void awaitJournal(String unit, String text) {
        String journal = "journalctl --unit=" + unit;
        Await.until(
                Duration.ofMinutes(2),
                () -> text + " in " + host.run(journal),
                () -> host.run(journal).contains(text));
    }
}
