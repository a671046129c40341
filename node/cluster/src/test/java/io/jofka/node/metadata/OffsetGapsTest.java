package io.jofka.node.metadata;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetGapsTest {
    private static final TopicPartition FIRST = new TopicPartition(new UUID(1, 1), 1);

    @ParameterizedTest
    @CsvSource({"0, 9, 9", "0, 200, 99", "50, 112, 2", "105, 108, 0", "120, 110, 0", "0, 2001, 900"})
    void eachOffsetOfOverlappingGapsIsLeftOutOnce(long from, long to, long used) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        long revision = 0;
        for (OffsetGaps.Gap gap : List.of(
                new OffsetGaps.Gap(FIRST, 9, 100),
                new OffsetGaps.Gap(FIRST, 10, 110),
                new OffsetGaps.Gap(FIRST, 1_000, 2_000),
                new OffsetGaps.Gap(new TopicPartition(FIRST.topicId(), 11), 0, 5))) {
            replay.replay(new MetadataRecord.TableChange(OffsetGaps.TABLE, ++revision, gap.row()), 0, 0);
        }

        assertThat(OffsetGaps.used(replay.image(), FIRST, from, to), is(used));
        assertThat(
                OffsetGaps.used(replay.image(), FIRST, from, OffsetGaps.shift(replay.image(), FIRST, from, used)),
                is(used));
        assertThat(
                OffsetGaps.used(replay.image(), FIRST, OffsetGaps.shift(replay.image(), FIRST, to, -used), to),
                is(used));
    }
}
