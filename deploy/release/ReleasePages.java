import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adapts the pages in a distribution: ReleasePages.java SOURCE DISTRIBUTION. A link to a file that only the source has becomes
 * plain text, and the directories of a checkout's launcher become those of a distribution's.
 */
final class ReleasePages {
    /** Blocks and spans of code, which have no links; or a link with its text and its path. */
    private static final Pattern CODE_OR_LINK =
            Pattern.compile("(?ms)^```.*?^```|`[^`\\n]*`|\\[([^\\[\\]]*)]\\(([^)#:\\s]+)(?:#[^)\\s]*)?\\)");

    private static final Map<String, String> DIRECTORIES = Map.of(
            ".jofka/cluster", "${XDG_STATE_HOME:-$HOME/.local/state}/jofka/cluster", ".jofka/dist/", "lib/");

    public static void main(String[] directories) throws IOException {
        Path source = Path.of(directories[0]);
        Path distribution = Path.of(directories[1]);
        try (Stream<Path> files = Files.walk(distribution)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Path original = source.resolve(distribution.relativize(page));
                String text = CODE_OR_LINK
                        .matcher(Files.readString(page))
                        .replaceAll(found -> Matcher.quoteReplacement(adapted(found, page, original)));
                for (Map.Entry<String, String> directory : DIRECTORIES.entrySet()) {
                    text = text.replace(directory.getKey(), directory.getValue());
                }
                Files.writeString(page, text);
            }
        }
    }

    /** A link that is also dead in the source stays, so that the test of the distribution finds it. */
    private static String adapted(MatchResult found, Path page, Path original) {
        String path = found.group(2);
        boolean isOnlyInSource = path != null
                && !Files.exists(page.resolveSibling(path).normalize())
                && Files.exists(original.resolveSibling(path).normalize());
        return isOnlyInSource ? found.group(1) : found.group();
    }
}
