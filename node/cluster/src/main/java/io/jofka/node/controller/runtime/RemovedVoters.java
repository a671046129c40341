package io.jofka.node.controller.runtime;

import com.google.protobuf.ByteString;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.ClusterImage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The controllers that an operator has removed. Settings that still list one do not make it a voter again. Thread-safe. */
record RemovedVoters(MetadataImages images, TableAdmin tables) implements VoterChangeService.Removals {
    private static final String TABLE = "voters.removed";
    private static final int TIMEOUT_MS = 5_000;

    static Set<Integer> in(ClusterImage image) {
        return image.table(TABLE).rows().keySet().stream().map(Integer::valueOf).collect(Collectors.toSet());
    }

    @Override
    public Set<Integer> nodes() {
        return in(images.current());
    }

    @Override
    public Outcome<Long> set(int node, boolean isRemoved) {
        Optional<ByteString> row = isRemoved ? Optional.of(ByteString.copyFromUtf8("removed")) : Optional.empty();
        return tables.change(
                        TABLE,
                        images.current().table(TABLE).revision(),
                        Map.of(Integer.toString(node), row),
                        TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst();
    }
}
