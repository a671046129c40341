package io.jofka.node.registry.catalog;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** The registry as this node knows it now. Never waits for other nodes. Thread-safe. */
public interface SchemaCatalog extends SchemasById {
    /**
     * @param deleted whether it is soft-deleted
     * @param keepsProducers false if all producers of plain JSON were moved to it, so that older versions are out of use
     * @param withdrawn whether it was rolled back, or withdrawn on request
     * @param parent the number of the version that was the newest when this one was registered, or 0
     */
    record Version(
            String subject,
            int number,
            int id,
            boolean deleted,
            boolean keepsProducers,
            boolean withdrawn,
            int parent) {}

    /** Grows with every change; 0 if the registry was never changed. Quick enough to ask for every record. */
    long revision();

    /** Has the schema with this id or GUID copied, if it is unknown and the source of a link has it. Only this method blocks. */
    default void askSources(String name) {}

    Optional<UUID> guid(int id);

    /** Several only after an import of equal schemas. */
    List<Integer> ids(UUID guid);

    /** The versions of a subject, oldest first. */
    List<Version> versions(String subject);

    /** The newest version that is not deleted. */
    Optional<Version> latest(String subject);

    /** The versions that have this schema. */
    List<Version> usages(int id);

    List<String> subjects(String prefix);

    /** Whether the caller may describe the topic of some subject that has or references the schema. */
    boolean mayRead(int id, Predicate<String> mayDescribe);
}
