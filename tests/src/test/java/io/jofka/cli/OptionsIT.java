package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Every option of every command, and every pair of them, changes what the command does, or the command fails. What it
 * does is what it prints, sends and stores.
 */
@Tag("extended")
class OptionsIT {
    private static final String JSON = "--output=json";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static RecordingProxy proxy;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path folder;

    private static int runs;

    private final Map<String, Seen> seen = new HashMap<>();

    private record Seen(int exit, String effects) {}

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start(NodeOptions.fresh("options").withProperty("jofka.groups.partitions", "1"));
        proxy = new RecordingProxy(node.api());
        Files.writeString(folder.resolve("password"), "a password");
        Files.writeString(folder.resolve("schema"), "\"string\"");
        prepare("saved", 2);
        prepare("saved-a", 2);
        assertThat(
                run("acl allow ann read topic saved").exit()
                        + run("backup DIR/saved").exit(),
                is(0));
        remove("saved");
    }

    @AfterAll
    static void stop() {
        proxy.close();
        node.close();
    }

    private static void prepare(String name, int partitions) {
        for (String topic : List.of(name, name + "-more")) {
            node.api().createTopic(topic, partitions, Map.of());
            node.api()
                    .post(
                            "/topics/" + topic + "/records",
                            IntStream.range(0, 4)
                                    .mapToObj(i ->
                                            "{\"partition\":" + i % partitions + ",\"value\":{\"id\":" + i / 2 + "}}")
                                    .collect(Collectors.joining(",", "{\"records\":[", "]}")))
                    .orFail();
        }
        assertThat(
                run("group reset " + name + " --to=1 --topic=" + name + " --topic=" + name + "-more")
                        .exit(),
                is(0));
    }

    /** Deletes the topics and groups that have this in their names. */
    private static void remove(String name) {
        for (String kind : List.of("/queues", "/groups", "/topics")) {
            node.api().get(kind).json().get("items").findValuesAsText("name").stream()
                    .filter(one -> one.contains(name))
                    .forEach(one -> node.api().delete(kind + "/" + one).orFail());
        }
    }

    private static Main main(PrintStream out) {
        return new Main(InputStream.nullInputStream(), out, out);
    }

    private static Seen run(String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit = main(new PrintStream(out, true, StandardCharsets.UTF_8))
                .run((line.replace("DIR", folder.toString()) + " --server=" + proxy.address()).split(" +", -1));
        return new Seen(exit, out.toString(StandardCharsets.UTF_8));
    }

    /** Runs a command on fresh topics. The options replace usual ones of the same name. */
    private static Seen observe(String command, String input, List<String> options) throws IOException {
        String name = "run" + (10_000 + ++runs);
        OptionSamples.Usual usual = Objects.requireNonNull(OptionSamples.COMMANDS.get(command), command);
        boolean replacesTarget =
                options.stream().anyMatch(option -> option.matches("--(node=.*|all-nodes|shift-by.*)"));
        String arguments = Stream.of(usual.arguments().split(" ", -1))
                .filter(word -> !word.startsWith("--")
                        || (!replacesTarget
                                && options.stream()
                                        .noneMatch(option -> option.startsWith(word.split("=", 2)[0] + "="))))
                .collect(Collectors.joining(" "));
        Files.writeString(folder.resolve("input"), input);
        // records without a key go to a random partition
        prepare(name, command.endsWith("produce") ? 1 : 2);
        if (command.startsWith("queue ")) {
            node.api()
                    .put(
                            "/queues/" + name + "-queue",
                            "{\"topics\":[\"" + name + "\"],\"configs\":{\"queue.paused\":true}}")
                    .orFail();
            // waits until the coordinator has looked for records
            node.api().post("/queues/" + name + "-queue/receive", "{}").orFail();
        }
        if (command.startsWith("schema ")) {
            assertThat(run("schema register " + name + " DIR/schema").exit(), is(0));
        } else if (command.equals("get") || command.equals("search")) {
            node.api()
                    .post(
                            "/topics/" + name + "/records",
                            "{\"records\":[{\"key\":\"AAAA\",\"partition\":1,\"value\":{\"id\":1}}]}")
                    .orFail();
        }
        proxy.take();
        Seen result = run((command + " " + arguments + " " + String.join(" ", options))
                .replace("@", name)
                .replace("FILE", "DIR/input")
                .strip());
        // the calls of a transfer carry the objects of a folder, whose names are random
        List<String> requests = proxy.take().stream()
                .filter(request -> !request.contains("/backups/transfers/"))
                .toList();
        String effects = result.effects() + String.join("\n", requests) + "\n"
                + (usual.check().isEmpty()
                        ? ""
                        : run(usual.check().replace("@", name)).effects());
        remove(name);
        remove("saved");
        return new Seen(result.exit(), lasting(effects.replace(name, "@")));
    }

    /** Without times, ids, measured figures, the growing gap of repeated restores, the progress of a check in the background, and the order of lines. */
    private static String lasting(String text) {
        return text.replaceAll(
                        "(?m)^(<= |p50 |\\d{4}-).*\\R|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z|\\d{13}| in [0-9.]+ .*|(?i)(index\"?|epoch|timeoutMs|after)[ :=]+\\d{2,}|(coordinator|oldest seconds) +\\d+|password +\\S+|(?<=New records start )[0-9,]+",
                        "")
                .replaceAll("STATE +(?=OFFSETS)|(checking|no damage found) +(?=- )", "")
                .lines()
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private Seen of(String command, String input, String... options) throws IOException {
        String key = input + List.of(options);
        Seen known = seen.get(key);
        if (known == null) {
            known = observe(command, input, List.of(options));
            seen.put(key, known);
        }
        return known;
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command)
                : command.getSubcommands().values().stream().distinct().flatMap(OptionsIT::leaves);
    }

    static Stream<org.junit.jupiter.params.provider.Arguments> commands() {
        return leaves(main(System.out).commands())
                .map(leaf -> {
                    String command = leaf.getCommandSpec().qualifiedName().substring("jofka ".length());
                    List<String> options = leaf.getCommandSpec().options().stream()
                            .filter(option -> !option.inherited()
                                    && !OptionSamples.ELSEWHERE.containsKey(command)
                                    && !OptionSamples.ELSEWHERE.containsKey(command + " " + option.longestName()))
                            .flatMap(option -> OptionSamples.of(command, option).stream())
                            .toList();
                    return org.junit.jupiter.params.provider.Arguments.of(command, options);
                })
                .filter(arguments -> !((List<?>) arguments.get()[1]).isEmpty());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void optionsHaveAnEffectOrAreRejected(String command, List<String> own) throws IOException {
        List<String> options = Stream.concat(own.stream(), Stream.of(JSON).filter(_ -> command.equals("consume")))
                .toList();
        String usualInput = OptionSamples.input("");
        assertThat(
                "differences would mean nothing", of(command, usualInput), is(observe(command, usualInput, List.of())));
        Set<String> ignored = new TreeSet<>();
        for (int i = 0; i < options.size(); i++) {
            String first = options.get(i);
            compare(command, first, "", ignored);
            for (String second : options.subList(i + 1, options.size())) {
                compare(command, first, second, ignored);
                compare(command, second, first, ignored);
            }
        }
        ignored.removeAll(OptionSamples.IMPLIED);
        assertThat("the first has no effect", ignored, empty());
    }

    @Test
    void aRateSlowsTheProducer() {
        node.api().createTopic("paced", 1, Map.of());
        long beganNanos = System.nanoTime();
        assertThat(run("perf produce paced --records=3 --rate=2").exit(), is(0));
        assertThat(Duration.ofNanos(System.nanoTime() - beganNanos), greaterThan(Duration.ofSeconds(1)));
    }

    private void compare(String command, String option, String other, Set<String> ignored) throws IOException {
        String input = command.equals("produce") ? OptionSamples.input(option + " " + other) : OptionSamples.input("");
        Seen with = of(
                command,
                input,
                Stream.of(option, other).filter(one -> !one.isEmpty()).sorted().toArray(String[]::new));
        if (with.exit() == 0 && with.equals(other.isEmpty() ? of(command, input) : of(command, input, other))) {
            ignored.add((option + " " + other).strip());
        }
    }
}
