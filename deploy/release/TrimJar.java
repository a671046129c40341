import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Removes native code from jars, except that for Linux, macOS and Windows on x64 and arm64: TrimJar.java JAR... */
final class TrimJar {
    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|a|dll|dylib|jnilib)");
    private static final Pattern KEPT =
            Pattern.compile("(?i)(.*/)?(linux|darwin|mac|win|windows)/(amd64|x86_64|aarch64)/[^/]*");

    private TrimJar() {}

    public static void main(String[] jars) throws IOException {
        for (String jar : jars) {
            Path trimmed = Path.of(jar + ".new");
            try (ZipFile in = new ZipFile(jar);
                    ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(trimmed))) {
                for (ZipEntry entry : in.stream().filter(TrimJar::isKept).toList()) {
                    out.putNextEntry(entry);
                    in.getInputStream(entry).transferTo(out);
                }
            }
            Files.move(trimmed, Path.of(jar), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static boolean isKept(ZipEntry entry) {
        return !NATIVE.matcher(entry.getName()).matches()
                || KEPT.matcher(entry.getName()).matches();
    }
}
