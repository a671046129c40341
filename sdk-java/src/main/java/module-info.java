/** Producers, consumers, live tails and administration of a Jofka cluster over REST. */
module io.jofka.sdk {
    requires transitive io.jofka.api;
    requires org.apache.httpcomponents.core5.httpcore5;
    requires static transitive org.jspecify;
    requires tools.jackson.jr.ob;
    // not transitive: modules that require this one would need them to compile, even without Serde.json
    requires static jakarta.json.bind;
    requires static com.fasterxml.jackson.databind;
    requires static tools.jackson.databind;
    requires static micrometer.core;
    requires static io.opentelemetry.api;
    requires static io.opentelemetry.context;

    exports io.jofka.sdk;
    exports io.jofka.sdk.admin;
    exports io.jofka.sdk.error;
    exports io.jofka.sdk.metrics;

    // JSON-B writes a record of this package to show how it names fields
    opens io.jofka.sdk.mapping;
}
