package io.jofka.testing;

import org.junit.jupiter.api.extension.ExtensionContext;

/** What JUnit closes at the end of a test, a class or the run. Versions before 5.13 know only the deprecated interface. */
@SuppressWarnings("deprecation")
record ContextResource(Runnable closer) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ContextResource.class);

    static void closeAtEnd(ExtensionContext context, Runnable closer) {
        context.getStore(NAMESPACE).put(new Object(), new ContextResource(closer));
    }

    @Override
    public void close() {
        closer.run();
    }
}
