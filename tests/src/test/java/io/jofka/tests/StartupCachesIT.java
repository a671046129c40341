package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.tests.cli.Shell;
import io.jofka.tests.harness.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Creates the startup caches while the unit tests run, so that no other class waits for them or is charged with their cost. */
@Tag("first")
class StartupCachesIT {
    @Test
    void theNodeHasOne() {
        assertThat(NodeProcess.quickStart(), hasItem(startsWith("-XX:AOTCache=")));
    }

    @Test
    void theCommandLineHasOne() {
        assertThat(Shell.cache().isPresent(), is(true));
    }
}
