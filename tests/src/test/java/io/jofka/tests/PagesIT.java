package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.launcher.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of each page that no other test runs, in its order and in one shell, and compares their
 * output as {@link PageCommands} does. Only the ports differ, and
 * {@code up} returns when its node is ready, as if it ran in another terminal. The next {@code up} stops that node.
 * The output of {@code raft recover} and {@code node elect} includes their notes, which say what to do next.
 */
@Tag("cluster")
@Tag("extended")
class PagesIT {
    /** By {@code ReadmeIT}, {@code FrameworkExamplesIT}, {@code SdkPagesIT}, {@code StreamsPageIT} and {@code TestingPageIT}. */
    private static final Set<String> RUN_ELSEWHERE = Set.of(
            "first-steps.md",
            "frameworks.md",
            "rest-produce.md",
            "rest-consume.md",
            "rest-transactions.md",
            "queues.md",
            "schemas.md",
            "search.md",
            "sdk.md",
            "streams.md",
            "testing.md");

    private static final String LAUNCHER = """
            #!/bin/bash
            stop() { [ ! -f node.pid ] || { kill $(cat node.pid); while kill -0 $(cat node.pid) && ! grep -q '(java) Z' /proc/$(cat node.pid)/stat; do sleep 0.1; done; rm node.pid; } 2>/dev/null; }
            case "$*" in
              end) stop; [ ! -d standby ] || "$REAL" down --dir standby >/dev/null 2>&1; exec "$REAL" down >/dev/null 2>&1 ;;
              raft\\ recover\\ ?) ! "$REAL" "$@" 2>&1 ;;
              node\\ elect*) exec "$REAL" "$@" 2>&1 ;;
              up*--nodes*) stop; exec "$REAL" "$@" --rest-port $REST --kafka-port $KAFKA --peer-port $PEER ;;
              up*) stop; : >node.log; "$REAL" "$@" server.port=$REST jofka.kafka.port=$KAFKA >node.log 2>&1 & echo $! >node.pid
                until grep -q '^ready ' node.log; do kill -0 $! || { cat node.log; exit 1; }; sleep 0.2; done ;;
              *) exec "$REAL" "$@" ;;
            esac
            """;

    /** Errors of requests count, and a stream ends as after Ctrl-C. */
    private static final String PREAMBLE = """
            set -eo pipefail
            trap './jofka end || true' EXIT
            curl() {
              case " $* " in
                *' -sN '*) command curl --fail-with-body --max-time 2 "$@" || [ $? = 28 ] ;;
                *) command curl --fail-with-body --no-progress-meter "$@" ;;
              esac
            }
            """;

    /** For the comments that stage the situation of a block. */
    private static final String STAGING = """
            bill() { ./jofka consume orders --group billing --max $1 --format value | sed s/order/$2/ | ./jofka produce invoices; }
            await_copies() { until [ $(./jofka -s $1 link status $2 | grep -Ec 'following +1 +0 +20') = 2 ]; do sleep 0.2; done; }
            lose_two_disks() {
              ./jofka up --nodes 3
              ./jofka topic create orders -p 1 -r 3
              seq 3 | ./jofka produce orders
              ./jofka kill 2
              ./jofka kill 3
              rm -r $JOFKA_CLUSTER/node-[23]/data
            }
            damage_a_record() {
              ./jofka topic create orders -p 1
              for n in 1 2 3; do echo order-$n | ./jofka produce orders; done
              file=$(find data/log -name '*.log' -exec grep -l order-2 {} +)
              printf X | dd of=$file bs=1 conv=notrunc seek=$(grep -abo order-2 $file | cut -d: -f1)
            }
            bill_two_orders() {
              ./jofka topic create orders
              ./jofka topic create invoices
              seq -f order-%g 3 | ./jofka produce orders
              bill 2 invoice
            }
            deploy_a_fault() {
              ./jofka backup
              echo manual-1 | ./jofka produce invoices
              sleep 1
              DEPLOYED=$(date -u +%FT%TZ)
              bill 1 garbage
              echo manual-2 | ./jofka produce invoices
            }
            two_sites() {
              MAIN=http://localhost:$REST STANDBY=http://localhost:$((REST + 10))
              mkdir links
              printf 'bootstrap.servers=127.0.0.1:%s\\nschema.registry.url=%s\\n' $KAFKA $MAIN >links/main.properties
              printf 'bootstrap.servers=127.0.0.1:%s\\nschema.registry.url=%s\\n' $((KAFKA + 10)) $STANDBY >links/standby.properties
              ./jofka up --nodes 1 jofka.links.dir=$PWD/links
              REST=$((REST + 10)) KAFKA=$((KAFKA + 10)) PEER=$((PEER + 10)) ./jofka up --nodes 1 --dir standby jofka.links.dir=$PWD/links
              for topic in orders invoices; do ./jofka topic create $topic -p 1; seq 3 | ./jofka produce $topic; done
            }
            """;

    /** For pages that show a group which the reader is assumed to have. */
    private static final String WITH_GROUP =
            "./jofka topic create bills\n./jofka group reset billing --topic bills --to earliest\n";

