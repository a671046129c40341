package io.jofka.node.registry.machine;

import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Comparator;
import java.util.UUID;

/** When schemas are equal, and their hashes. These are stored, so they must never change. */
public final class SchemaIdentity {
    static final int HASH_LENGTH = 43;

    private SchemaIdentity() {}

    public static String hash(String text) {
        return Base64.getEncoder()
                .withoutPadding()
                .encodeToString(digest("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static boolean areEqual(StoredSchema one, StoredSchema other) {
        return identity(one).equals(identity(other));
    }

    /** Also true for an Avro schema that spells out the types that the stored one references, as generated classes do. */
    public static boolean matchesLookup(StoredSchema asked, StoredSchema stored) {
        boolean inlined = asked.getReferencesCount() == 0
                && stored.getReferencesCount() > 0
                && asked.getType().equals("AVRO")
                && asked.getLookupForm().equals(stored.getLookupForm());
        return areEqual(
                asked,
                inlined
                        ? stored.toBuilder()
                                .clearReferences()
                                .setForm(asked.getForm())
                                .build()
                        : stored);
    }

    private static StoredSchema identity(StoredSchema schema) {
        return StoredSchema.newBuilder()
                .setForm(schema.getForm())
                .setMetadata(schema.getMetadata())
                .setRuleSet(schema.getRuleSet())
                .addAllReferences(schema.getReferencesList().stream()
                        .sorted(Comparator.comparing(StoredReference::getName))
                        .toList())
                .build();
    }

    static RetiredId fingerprint(StoredSchema schema) {
        return RetiredId.newBuilder()
                .setIdentityHash(ByteBuffer.wrap(
                                digest("SHA-256").digest(identity(schema).toByteArray()))
                        .getLong())
                .setGuidHash(schema.getGuid().hashCode())
                .build();
    }

    /** @param collisions how many GUIDs of this schema were taken, such as by the same text in another language */
    static String guid(StoredSchema schema, int collisions) {
        MessageDigest md5 = digest("MD5");
        md5.update(schema.getText().asReadOnlyByteBuffer());
        for (StoredReference reference : schema.getReferencesList()) {
            md5.update((reference.getName() + reference.getSubject()).getBytes(StandardCharsets.UTF_8));
            md5.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(reference.getVersion())
                    .array());
        }
        md5.update((schema.getMetadata() + schema.getRuleSet()).getBytes(StandardCharsets.UTF_8));
        ByteBuffer sum = ByteBuffer.wrap(md5.digest(new byte[collisions]));
        return new UUID(sum.getLong(), sum.getLong()).toString();
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
