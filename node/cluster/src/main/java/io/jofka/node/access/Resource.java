package io.jofka.node.access;

/** A resource that ACLs protect. Sorted by type, then by name. */
public record Resource(ResourceType type, String name) implements Comparable<Resource> {
    /** The name that stands for all resources of a type, in a literal ACL. */
    public static final String ANY_NAME = "*";

    /** The cluster itself, the only resource of its type. */
    public static final Resource CLUSTER = new Resource(ResourceType.CLUSTER, "kafka-cluster");

    /** Stands for all resources of a type, in a literal ACL. */
    public static Resource all(ResourceType type) {
        return new Resource(type, ANY_NAME);
    }

    /** Avoids the enum's hash code, which differs between runs, so that iteration order is deterministic. */
    @Override
    public int hashCode() {
        return 31 * name.hashCode() + type.code();
    }

    @Override
    public int compareTo(Resource other) {
        return type == other.type ? name.compareTo(other.name) : type.compareTo(other.type);
    }
}
