package io.jofka.runner;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A module as its {@code pom.xml} describes it.
 *
 * @param path its directory, from the root of the checkout
 * @param uses the other artifacts that its pom names
 */
record MavenModule(String path, Path directory, String artifact, Set<String> uses) {
    private static final Pattern OWN_ARTIFACT = Pattern.compile("(?m)^ {2}<artifactId>([^<]*)</artifactId>");
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]*)</artifactId>");

    static MavenModule read(Path root, String path) {
        String pom = TextFiles.read(root.resolve(path).resolve("pom.xml"));
        String artifact = values(OWN_ARTIFACT, pom).getFirst();
        Set<String> uses = values(ARTIFACT, pom).stream()
                .filter(other -> !other.equals(artifact))
                .collect(Collectors.toUnmodifiableSet());
        return new MavenModule(path, root.resolve(path), artifact, uses);
    }

    private static List<String> values(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The last part of its directory. */
    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    Path classes() {
        return directory.resolve("target/classes");
    }

    Path testClasses() {
        return directory.resolve("target/test-classes");
    }

    /** Maven writes the libraries of the tests to this file. Its time is that of the start of the last build. */
    Path classPathFile() {
        return directory.resolve("target/test.classpath");
    }

    /** The class path of its tests. */
    List<String> classPath() {
        List<String> entries =
                new ArrayList<>(List.of(testClasses().toString(), classes().toString()));
        entries.addAll(List.of(TextFiles.read(classPathFile()).strip().split(File.pathSeparator, -1)));
        return entries;
    }
}
