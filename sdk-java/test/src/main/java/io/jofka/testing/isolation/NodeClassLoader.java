package io.jofka.testing.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Loads the node and its libraries, which see only the JDK and this package. All nodes of a JVM share one instance, so
 * that only the first has to load and compile the classes. Thread-safe.
 */
public final class NodeClassLoader extends ClassLoader {
    private static final String OWN_PACKAGE = NodeClassLoader.class.getPackageName() + ".";

    private static @Nullable NodeClassLoader shared;

    static {
        registerAsParallelCapable();
    }

    private final NodeJars jars;

    private NodeClassLoader(NodeJars jars) {
        super("jofka-node", getPlatformClassLoader());
        this.jars = jars;
    }

    /** @throws IllegalStateException if this JVM runs on Windows */
    public static synchronized ClassLoader shared() {
        if (shared == null) {
            requireSystem(System.getProperty("os.name"));
            try {
                shared = new NodeClassLoader(new NodeJars());
            } catch (IOException e) {
                throw new UncheckedIOException("The classes of the embedded node cannot be unpacked: " + e, e);
            }
        }
        return shared;
    }

    /** A node flushes directories, sets POSIX permissions, and renames and deletes open files. */
    static void requireSystem(String name) {
        if (name.startsWith("Windows")) {
            throw new IllegalStateException("An embedded node does not run on " + name + ", since it needs the file"
                    + " operations of Linux or macOS. Run the tests in WSL 2, or connect them to a node that runs"
                    + " there or in a container.");
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(OWN_PACKAGE)) {
            return NodeClassLoader.class.getClassLoader().loadClass(name);
        }
        String file = name.replace('.', '/') + ".class";
        List<JarFile> found = jars.containing(file);
        if (found.isEmpty()) {
            throw new ClassNotFoundException(name);
        }
        JarFile jar = found.getFirst();
        try (InputStream in = jar.getInputStream(jar.getEntry(file))) {
            definePackageOf(name, jar);
            byte[] code = CallRedirects.apply(name, in.readAllBytes());
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** The node and some libraries read their version from their package. */
    private void definePackageOf(String className, JarFile jar) throws IOException {
        String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        synchronized (jars) {
            if (getDefinedPackage(name) == null) {
                Manifest manifest = jar.getManifest();
                String version = manifest == null
                        ? null
                        : manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
                definePackage(name, null, null, null, null, version, null, null);
            }
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        List<JarFile> found = jars.containing(name);
        return found.isEmpty() ? null : url(found.getFirst(), name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        List<URL> urls = new ArrayList<>();
        jars.containing(name).forEach(jar -> urls.add(url(jar, name)));
        return Collections.enumeration(urls);
    }

    private static URL url(JarFile jar, String name) {
        try {
            String path = "/" + System.identityHashCode(jar) + "/" + name;
            return URL.of(new URI("jofka-node", null, path, null), new EntryHandler(jar, name));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalArgumentException("the resource " + name + " has no URL", e);
        }
    }

    /** Opens one file of a jar that has no path. */
    private static final class EntryHandler extends URLStreamHandler {
        private final JarFile jar;
        private final String name;

        EntryHandler(JarFile jar, String name) {
            this.jar = jar;
            this.name = name;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {
                    connected = true;
                }

                @Override
                public InputStream getInputStream() throws IOException {
                    return jar.getInputStream(jar.getEntry(name));
                }
            };
        }
    }
}
