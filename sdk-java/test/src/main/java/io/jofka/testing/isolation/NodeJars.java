package io.jofka.testing.isolation;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;

/**
 * The jars of the node, which are inside this module's jar. Each is copied to a temporary file that is deleted as it is
 * opened, so that nothing remains however the JVM ends. Immutable.
 */
final class NodeJars {
    private static final String DIRECTORY = "/META-INF/jofka-node/";
    private static final String MAIN = "jofka-node.jar";

    /** The jars that have files in a folder, in the order of the class path. */
    private final Map<String, List<JarFile>> byDirectory = new HashMap<>();

    NodeJars() throws IOException {
        URL resource = NodeJars.class.getResource(DIRECTORY + MAIN);
        if (resource == null) {
            throw new FileNotFoundException("jofka-test was built without the node; build it with mvn package");
        }
        JarFile main = add(resource);
        for (String name : main.getManifest()
                .getMainAttributes()
                .getValue(Attributes.Name.CLASS_PATH)
                .split(" ", -1)) {
            URL library = NodeJars.class.getResource(DIRECTORY + name);
            // the build leaves out the libraries that only the node's own process needs
            if (library != null) {
                add(library);
            }
        }
    }

    private JarFile add(URL resource) throws IOException {
        JarFile jar = open(resource);
        jar.versionedStream()
                .map(entry -> directory(entry.getName()))
                .distinct()
                .forEach(directory -> byDirectory
                        .computeIfAbsent(directory, key -> new ArrayList<>(1))
                        .add(jar));
        return jar;
    }

    private static JarFile open(URL resource) throws IOException {
        Path copy = Files.createTempFile("jofka-", ".jar");
        try {
            try (InputStream in = resource.openStream();
                    OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return new JarFile(copy.toFile(), false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, Runtime.version());
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    private static String directory(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** The jars that have this file, in the order of the class path. */
    List<JarFile> containing(String name) {
        return byDirectory.getOrDefault(directory(name), List.of()).stream()
                .filter(jar -> jar.getEntry(name) != null)
                .toList();
    }
}
