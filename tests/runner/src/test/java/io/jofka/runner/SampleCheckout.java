package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

/** A small checkout: {@code node} needs {@code groups}, which needs {@code api}. */
record SampleCheckout(Path root) {
    SampleCheckout(Path root) {
        this.root = root;
        write("pom.xml", "<module>api</module>\n<module>node</module>\n<module>node/groups</module>\n");
        write("api/pom.xml", "  <artifactId>api</artifactId>\n");
        write("node/groups/pom.xml", "  <artifactId>groups</artifactId>\n      <artifactId>api</artifactId>\n");
        write("node/pom.xml", "  <artifactId>node</artifactId>\n      <artifactId>groups</artifactId>\n");
    }

    Project project() {
        return Project.read(root);
    }

    void write(String file, String text) {
        TextFiles.write(root.resolve(file), text);
    }

    void script(String file, String commands) {
        write(file, "#!/bin/sh\n" + commands + "\n");
        assertThat(root.resolve(file).toFile().setExecutable(true), is(true));
    }

    /** Writes a test class of {@code api}. */
    void test(String name, String annotations, String body) {
        write(
                "api/src/test/java/" + name + ".java",
                "import org.junit.jupiter.api.*;\n" + annotations + " class " + name + " {\n" + body + "\n}\n");
    }

    /** Compiles {@code api} with JUnit as its library. */
    void compile() {
        MavenModule api = project().named("api");
        TextFiles.write(api.classPathFile(), System.getProperty("java.class.path"));
        TextFiles.setModified(api.classPathFile(), FileTime.fromMillis(0));
        Javac.update(api);
    }

    void commit() {
        String script =
                "git init -q && git add . && git -c user.name=test -c user.email=test@example.org commit -qm change";
        Path log = root.resolveSibling(root.getFileName() + ".log");
        int exit = LoggedCommand.run(List.of("sh", "-ec", script), root, log, _ -> {});
        assertThat(TextFiles.read(log), exit, is(0));
        TextFiles.delete(log);
    }

    Selection select(String... arguments) {
        return new Selection(project(), Options.parse(List.of(arguments)), new Git(root));
    }
}
