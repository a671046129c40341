package io.jofka.node.backup.save;

import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupHead;
import io.jofka.node.backup.proto.BackupSummary;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Delta;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.ReadAhead;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The backups of one generation. Thread-safe; blocks. */
public final class BackupStore {
    /** Endings of the objects that store what a verification has found. */
    private static final String VERIFIED = ".verified";

    static final String DAMAGED = ".damaged";

    /** The limit of any object that is read whole, also after it is inflated. A manifest may come from a client. */
    public static final int MAX_OBJECT_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 4, 1, 1 << 30);

    private static final Frame<Backup> FORMAT_1 = new Frame<>(0x4A54424B, Backup.parser());
    private static final Frame<BackupHead> FORMAT_2 = new Frame<>(0x4A544248, BackupHead.parser());
    private static final Frame<BackupHead> HEAD = new Frame<>(0x4A544250, BackupHead.parser());
    private static final Pattern KEY = Pattern.compile(".*/(\\d{15})-(scheduled|requested)\\.metadata");

    private static final BaseRead NO_BASE =
            new BaseRead(Chunk.getDefaultInstance(), CompletableFuture.completedFuture(Optional.of(ByteString.EMPTY)));

    /** A smaller manifest is not worth a base. */
    private static final int MIN_BASE_BYTES = 4 << 10;

    /** @param state complete, verified or damaged, as far as the names of the objects tell */
    public record Listed(String key, long timeMs, boolean isScheduled, long bytes, String state) {
        public Instant time() {
            return Instant.ofEpochMilli(timeMs);
        }
    }

    /** @param head without its delta */
    public record Stored(BackupHead head, Backup backup) {}

    /** @param stored empty if its manifest is missing or damaged */
    public record Read(Listed listed, Optional<Stored> stored) {}

    private record BaseRead(Chunk chunk, CompletableFuture<Optional<ByteString>> bytes) {}

    private final ObjectStore store;
    private final String generation;

    /** Backups that follow each other share it. */
    private volatile BaseRead lastBase = NO_BASE;

    public BackupStore(ObjectStore store, String generation) {
        this.store = store;
        this.generation = generation;
    }

    public ObjectStore store() {
        return store;
    }

    public String generation() {
        return generation;
    }

    public static boolean isManifest(String key) {
        return KEY.matcher(key).matches();
    }

    /** Newest first. */
    public List<Listed> list() {
        NavigableMap<String, Long> sizes = new VerifiedReads(store).sizes(generation + "/backups/");
        List<Listed> all = new ArrayList<>();
        sizes.descendingMap().forEach((key, bytes) -> {
            String state = sizes.containsKey(key + DAMAGED)
                    ? "damaged"
                    : sizes.containsKey(key + VERIFIED) ? "verified" : "complete";
            listed(key, bytes, state).ifPresent(all::add);
        });
        return all;
    }

    /** The backup with this key, of which nothing else is known. Empty if it is that of another generation. */
    Optional<Listed> named(String key) {
        return listed(key, MAX_OBJECT_BYTES, "complete").filter(_ -> key.startsWith(generation + "/"));
    }

    private static Optional<Listed> listed(String key, long bytes, String state) {
        return Optional.of(KEY.matcher(key))
                .filter(Matcher::matches)
                .map(name -> new Listed(
                        key, Long.parseLong(name.group(1)), name.group(2).equals("scheduled"), bytes, state));
    }

    /** Reads one small object. Empty if that is missing or damaged. */
    public Optional<BackupSummary> summary(Listed backup) {
        return head(backup).join().map(BackupHead::getSummary);
    }

    /** Empty if its manifest is missing or damaged. */
    public Optional<Backup> read(Listed backup) {
        return readStored(backup).map(Stored::backup);
    }

    Optional<Stored> readStored(Listed backup) {
        return readAll(List.of(backup)).iterator().next().stored();
    }

    /** For a manifest that cannot be read: the key of its own object or, if that is intact, of its base. */
    public String unreadableKey(Listed backup) {
        return head(backup)
                .join()
                .map(BackupHead::getBase)
                .filter(base -> base.getBytes() > 0)
                .map(this::key)
                .orElse(backup.key());
    }

    /** Reads ahead of the caller, and keeps only a few manifests in memory. */
    public Iterable<Read> readAll(List<Listed> backups) {
        Iterable<Map.Entry<Listed, Optional<BackupHead>>> heads = Iterables.transform(
                ReadAhead.of(backups, Listed::bytes, listed -> Map.entry(listed, head(listed))),
                started -> Map.entry(started.getKey(), started.getValue().join()));
        Function<Optional<BackupHead>, Chunk> baseOf =
                head -> head.map(BackupHead::getBase).orElse(Chunk.getDefaultInstance());
        return Iterables.transform(
                ReadAhead.<Map.Entry<Listed, Optional<BackupHead>>, Supplier<Read>>of(
                        heads, one -> baseOf.apply(one.getValue()).getBytes(), one -> {
                            var base = base(baseOf.apply(one.getValue()));
                            return () -> new Read(
                                    one.getKey(),
                                    one.getValue().flatMap(head -> base.join().flatMap(bytes -> whole(head, bytes))));
                        }),
                Supplier::get);
    }

    private static Optional<Stored> whole(BackupHead head, ByteString base) {
        try {
            ByteString whole = Deltas.apply(base, Delta.parseFrom(inflate(head.getDelta())), MAX_OBJECT_BYTES);
            return Optional.of(new Stored(head.toBuilder().clearDelta().build(), Backup.parseFrom(whole)));
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private CompletableFuture<Optional<BackupHead>> head(Listed backup) {
        return readWhole(backup.key(), backup.bytes(), bytes -> {
            if (!FORMAT_1.isTypeOf(bytes)) {
                return (FORMAT_2.isTypeOf(bytes) ? FORMAT_2 : HEAD).decode(backup.key(), bytes);
            }
            Backup old = FORMAT_1.decode(backup.key(), bytes);
            return headOf(
                            BackupContents.indexed(
                                    old, SavedImages.unpack(old.getMetadata().getRecords())),
                            ByteString.EMPTY)
                    .build();
        });
    }

    private CompletableFuture<Optional<ByteString>> base(Chunk chunk) {
        BaseRead known = chunk.getBytes() == 0 ? NO_BASE : lastBase;
        if (chunk.getBytes() > 0
                && (!known.chunk().equals(chunk) || known.bytes().isCompletedExceptionally())) {
            known = new BaseRead(
                    chunk,
                    readWhole(
                            key(chunk),
                            chunk.getBytes(),
                            bytes -> inflate(ByteString.copyFrom(Frame.verified(key(chunk), bytes, chunk.getCrc())))));
            lastBase = known;
        }
        return known.bytes();
    }

    private <T> CompletableFuture<Optional<T>> readWhole(String key, long bytes, VerifiedReads.Decoder<T> decoder) {
        return new VerifiedReads(store).read(key, 0, Math.clamp(bytes, 1, MAX_OBJECT_BYTES), decoder, _ -> {});
    }

    /**
     * Stores a backup as its changes since the base of the previous one. Once the changes on a base have taken more room than
     * the base, the backup becomes a new one.
     *
     * @param previous the default instance for none
     * @param random names a new base
     */
    Listed write(long timeMs, boolean isScheduled, Backup backup, BackupHead previous, long random) {
        Optional<ByteString> base = base(previous.getBase()).join();
        BackupHead.Builder head = headOf(backup, base.orElse(ByteString.EMPTY));
        head.setDeltaBytes(head.getDelta().size());
        if (base.filter(bytes -> !bytes.isEmpty()).isPresent()) {
            head.setBase(previous.getBase())
                    .setDeltaBytes(previous.getDeltaBytes() + head.getDelta().size());
        }
        if (head.getDeltaBytes() > Math.max(MIN_BASE_BYTES, head.getBase().getBytes())) {
            byte[] bytes = deflate(backup.toByteString()).toByteArray();
            Chunk chunk = Chunk.newBuilder()
                    .setRandom(random)
                    .setBytes(bytes.length)
                    .setCrc(Frame.crc(bytes, 0, bytes.length))
                    .build();
            store.put(key(chunk), ObjectStore.Content.of(bytes)).join();
            head = headOf(backup, backup.toByteString()).setBase(chunk);
        }
        return write(timeMs, isScheduled, head.build());
    }

    /** Stores a backup in one object. */
    public Listed write(long timeMs, Backup backup) {
        return write(timeMs, false, headOf(backup, ByteString.EMPTY).build());
    }

    private Listed write(long timeMs, boolean isScheduled, BackupHead head) {
        String key = manifestKey(timeMs, isScheduled);
        byte[] bytes = HEAD.encode(head);
        store.put(key, ObjectStore.Content.of(bytes)).join();
        return new Listed(key, timeMs, isScheduled, bytes.length, "complete");
    }

    String manifestKey(long timeMs, boolean isScheduled) {
        return String.format(
                Locale.ROOT,
                "%s/backups/%015d-%s.metadata",
                generation,
                timeMs,
                isScheduled ? "scheduled" : "requested");
    }

    private static BackupHead.Builder headOf(Backup backup, ByteString base) {
        return BackupHead.newBuilder()
                .setSummary(BackupContents.summary(backup))
                .setDelta(deflate(Deltas.between(base, backup.toByteString()).toByteString()));
    }

    private static ByteString deflate(ByteString bytes) {
        ByteString.Output packed = ByteString.newOutput();
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            bytes.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }

    private static ByteString inflate(ByteString packed) throws IOException {
        try (InputStream in = new InflaterInputStream(packed.newInput())) {
            ByteString bytes = UnsafeByteOperations.unsafeWrap(in.readNBytes(MAX_OBJECT_BYTES));
            if (in.read() >= 0) {
                throw new IOException("A manifest needs more than a quarter of the heap");
            }
            return bytes;
        }
    }

    /** Stores what a check has found, which lists then show. */
    public void mark(Listed backup, boolean isIntact, Instant time) {
        byte[] text = time.toString().getBytes(StandardCharsets.UTF_8);
        store.put(backup.key() + (isIntact ? VERIFIED : DAMAGED), ObjectStore.Content.of(text))
                .join();
        store.delete(backup.key() + (isIntact ? DAMAGED : VERIFIED)).join();
    }

    void delete(Listed backup) {
        for (String ending : backup.state().equals("complete") ? List.of("") : List.of("", VERIFIED, DAMAGED)) {
            store.delete(backup.key() + ending).join();
        }
    }

    String chunkDirectory() {
        return generation + "/chunks/";
    }

    public String key(Chunk chunk) {
        return key(chunk.getRandom());
    }

    String key(long random) {
        return chunkDirectory() + HexFormat.of().toHexDigits(random);
    }

    public BackupInfo info(Listed listed, BackupSummary summary, List<Finding> damage) {
        List<Finding> findings = Streams.concat(
                        summary.getDamageList().stream().map(BackupContents::damaged),
                        damage.stream(),
                        summary.getNotesList().stream().map(BackupContents::leftOut))
                .distinct()
                .toList();
        List<String> all = Finding.texts(findings, true);
        return new BackupInfo(
                generation,
                listed.time(),
                listed.isScheduled(),
                all.isEmpty() ? listed.state() : "damaged",
                summary.getTopics(),
                summary.getBytes(),
                summary.getAddedBytes(),
                all,
                Finding.texts(findings, false),
                findings,
                summary.getCluster(),
                summary.getRecords());
    }
}
