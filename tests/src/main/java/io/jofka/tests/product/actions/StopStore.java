package io.jofka.tests.product.actions;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder of the object store vanishes, as an unmounted one does. */
final class StopStore extends Action {
    StopStore() {
        super(Kind.FAULT, 1);
    }

    @Override
    public void run(World world, Step step) {
        Path store = world.site().store();
        Path away = store.resolveSibling("unmounted");
        if (!Files.exists(away)) {
            Folders.move(store, away);
            world.site().addFault(() -> mount(away, store));
        }
    }

    /** An upload that is under way may create folders at the mount point, which the mount hides. */
    private static void mount(Path away, Path store) {
        while (!away.toFile().renameTo(store.toFile())) {
            Folders.move(store, away.resolveSibling("hidden-" + System.nanoTime()));
        }
    }
}
