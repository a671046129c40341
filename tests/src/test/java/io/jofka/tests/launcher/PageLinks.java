package io.jofka.tests.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the relative links of Markdown pages. */
final class PageLinks {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern SPAN = Pattern.compile("`[^`\\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    private PageLinks() {}

    /** Returns the links below a directory whose file or heading is missing or outside of it, each with its page. */
    static List<String> dead(Path directory) throws IOException {
        List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                String text = SPAN.matcher(withoutBlocks(page)).replaceAll("");
                for (MatchResult link : LINK.matcher(text).results().toList()) {
                    Path target = link.group(1).isEmpty()
                            ? page
                            : page.resolveSibling(link.group(1)).normalize();
                    if (!target.startsWith(directory)
                            || !Files.exists(target)
                            || (link.group(2) != null && !hasAnchor(target, link.group(2)))) {
                        dead.add(
                                directory.relativize(page) + ": " + link.group().substring(1));
                    }
                }
            }
        }
        return dead;
    }

    private static boolean hasAnchor(Path page, String anchor) throws IOException {
        String text = withoutBlocks(page);
        return text.contains("<a id=\"" + anchor + "\"")
                || HEADING.matcher(text)
                        .results()
                        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                        .map(title -> title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
                        .anyMatch(anchor::equals);
    }

    private static String withoutBlocks(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
