package io.jofka.tests.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As {@link GeneratedClientsIT}, but in another share, since Kotlin's compiler takes as long as all the others. */
@Tag("extended")
class KotlinClientIT {
    @Test
    void theClientCompilesAndRunsItsExample(@TempDir Path scratch) throws IOException, GeneralSecurityException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the Kotlin client is not run");
        Path jars = scratch.resolve("jars");
        ClientTools.run(
                List.of("mvn", "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory=" + jars),
                Map.of("MAVEN_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"),
                Folders.root().resolve("tests/kotlin"));
        String libraries = String.join(File.pathSeparator, ClientTools.files(jars, ".jar"));
        Path client = ClientTools.generate(scratch, "kotlin").resolve("kotlin/src/main/kotlin");
        Path classes = scratch.resolve("classes");
        List<String> compiler =
                ClientTools.java("-Xmx1g", "-cp", libraries, "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler");
        // optimizing the bytecode takes a third of the time
        compiler.add("-Xno-optimize");
        compiler.addAll(List.of("-no-stdlib", "-no-reflect", "-nowarn", "-cp", libraries, "-d", classes.toString()));
        compiler.addAll(List.of(
                client.toString(), ClientTools.EXAMPLES.resolve("Example.kt").toString()));
        ClientTools.run(compiler, Map.of(), scratch);

        try (SecureNode node = new SecureNode(scratch)) {
            node.start();
            List<String> example = ClientTools.java("-cp", classes + File.pathSeparator + libraries, "ExampleKt");
            node.check("kotlin", example, Map.of(), "polled 2\n");
        }
    }
}
