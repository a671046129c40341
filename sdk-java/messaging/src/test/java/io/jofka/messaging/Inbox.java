package io.jofka.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A subscriber whose requests and acknowledgements the test makes. */
final class Inbox implements Subscriber<Message<?>> {
    static final long DEADLINE_SECONDS = 60;

    final BlockingQueue<Message<?>> messages = new LinkedBlockingQueue<>();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();

    Inbox request(long count) {
        subscription.join().request(count);
        return this;
    }

    List<Message<?>> take(int count) throws InterruptedException {
        List<Message<?>> taken = new ArrayList<>();
        while (taken.size() < count) {
            taken.add(Objects.requireNonNull(
                    messages.poll(DEADLINE_SECONDS, TimeUnit.SECONDS), () -> "only " + taken.size() + "; " + failure));
        }
        return taken;
    }

    @Override
    public void onSubscribe(Subscription offered) {
        subscription.complete(offered);
    }

    @Override
    public void onNext(Message<?> message) {
        messages.add(message);
    }

    @Override
    public void onError(Throwable why) {
        failure.complete(why);
    }

    @Override
    public void onComplete() {
        failure.complete(new AssertionError("a topic has no end"));
    }
}
