package io.jofka.node.boot;

import java.math.BigDecimal;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.media.Schema;

/**
 * Helidon writes a maximum beyond 32 bits with a YAML tag, even in JSON, which parsers then reject. It writes an extension
 * of the same name as a plain number.
 */
public final class LongMaximumFilter implements OASFilter {
    @Override
    public Schema filterSchema(Schema schema) {
        BigDecimal maximum = schema.getMaximum();
        if (maximum != null && maximum.longValue() > Integer.MAX_VALUE) {
            schema.setMaximum(null);
            schema.addExtension("maximum", maximum.longValueExact());
        }
        return schema;
    }
}
