package io.jofka.node.metadata.codec;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.UnreadableMetadata;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CommandCodecTest {
    @Test
    void aCommandOfAnotherNodeThatNamesNoPartitionIsRejected() {
        IsrChange change = new IsrChange(new UUID(1, 2), -1, 0, 0, List.of(1), Map.of());
        var sent = CommandCodec.message(new AlterIsr(1, new UUID(3, 4), List.of(change)));
        UnreadableMetadata rejection = assertThrows(UnreadableMetadata.class, () -> CommandCodec.command(sent));
        assertThat(rejection.getMessage(), containsString("partition -1"));
    }
}
