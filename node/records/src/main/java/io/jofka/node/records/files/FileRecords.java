package io.jofka.node.records.files;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of a file in one format. Methods throw {@link InvalidFile}. */
interface FileRecords {
    /** Null at the end. */
    @Nullable
    FileRecord next() throws IOException;

    /** The line at which the last record, or the invalid content, begins; 0 if there is none. */
    long line();

    /** After the last record, whether the file says that its topic has more. */
    default boolean endsEarly() {
        return false;
    }

    /** The columns of a table, or the members of the first JSON value, as far as they were read. */
    default List<String> columns() {
        return List.of();
    }
}
