package io.jofka.tests.packages;

import io.jofka.tests.harness.Folders;
import java.nio.file.Path;
import java.util.Objects;

/** The release under test, made by {@code ./jofka release}. */
final class Release {
    /** System property with its folder, absolute or relative to the root of the repository. */
    private static final String PROPERTY = "release.dir";

    private Release() {}

    static Path folder() {
        return Folders.root().resolve(Objects.requireNonNull(System.getProperty(PROPERTY)));
    }
}
