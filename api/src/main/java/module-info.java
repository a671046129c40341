/** Types shared by nodes and clients: record batches, faults, names, and the values of REST operations. */
@SuppressWarnings("module") // the SDK is compiled later
module io.jofka.api {
    requires static transitive org.jspecify;
    requires org.apache.commons.io;
    requires static org.bouncycastle.provider;
    requires org.lz4.java;
    requires com.github.luben.zstd_jni;
    requires org.xerial.snappy;

    exports io.jofka.api;
    exports io.jofka.api.batch;
    exports io.jofka.api.fault;
    exports io.jofka.api.model;
    exports io.jofka.api.json to
            io.jofka.sdk;
}
