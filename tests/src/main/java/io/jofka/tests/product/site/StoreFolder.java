package io.jofka.tests.product.site;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The object store of a site. Each node reaches it through a symbolic link of its own, as through a mount point. */
record StoreFolder(Path parent) {
    Path content() {
        return parent.resolve("store");
    }

    Path mountPoint(int node) {
        return parent.resolve("mount-" + node);
    }

    void mount(int node) {
        Folders.make(content());
        link(node, content());
    }

    /** The link stays, so that an upload which is under way cannot create a folder in its place. */
    void unmount(int node) {
        link(node, parent.resolve("missing"));
    }

    private void link(int node, Path target) {
        try {
            Path next = Files.createSymbolicLink(parent.resolve("next"), target);
            Files.move(next, mountPoint(node), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
