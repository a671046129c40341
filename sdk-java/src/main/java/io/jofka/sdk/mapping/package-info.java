/** Asks the JSON library of the application how it maps a class, and checks that the class can hold a record. Internal. */
@NullMarked
package io.jofka.sdk.mapping;

import org.jspecify.annotations.NullMarked;
