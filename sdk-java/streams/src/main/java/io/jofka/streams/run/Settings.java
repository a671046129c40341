package io.jofka.streams.run;

import io.jofka.streams.engine.TimeSettings;
import java.nio.file.Path;
import java.time.Duration;

/** Settings of a running application. */
public record Settings(
        Path dir,
        Duration commitEvery,
        boolean isExactlyOnce,
        int standby,
        Duration sessionTimeout,
        TimeSettings time) {}
