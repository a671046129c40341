package io.jofka.tests.packages;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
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
}
