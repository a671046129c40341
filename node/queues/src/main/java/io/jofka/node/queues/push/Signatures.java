package io.jofka.node.queues.push;

import com.google.protobuf.ByteString;
import io.jofka.node.queues.proto.OldSecret;
import io.jofka.node.queues.proto.PushTarget;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The secrets and signatures of Standard Webhooks. */
public final class Signatures {
    private static final String HMAC = "HmacSHA256";
    private static final int SECRET_BYTES = 32;

    private Signatures() {}

    public static ByteString newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return ByteString.copyFrom(secret);
    }

    /** Empty unless it has 16 to 128 bytes in Base64. */
    public static Optional<ByteString> parse(String text) {
        try {
            return Optional.of(ByteString.copyFrom(Base64.getDecoder().decode(text.replaceFirst("^whsec_", ""))))
                    .filter(secret -> secret.size() >= 16 && secret.size() <= 128);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** As receivers configure it. */
    public static String text(ByteString secret) {
        return "whsec_" + Base64.getEncoder().encodeToString(secret.toByteArray());
    }

    /** The headers of one attempt. After a rotation, the old secrets also sign for a while. */
    static Map<String, String> headers(PushTarget target, String id, long nowMs, ByteBuffer body) {
        String seconds = Long.toString(TimeUnit.MILLISECONDS.toSeconds(nowMs));
        String signature = sign(target.getSecret(), id + "." + seconds + ".", body);
        if (!target.getPreviousSecret().isEmpty() && nowMs < target.getPreviousUntilMs()) {
            signature += " " + sign(target.getPreviousSecret(), id + "." + seconds + ".", body);
        }
        for (OldSecret old : target.getOlderSecretsList()) {
            signature += nowMs < old.getUntilMs() ? " " + sign(old.getSecret(), id + "." + seconds + ".", body) : "";
        }
        String prefix = prefix(target);
        return Map.of(prefix + "-id", id, prefix + "-timestamp", seconds, prefix + "-signature", signature);
    }

    public static String prefix(PushTarget target) {
        return target.getHeaderPrefix().isEmpty() ? "webhook" : target.getHeaderPrefix();
    }

    private static String sign(ByteString secret, String prefix, ByteBuffer body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.toByteArray(), HMAC));
            mac.update(prefix.getBytes(StandardCharsets.US_ASCII));
            mac.update(body.duplicate());
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has " + HMAC, impossible);
        }
    }
}
