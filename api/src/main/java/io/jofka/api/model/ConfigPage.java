package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of configurations. {@code total} is the number of matches, {@code nextPageToken} is absent on the last page.
 * Only a dry run has an {@code effect}.
 */
public record ConfigPage(
        List<ConfigEntry> items,
        @Nullable String nextPageToken,
        int total,
        @Nullable RetentionEffect effect) {
    public ConfigPage withEffect(RetentionEffect ofDryRun) {
        return new ConfigPage(items, nextPageToken, total, ofDryRun);
    }
}
