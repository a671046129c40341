package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.controller.MetadataImages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalMetadataImagesTest {
    private static final int AMPLE_MS = 600_000;

    private final LocalMetadataImages images = new LocalMetadataImages();
    private final AtomicInteger requests = new AtomicInteger();

    @BeforeEach
    void electAControllerAfterTwoRequests() {
        images.setCommittedIndexSource(() -> requests.incrementAndGet() <= 2
                ? CompletableFuture.failedFuture(new IllegalStateException("no active controller"))
                : CompletableFuture.completedFuture(-1L));
    }

    @Test
    void catchingUpOutlastsAChangeOfTheController() throws InterruptedException {
        assertThat(images.catchUp(AMPLE_MS), is(true));
        assertThat(requests.get(), is(3));
    }

    @Test
    void aNodeThatHasLostContactDoesNotWait() throws InterruptedException {
        images.setContactSupplier(() -> MetadataImages.ControllerContact.LOST);
        assertThat(images.catchUp(AMPLE_MS), is(false));
        assertThat(requests.get(), is(1));
    }

    @Test
    void catchingUpEndsAtItsTimeout() throws InterruptedException {
        assertThat(images.catchUp(0), is(false));
    }
}
