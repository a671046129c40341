package io.jofka.tests.packages;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user who has only the files of a release, and an empty cache of Maven. The zip file is used, since it has no symbolic links. */
@Tag("release")
class ReleaseExamplesIT {
    private final Path scratch = Folders.temporary("release-examples");

    @AfterEach
    void delete() {
        Folders.delete(scratch);
    }

    private String run(String command) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MAVEN_OPTS",
                "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + scratch.resolve("maven-home"));
        return Commands.run(Duration.ofMinutes(10), List.of("sh", "-ec", command), new byte[0], environment, scratch)
                .orFail();
    }

    @Test
    void theExamplesBuildAfterTheLauncherHasInstalledTheLibraries() {
        run("$JAVA_HOME/bin/jar -xf " + Release.folder() + "/jofka-*.zip");
        run("cp " + Release.folder() + "/jofka-maven-*.tar.gz .");
        run("cd jofka-*/; sh ./jofka install -Dmaven.repo.local=" + scratch.resolve("maven-home"));

        String examples = "cd jofka-*/sdk-java/examples; mvn -B -ntp ";
        assertThat(
                run(examples + "compile dependency:copy-dependencies; ls target/dependency"),
                containsString("jofka-sdk-"));
        for (String application : List.of("helidon-mp", "spring-boot")) {
            assertThat(
                    run(examples + "-f " + application
                            + " package '-DargLine=-XX:+UseSerialGC -XX:TieredStopAtLevel=1'"),
                    containsString("Failures: 0, Errors: 0, Skipped: 0"));
        }
    }
}
