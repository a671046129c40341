package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
    private static final Instant BUILT = Instant.parse("2020-01-01T00:00:00Z");

    private final SampleCheckout checkout;

    BuildTest(@TempDir Path root) {
        checkout = new SampleCheckout(root);
        checkout.write("node/groups/src/main/java/Old.java", "");
        checkout.write("node/groups/target/test.classpath", "");
        checkout.write(
                "node/groups/target/maven-status/inputFiles.lst",
                root.resolve("node/groups/src/main/java/Old.java").toString());
        TextFiles.list(root).forEach(file -> TextFiles.setModified(file, FileTime.from(BUILT)));
    }

    private boolean needsMaven() {
        Project project = checkout.project();
        return new Build(project, Map.of()).needsMaven(project.named("groups"));
    }

    @Test
    void javacSufficesForTheOwnSourcesAndScenariosOfAModule() {
        checkout.write("node/groups/src/main/java/New.java", "");
        checkout.write("node/groups/src/test/resources/scenario.txt", "");
        checkout.write("node/src/main/java/Dependent.java", "");
        assertThat(needsMaven(), is(false));
    }

    @Test
    void mavenBuildsAfterEveryOtherChange() {
        for (String file : List.of(
                "pom.xml",
                "node/groups/pom.xml",
                "node/groups/src/main/protobuf/a.proto",
                "node/groups/src/main/resources/a.properties",
                "api/src/main/java/New.java")) {
            Path path = checkout.root().resolve(file);
            checkout.write(file, file.endsWith("pom.xml") ? TextFiles.read(path) : "");
            assertThat(file, needsMaven(), is(true));
            TextFiles.setModified(path, FileTime.from(BUILT));
            assertThat(file, needsMaven(), is(false));
        }
    }

    @Test
    void aModuleIsLintedAgainAfterAnotherBuildOrAChangeOfTheOptions() {
        Project project = checkout.project();
        Build build = new Build(project, Map.of());
        MavenModule groups = project.named("groups");
        assertThat(build.isLinted(groups), is(false));
        checkout.write("node/groups/target/linted", "");
        TextFiles.setModified(groups.directory().resolve("target/linted"), FileTime.from(BUILT.plusSeconds(1)));
        for (String file : List.of(
                "node/groups/target/classes/Old.class", "node/groups/target/test-classes/OldTest.class", "pom.xml")) {
            assertThat(file, build.isLinted(groups), is(true));
            Path path = checkout.root().resolve(file);
            checkout.write(file, file.endsWith("pom.xml") ? TextFiles.read(path) : "");
            assertThat(file, build.isLinted(groups), is(false));
            TextFiles.setModified(path, FileTime.from(BUILT));
        }
    }

    @Test
    void mavenRemovesTheClassesOfADeletedSource() {
        TextFiles.delete(checkout.root().resolve("node/groups/src/main/java/Old.java"));
        assertThat(needsMaven(), is(true));
    }
}
