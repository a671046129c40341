package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.catalog.SchemasById;
import io.jofka.node.registry.format.VersionPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The versions of a subject as a tree. The parent of each is the version that was the newest when it was registered, so one that was
 * rolled back is on a side branch.
 *
 * @param versions oldest first
 */
record VersionTree(SchemasById catalog, List<Version> versions) {
    /** A schema may have been registered several times. This is the path from the occurrence that is nearest to the reader. */
    VersionPath path(int writerId, Version reader) {
        List<Version> route = versions.stream()
                .filter(version -> version.id() == writerId)
                .map(writer -> route(writer, reader))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow(() -> SchemaLookup.metadataBehind("schema " + writerId));
        return new VersionPath(IntStream.range(0, route.size())
                .mapToObj(i -> new VersionPath.Step(
                        ClassProjection.parsed(catalog, route.get(i)),
                        route.get(i).number(),
                        route.get(i).withdrawn(),
                        link(route.get(Math.max(0, i - 1)), route.get(i))))
                .toList());
    }

    /** Without a common ancestor, the older version is taken for the parent of the other's root. */
    private List<Version> route(Version writer, Version reader) {
        List<Version> back = ancestry(writer);
        List<Version> forward = ancestry(reader);
        Version common = null;
        while (!back.isEmpty() && !forward.isEmpty() && back.getLast().equals(forward.getLast())) {
            common = back.removeLast();
            forward.removeLast();
        }
        if (common != null) {
            back.add(common);
        } else if (writer.number() < reader.number()) {
            back = List.of(writer);
        } else {
            forward = List.of(reader);
        }
        return Stream.concat(back.stream(), forward.reversed().stream()).toList();
    }

    /** The version, its parent and so on. In place of a parent that was deleted permanently, it takes the version before that. */
    private List<Version> ancestry(Version version) {
        List<Version> line = new ArrayList<>(List.of(version));
        for (Version older : versions.reversed()) {
            if (older.number() <= line.getLast().parent()) {
                line.add(older);
            }
        }
        return line;
    }

    private static VersionPath.Link link(Version one, Version other) {
        int parent = (one.number() > other.number() ? one : other).parent();
        if (parent == 0) {
            return VersionPath.Link.UNRELATED;
        }
        return parent == Math.min(one.number(), other.number()) ? VersionPath.Link.DIRECT : VersionPath.Link.GAP;
    }
}