    /** The pages that a method runs. Each continues with the nodes and the shell of the one before. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface Page {
        String[] value();
    }

    private static List<PageCommands.Block> blocks(Path page) {
        try {
            return PageCommands.blocks(Files.readAllLines(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void everyPageWithCommandsIsRun() throws IOException {
        List<String> tested = Stream.of(PagesIT.class.getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(Page.class)))
                .flatMap(page -> Stream.of(page.value()))
                .sorted()
                .toList();
        try (Stream<Path> files = Files.walk(Folders.root().resolve("docs"))) {
            List<String> pages = files.filter(file -> file.toString().endsWith(".md")
                            && !RUN_ELSEWHERE.contains(String.valueOf(file.getFileName()))
                            && !blocks(file).isEmpty())
                    .map(file -> Folders.root().relativize(file).toString())
                    .sorted()
                    .toList();
            assertThat("pages with a method in this class", tested, is(pages));
        }
    }

    @Test
    @Page("docs/operate/backup.md")
    void backup(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/balancing.md")
    void balancing(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/controllers.md")
    void controllers(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/damage.md")
    void damage(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/lost-controllers.md")
    void lostControllers(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/standby.md")
    void standby(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/lab.md")
    void lab(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/live.md")
    void live(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page({"docs/operate/cluster.md", "docs/operate/replicas.md", "docs/operate/upgrade.md", "docs/operate/failures.md"
    })
    void operate(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page({
        "docs/operate/security.md",
        "docs/operate/logins.md",
        "docs/operate/acls.md",
        "docs/operate/securing.md",
        "docs/operate/quotas.md"
    })
    void security(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/tls.md")
    void tls(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/operate/tiering.md")
    void tiering(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/reference/config.md")
    void config(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/reference/registry.md")
    void registry(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/use/cli.md")
    void cli(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/use/files.md")
    void files(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/use/rest-proxy.md")
    void restProxy(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    @Test
    @Page("docs/use/tutorial.md")
    void tutorial(TestInfo test, @TempDir Path folder) throws IOException {
        run(test, folder);
    }

    private static void run(TestInfo test, Path folder) throws IOException {
        String[] pages =
                test.getTestMethod().orElseThrow().getAnnotation(Page.class).value();
        String page = String.join(", ", pages);
        List<PageCommands.Block> blocks = Stream.of(pages)
                .flatMap(name -> blocks(Folders.root().resolve(name)).stream())
                .toList();
        Commands.Result result = runInOneShell(blocks, folder);
        StringBuilder printed = new StringBuilder(page + "\n" + result.out());
        for (int i = 0; Files.exists(folder.resolve(i + ".out")); i++) {
            printed.append(Files.readString(folder.resolve(i + ".out")))
                    .append(Files.readString(folder.resolve(i + ".err")));
        }
        assertThat(printed.toString(), result.exit(), is(0));
        for (int i = 0; i < blocks.size(); i++) {
            blocks.get(i).checkOutput(Files.readString(folder.resolve(i + ".out")));
        }
        assertThat(
                page + " must show the output of a block",
                blocks.stream().anyMatch(block -> !block.output().isEmpty()),
                is(true));
    }

    /** The first block prints to {@code 0.out} and {@code 0.err} in the folder, and so on. */
    private static Commands.Result runInOneShell(List<PageCommands.Block> blocks, Path folder) throws IOException {
        Checkout checkout = new Checkout(folder.resolve("checkout"));
        assertThat(Files.writeString(folder.resolve("jofka"), LAUNCHER).toFile().setExecutable(true), is(true));
        int rest = Ports.pairsTenApart(3);
        int kafka = Ports.pairsTenApart(3);
        Map<String, String> environment = new HashMap<>(checkout.environment());
        environment.putAll(Map.of(
                "JOFKA_CLUSTER",
                folder.resolve("cluster").toString(),
                "XDG_STATE_HOME",
                folder.resolve("state").toString(),
                "REAL",
                checkout.launcher().toString(),
                "REST",
                "" + rest,
                "KAFKA",
                "" + kafka,
                "PEER",
                "" + Ports.pairsTenApart(3)));
        String commands = IntStream.range(0, blocks.size())
                .mapToObj(i ->
                        "exec >" + i + ".out 2>" + i + ".err\n" + blocks.get(i).commands())
                .collect(Collectors.joining("\n"))
                .replace("localhost:8080", "localhost:" + rest)
                .replace("localhost:9092", "localhost:" + kafka);
        String start = (commands.contains("JOFKA_PROFILE") ? "" : "export JOFKA_SERVER=localhost:$REST\n")
                + (commands.contains("./jofka up") || commands.contains("two_sites") ? "" : "./jofka up\n")
                + (commands.contains("groups/billing") ? WITH_GROUP : "");
        return Commands.run(
                Duration.ofMinutes(8),
                List.of(
                        "bash",
                        "-c",
                        "exec 2>&1\n" + PREAMBLE + STAGING + start + "trap 'echo \"failed: $BASH_COMMAND\"' ERR\n"
                                + commands),
                new byte[0],
                environment,
                folder);
    }
}
