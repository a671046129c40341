package io.jofka.node.tier.store;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Objects as files below a folder that all nodes share. It never creates that folder, which may be unmounted. */
public record DirectoryStore(Path root, int pageSize) implements BlockingStore {
    private static final String UNFINISHED = ".uploads";
    private static final long ABANDONED_MS = 3_600_000;
    private static final int MOVE_ATTEMPTS = 10;

    public DirectoryStore(Path root) {
        this(root, PAGE);
    }

    @Override
    public void put(String key, ObjectStore.Content content) throws IOException {
        Path target = path(key);
        Path part = Files.createDirectories(path(UNFINISHED))
                .resolve(UUID.randomUUID().toString());
        try {
            if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // a group that may write to the store is that of the other nodes
                boolean isShared = Files.getPosixFilePermissions(root).contains(PosixFilePermission.GROUP_WRITE);
                Files.createFile(
                        part,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString(isShared ? "rw-rw----" : "rw-------")));
            }
            MessageDigest md5 = ObjectStore.Content.digest();
            try (InputStream in = new DigestInputStream(content.source().open(), md5);
                    FileOutputStream out = new FileOutputStream(part.toFile())) {
                deleteAbandoned(Files.getLastModifiedTime(part).toMillis());
                in.transferTo(out);
                out.getFD().sync();
            }
            if (!Base64.getEncoder().encodeToString(md5.digest()).equals(content.md5())) {
                throw new IOException("The bytes of " + key + " do not match their MD5");
            }
            move(part, target);
        } finally {
            Files.deleteIfExists(part);
        }
        for (Path directory = target.getParent();
                directory != null && directory.startsWith(root);
                directory = directory.getParent()) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            }
        }
    }

    /** Removes what killed nodes left, by the clock of the file server. */
    private void deleteAbandoned(long nowMs) throws IOException {
        for (var file : children(UNFINISHED + "/", "", pageSize).entrySet()) {
            if (file.getValue().lastModifiedTime().toMillis() < nowMs - ABANDONED_MS) {
                Files.deleteIfExists(path(file.getKey()));
            }
        }
    }

    /** A concurrent deletion may remove the folder while it is empty. */
    private static void move(Path part, Path target) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.createDirectories(target.getParent());
                Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                if (attempt == MOVE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public byte[] get(String key, long from, int length) throws IOException {
        Path path = path(key);
        byte[] bytes = new byte[Math.clamp(Files.size(path) - from, 0, length)];
        // a channel would keep a direct buffer of this size for each thread
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(from);
            file.readFully(bytes);
        }
        return bytes;
    }

    @Override
    public List<ObjectStore.Entry> list(String directory, String after) throws IOException {
        List<ObjectStore.Entry> page = new ArrayList<>();
        for (var child : children(directory, after, pageSize).entrySet()) {
            String key = child.getKey();
            if (key.endsWith("/")) {
                page.addAll(list(key, after));
            } else {
                page.add(new ObjectStore.Entry(key, child.getValue().size()));
            }
            if (page.size() >= pageSize) {
                return page.subList(0, pageSize);
            }
        }
        return page;
    }

    @Override
    public List<String> directories(String directory) throws IOException {
        return children(directory, "", Integer.MAX_VALUE).keySet().stream()
                .filter(key -> key.endsWith("/"))
                .map(key -> key.substring(directory.length(), key.length() - 1))
                .toList();
    }

    /** The first files after a key, and the folders that may have some among them. By key; those of folders end with a slash. */
    private SortedMap<String, BasicFileAttributes> children(String directory, String after, int maxFiles)
            throws IOException {
        SortedMap<String, BasicFileAttributes> children = new TreeMap<>();
        NavigableMap<String, BasicFileAttributes> files = new TreeMap<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(path(directory), "[!.]*")) {
            for (Path path : paths) {
                String key = directory + path.getFileName();
                // on a file server, the attributes cost far more than the name
                if ((key + "/" + Character.MAX_VALUE).compareTo(after) < 0
                        || (files.size() == maxFiles && key.compareTo(files.lastKey()) > 0)) {
                    continue;
                }
                try {
                    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                    if (file.isDirectory()) {
                        children.put(key + "/", file);
                    } else if (key.compareTo(after) > 0) {
                        files.put(key, file);
                    }
                    if (files.size() > maxFiles) {
                        files.pollLastEntry();
                    }
                } catch (NoSuchFileException e) {
                    // deleted meanwhile
                }
            }
        } catch (NoSuchFileException e) {
            // a folder exists only while it has objects
        }
        children.remove("lost+found/");
        children.putAll(files);
        return children;
    }

    @Override
    public void delete(String key) throws IOException {
        Path file = path(key);
        Files.deleteIfExists(file);
        try {
            for (Path directory = file.getParent();
                    directory != null && !directory.equals(root) && !Files.isSymbolicLink(directory);
                    directory = directory.getParent()) {
                Files.deleteIfExists(directory);
            }
        } catch (DirectoryNotEmptyException e) {
            // it has other objects
        }
    }

    private Path path(String key) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException("The folder " + root + " does not exist. Mount or create it");
        }
        Path path = root.resolve(key).normalize();
        if (!path.startsWith(root)) {
            throw new IOException("The key " + key + " leads out of the folder " + root);
        }
        return path;
    }
}
