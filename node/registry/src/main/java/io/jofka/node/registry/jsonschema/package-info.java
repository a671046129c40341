/** JSON Schema, drafts 4 to 2020-12: validation in bounded time, and compatibility. */
@NullMarked
package io.jofka.node.registry.jsonschema;

import org.jspecify.annotations.NullMarked;
