package io.jofka.api.model;

/**
 * One access of a node to a folder of the client.
 *
 * @param operation {@link #LIST}, {@link #CHECK}, {@link #READ} or {@link #WRITE}
 * @param key the path of a file in the folder, with slashes
 * @param from the first byte to read
 * @param length how many bytes the answer may have, or the content to write has
 */
public record BackupTransferCall(int number, String operation, String key, long from, int length) {
    /** The answer has a line with the size, a space and the key for the next files after the key, in the order of their keys. */
    public static final String LIST = "list";

    /** The answer is empty, unless the client knows the file to be damaged. */
    public static final String CHECK = "check";

    /** The answer has the bytes of the range. */
    public static final String READ = "read";

    /** The client fetches the content and stores it. The answer is empty. */
    public static final String WRITE = "write";
}
