package io.jofka.node.boot;

import java.math.BigDecimal;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.headers.Header;
import org.eclipse.microprofile.openapi.models.media.Schema;

/** Keeps the served OpenAPI document equal to the written one. */
public final class OpenApiFilter implements OASFilter {
    /**
     * Helidon writes a maximum beyond 32 bits with a YAML tag, even in JSON, which parsers then reject. It writes an extension
     * of the same name as a plain number.
     */
    @Override
    public Schema filterSchema(Schema schema) {
        BigDecimal maximum = schema.getMaximum();
        if (maximum != null && maximum.longValue() > Integer.MAX_VALUE) {
            schema.setMaximum(null);
            schema.addExtension("maximum", maximum.longValueExact());
        }
        return schema;
    }

    /** The model adds the default style, even beside a reference, where it is invalid. */
    @Override
    public Header filterHeader(Header header) {
        return header.style(null);
    }
}
