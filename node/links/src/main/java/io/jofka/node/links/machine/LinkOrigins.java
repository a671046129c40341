package io.jofka.node.links.machine;

import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.Origins;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds cycles of links. A link cannot tell what was deleted here from what was added at its source, so in a cycle it would undo deletions.
 * Each cluster names those from which it copies, and passes on what its own sources have named. Pure.
 */
public final class LinkOrigins {
    /** Schemas that are registered here get ids so far above the source's that no later or lost one of the source has the same. */
    public static final int RESERVED_IDS = 1_000_000;

    private static final int MAX_CLUSTERS = 100;

    private LinkOrigins() {}

    /** @param links those that have not handed over all their topics */
    public static Origins of(List<LinkRow> links) {
        return Origins.newBuilder()
                .addAllRecords(clusters(links, _ -> true, Origins::getRecordsList))
                .addAllAcls(clusters(links, LinkRow::getAcls, Origins::getAclsList))
                .addAllSchemas(clusters(links, LinkRow::getRegistry, Origins::getSchemasList))
                .build();
    }

    private static List<String> clusters(
            List<LinkRow> links, Predicate<LinkRow> copies, Function<Origins, List<String>> kind) {
        var direct = links.stream().filter(copies).map(LinkRow::getSourceClusterId);
        var indirect = links.stream()
                .filter(copies)
                .flatMap(link -> kind.apply(link.getOrigins()).stream())
                .sorted();
        return Stream.concat(direct, indirect).distinct().limit(MAX_CLUSTERS).toList();
    }

    /** Whether the link is to copy ACLs that its source gets from this cluster. */
    public static boolean returnsAcls(LinkRow link, String clusterId) {
        return link.getAcls() && link.getOrigins().getAclsList().contains(clusterId);
    }

    public static boolean returnsSchemas(LinkRow link, String clusterId) {
        return link.getRegistry() && link.getOrigins().getSchemasList().contains(clusterId);
    }

    /** The id up to which this cluster should issue none, if the source has issued those up to this one. */
    public static int above(int issued) {
        return Math.clamp((long) issued + RESERVED_IDS, 0, Math.max(issued, Integer.MAX_VALUE / 2));
    }

    /** A source that follows this cluster keeps its own distance, and the two would raise each other's ids without end. */
    public static boolean mustReserve(LinkRow link, String clusterId, int issuedHere, int issuedThere) {
        return !link.getOrigins().getRecordsList().contains(clusterId)
                && issuedHere < above(issuedThere) - RESERVED_IDS / 2;
    }
}
