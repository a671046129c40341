package io.jofka.node.kafka.handler;

import static io.jofka.node.kafka.ApiRights.NOTHING;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.SaslExchange;
import io.jofka.node.kafka.ServedApi;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** SaslHandshake and SaslAuthenticate. */
final class SaslHandlers {
    /** Slows down guessing, as Kafka's connection.failed.authentication.delay.ms does. */
    private static final long FAILURE_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private SaslHandlers() {}

    static List<ServedApi<?>> all() {
        return List.of(
                new ServedApi<SaslHandshakeRequestData>(
                        ApiKeys.SASL_HANDSHAKE,
                        NOTHING,
                        SaslHandshakeRequestData::new,
                        SaslHandlers::handshake,
                        "SCRAM-SHA-256 and SCRAM-SHA-512; with TLS also PLAIN and OAUTHBEARER"),
                new ServedApi<SaslAuthenticateRequestData>(
                        ApiKeys.SASL_AUTHENTICATE,
                        NOTHING,
                        SaslAuthenticateRequestData::new,
                        SaslHandlers::authenticate,
                        "a session ends with its token; a new password ends it, too"));
    }

    private static HandlerReply handshake(SaslHandshakeRequestData request, RequestContext call) {
        SaslExchange exchange = call.client().sasl();
        SaslHandshakeResponseData response = new SaslHandshakeResponseData().setMechanisms(exchange.mechanisms());
        if (exchange.mechanisms().isEmpty()) {
            return new HandlerReply.Now(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
        }
        if (!exchange.mechanisms().contains(request.mechanism())) {
            return new HandlerReply.Now(response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code()));
        }
        exchange.choose(request.mechanism(), call.version() == 0);
        return new HandlerReply.Now(response);
    }

    private static HandlerReply authenticate(SaslAuthenticateRequestData request, RequestContext call) {
        SaslExchange exchange = call.client().sasl();
        SaslAuthenticateResponseData response = new SaslAuthenticateResponseData();
        if (!exchange.isInProgress()) {
            return new HandlerReply.Now(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage("SaslAuthenticate must follow SaslHandshake."));
        }
        try {
            byte[] answer = exchange.evaluateToken(request.authBytes());
            return new HandlerReply.Now(response.setAuthBytes(answer).setSessionLifetimeMs(exchange.remainingMs()));
        } catch (AuthenticationFailure failure) {
            LockSupport.parkNanos(FAILURE_DELAY_NANOS);
            if (failure.kind() != AuthenticationFailure.Kind.REJECTED) {
                // clients give up after an error code, and connect again without one
                call.client().disconnect("the login failed: " + failure.getMessage());
                return HandlerReply.NONE;
            }
            call.client().endAfterResponses("the login failed: " + failure.getMessage());
            return new HandlerReply.Now(response.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                    .setErrorMessage(exchange.failureMessage(failure)));
        }
    }
}
