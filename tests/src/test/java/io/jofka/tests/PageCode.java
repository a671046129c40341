package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Compiles the Java code of a page against the libraries of the tests. */
public final class PageCode {
    private static final String START = "```java\n";

    private PageCode() {}

    /** The first block of Java code after a heading. */
    public static String after(String page, String heading) throws IOException {
        String text = Files.readString(Folders.root().resolve(page));
        assertThat(text, containsString(heading));
        int from = text.indexOf(START, text.indexOf(heading)) + START.length();
        return text.substring(from, text.indexOf("```", from));
    }

    /** The text between two marks, such as those of a here document. */
    public static String between(String page, String start, String end) throws IOException {
        String text = Files.readString(Folders.root().resolve(page));
        assertThat(text, containsString(start));
        int from = text.indexOf(start) + start.length();
        return text.substring(from, text.indexOf(end, from));
    }

    public static Class<?> compile(Path folder, String name, String code) throws IOException, ClassNotFoundException {
        Path source = Files.writeString(Files.createDirectories(folder).resolve(name + ".java"), code);
        assertThat(
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()),
                is(0));
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, PageCode.class.getClassLoader()).loadClass(name);
    }
}
