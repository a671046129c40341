package io.jofka.tests.tools;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.PageCode;
import io.jofka.tests.harness.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A folder like a download of Kafka, with the files that docs/use/mirror-maker.md prints. Only the addresses differ. */
public final class MovingGuide {
    private static final String PAGE = "docs/use/mirror-maker.md";
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private final Path folder;
    private final String kafka;

    public MovingGuide(Path folder, String kafka, String jofka) throws IOException {
        this.kafka = kafka;
        this.folder = folder;
        Files.writeString(
                folder.resolve("mirror.properties"),
                PageCode.between(PAGE, "```properties\n", "```")
                                .replace("kafka-1:9092", kafka)
                                .replace("jofka-1:9092", jofka)
                        // scanning all classes for plugins takes many seconds
                        + "kafka.plugin.discovery=service_load\njofka.plugin.discovery=service_load\n");
        Files.writeString(folder.resolve("switch.sh"), PageCode.between(PAGE, "```bash\n", "```"));
        Files.write(
                folder.resolve("log4j2.properties"),
                List.of(
                        "appender.out.type=Console",
                        "appender.out.name=out",
                        "appender.out.layout.type=PatternLayout",
                        "appender.out.layout.pattern=[%d] %p %m (%c)%n",
                        "rootLogger.level=INFO",
                        "rootLogger.appenderRef.out.ref=out"));
        Path bin = Files.createDirectory(folder.resolve("bin"));
        for (String tool : List.of("kafka-get-offsets", "kafka-consumer-groups", "kafka-topics")) {
            String command = String.join("' '", KafkaProgram.command(KafkaTools.mainClass(tool)));
            Path script = Files.writeString(bin.resolve(tool + ".sh"), "#!/bin/sh\nexec '" + command + "' \"$@\"\n");
            assertThat(script.toFile().setExecutable(true), is(true));
        }
    }

    /** Turns the file around, and runs the commands that let MirrorMaker begin where a link has ended. */
    public Commands.Result beginAfterLink() throws IOException {
        Path file = folder.resolve("mirror.properties");
        Files.writeString(file, Files.readString(file).replace("kafka->jofka", "jofka->kafka"));
        String commands = PageCode.between(PAGE, "```sh\n", "```").replace("kafka-1:9092", kafka);
        return Commands.run(DEADLINE, List.of("sh", "-c", commands), new byte[0], Map.of(), folder);
    }

    public KafkaProgram startMirrorMaker(String name) throws IOException {
        return KafkaProgram.start(
                name,
                "-Dlog4j2.configurationFile=" + folder.resolve("log4j2.properties"),
                "org.apache.kafka.connect.mirror.MirrorMaker",
                folder.resolve("mirror.properties").toString());
    }

    /** Repeats the command, as the page says, while it waits for MirrorMaker or for the marker of a transaction. */
    public Commands.Result switchWhenCopied(String from, String to) throws IOException {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        Commands.Result result;
        do {
            result = runSwitch(from, to);
        } while ((result.err().contains("MirrorMaker has not read")
                        || result.err().contains("open transaction"))
                && System.nanoTime() - deadline < 0);
        return result;
    }

    /** Runs the command that the page prints for this direction. */
    Commands.Result runSwitch(String from, String to) throws IOException {
        String start = "bash switch.sh " + from + " " + to;
        String command = start + PageCode.between(PAGE, "`" + start, "`");
        return Commands.run(DEADLINE, List.of("sh", "-c", command), new byte[0], Map.of(), folder);
    }
}
