package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.json.Json;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GroupMemberTest {
    private static final MemberSettings SETTINGS = new MemberSettings(
            "g",
            "m",
            false,
            List.of("t"),
            "",
            Duration.ofSeconds(45),
            Duration.ofMinutes(5),
            ReadSettings.Reset.EARLIEST,
            Optional.empty());

    /** Holds a heartbeat back until the member settles, and then answers it first, as a coordinator does. */
    private static final class Coordinator implements Transport {
        private final CountDownLatch settling = new CountDownLatch(1);
        private final CountDownLatch answered = new CountDownLatch(1);
        private final CountDownLatch holding = new CountDownLatch(1);
        private final BlockingQueue<String> later = new LinkedBlockingQueue<>();

        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws InterruptedException {
            byte[] body = new byte[request.body().remaining()];
            request.body().get(request.body().position(), body);
            Map<String, ?> members = Json.members(body);
            if (members.containsKey("released")) {
                settling.countDown();
                // the answer to the heartbeat is taken first
                answered.await(200, TimeUnit.MILLISECONDS);
                return membership("settled");
            }
            if (members.containsKey("waitMs") && holding.getCount() == 1) {
                holding.countDown();
                settling.await();
                answered.countDown();
                return membership("held");
            }
            if (members.containsKey("waitMs")) {
                later.add(String.valueOf(members.get("cursor")));
                return membership("settled");
            }
            return membership("joined");
        }

        private static HttpResponse membership(String cursor) {
            String revoked = cursor.equals("settled") ? "" : "{\"topic\":\"t\",\"partitions\":[1]}";
            String body = "{\"memberEpoch\":1,\"assignment\":[],\"positions\":[],\"revoked\":[" + revoked
                    + "],\"cursor\":\"" + cursor + "\"}";
            return new HttpResponse(200, name -> Optional.empty(), body.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a member opens no stream");
        }

        @Override
        public void close() {}
    }

    /** Answers the first heartbeat that is held back as no coordinator does. */
    private static final class Interrupted implements Transport {
        private final AtomicInteger held = new AtomicInteger();
        private final CountDownLatch again = new CountDownLatch(1);

        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws InterruptedException {
            byte[] body = new byte[request.body().remaining()];
            request.body().get(request.body().position(), body);
            if (!Json.members(body).containsKey("waitMs")) {
                return Coordinator.membership("joined");
            }
            if (held.getAndIncrement() == 0) {
                return new HttpResponse(200, name -> Optional.empty(), new byte[] {'{', '}'});
            }
            again.countDown();
            // held back until the member is closed
            new CountDownLatch(1).await();
            return Coordinator.membership("held");
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a member opens no stream");
        }

        @Override
        public void close() {}
    }

    /** Another process joins under the member's name whenever the member has. */
    private static final class Rival implements Transport {
        private final List<String> methods = new ArrayList<>();

        @Override
        public HttpResponse exchange(URI node, HttpRequest request) {
            methods.add(request.method());
            byte[] problem = """
                    {"type":"about:blank","title":"Fenced","status":409,"detail":"Replaced.","code":"FENCED_INSTANCE_ID","retriable":false}""".getBytes(StandardCharsets.UTF_8);
            return request.method().equals("POST")
                    ? new HttpResponse(409, _ -> Optional.of("application/problem+json"), problem)
                    : Coordinator.membership("joined");
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a member opens no stream");
        }

        @Override
        public void close() {}
    }

    @Test
    void aMemberTakesItsNameBackOnceAndThenLeavesItToItsRival() {
        Rival rival = new Rival();
        Nodes nodes = new Nodes(rival, List.of(URI.create("http://n")), Duration.ofSeconds(5));
        GroupMember member = new GroupMember(nodes, SETTINGS, () -> {});
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(assertThrows(ProblemException.class, member::join).is(Fault.FENCED_INSTANCE_ID), is(true));
        }
        member.closeAndLeave();
        assertThat(rival.methods, is(List.of("PUT", "POST", "PUT", "POST")));
    }

    @Test
    void aStrangeAnswerDoesNotEndTheHeartbeats() throws Exception {
        Interrupted gateway = new Interrupted();
        Nodes nodes = new Nodes(gateway, List.of(URI.create("http://n")), Duration.ofSeconds(5));
        try (GroupMember member = new GroupMember(nodes, SETTINGS, () -> {})) {
            member.join();
            assertThat(gateway.again.await(20, TimeUnit.SECONDS), is(true));
        }
    }

    @Test
    void aHeartbeatThatWasHeldBackDoesNotTakeBackWhatTheMemberHasSettled() throws Exception {
        Coordinator coordinator = new Coordinator();
        Nodes nodes = new Nodes(coordinator, List.of(URI.create("http://n")), Duration.ofSeconds(5));
        try (GroupMember member = new GroupMember(nodes, SETTINGS, () -> {})) {
            member.join();
            assertThat("others came while it joined", member.mustRelease(), is(true));
            coordinator.holding.await();
            member.confirmRevocation(List.of());
            assertThat(member.mustRelease(), is(false));
            assertThat(coordinator.later.poll(10, TimeUnit.SECONDS), is("settled"));
        }
    }
}
