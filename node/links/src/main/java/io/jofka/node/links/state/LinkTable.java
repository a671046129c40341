package io.jofka.node.links.state;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.rest.ProblemException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Changes the table of links. Thread-safe; blocks, and throws a {@link ProblemException} if a change fails. */
public record LinkTable(MetadataImages images, TableAdmin tables, EventSink events) {
    public static final int TIMEOUT_MS = 15_000;

    /** So many rows stay well below the size limit of one change. */
    public static final int ROWS_PER_CHANGE = 200;

    private static final int MAX_ATTEMPTS = 50;

    /** The rows of one change. */
    public static final class Rows {
        private final Map<String, Optional<ByteString>> rows = new HashMap<>();

        public void put(String key, MessageLite.Builder row) {
            put(key, row.build().toByteString());
        }

        public void put(String key, ByteString row) {
            rows.put(key, Optional.of(row));
        }

        public void putLink(LinkRow.Builder row) {
            put(LinkRows.linkKey(row.getName()), row);
        }

        public void remove(String key) {
            rows.put(key, Optional.empty());
        }
    }

    /** An image with all changes that were committed before the call. */
    public ClusterImage latest() {
        if (!images.catchUp(TIMEOUT_MS)) {
            throw new ProblemException(Fault.NOT_CONTROLLER, "This node cannot reach the active controller.");
        }
        return images.current();
    }

    /** Throws if there is no such link. */
    public static LinkRow require(ClusterImage image, String link) {
        return LinkRows.link(image, link)
                .orElseThrow(() -> new ProblemException(Fault.NOT_FOUND, "There is no link '" + link + "'."));
    }

    /** Throws the problem unless the condition holds. */
    public static void check(boolean condition, String problem) {
        if (!condition) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, problem);
        }
    }

    public static <T> List<List<T>> parts(Collection<T> all) {
        return Lists.partition(List.copyOf(all), ROWS_PER_CHANGE);
    }

    /** Commits the rows that the function derives from the latest image. If another change comes first, it is called again. */
    public void change(BiConsumer<ClusterImage, Rows> decide) {
        for (int attempt = 1; ; attempt++) {
            ClusterImage image = latest();
            Rows rows = new Rows();
            decide.accept(image, rows);
            if (rows.rows.isEmpty()) {
                return;
            }
            long revision = image.table(FeatureTable.LINKS).revision();
            var result = tables.change(FeatureTable.LINKS, revision, rows.rows, TIMEOUT_MS);
            Outcome<Long> outcome = result.join().outcomes().getFirst();
            if (attempt == MAX_ATTEMPTS
                    || !(outcome instanceof Outcome.Rejected<Long> no && no.fault() == Fault.PRECONDITION_FAILED)) {
                var _ = ProblemException.valueOrThrow(outcome);
                return;
            }
        }
    }

    public void changeLink(String link, UnaryOperator<LinkRow.Builder> change) {
        change((image, rows) -> rows.putLink(change.apply(require(image, link).toBuilder())));
    }

    /** Stops a copy that is following, and keeps its records. */
    public void stop(TopicCopy copy, LinkedTopicRow.State state, String detail) {
        change((image, rows) -> LinkedTopics.row(image, copy.name())
                .filter(row -> row.getState() == LinkedTopicRow.State.FOLLOWING
                        && row.getTopicId().equals(copy.row().getTopicId()))
                .ifPresent(row -> rows.put(
                        LinkRows.topicKey(copy.name()),
                        row.toBuilder().setState(state).setDetail(detail))));
        reportStop(copy.row().getLink(), copy.name(), state, detail);
    }

    public void reportStop(String link, String topic, LinkedTopicRow.State state, String detail) {
        events.publish(
                "link.stopped",
                "Link " + link + " has stopped copying topic " + topic + ". " + detail,
                Map.of("link", link, "topic", topic, "state", TopicCopy.word(state)));
    }
}
