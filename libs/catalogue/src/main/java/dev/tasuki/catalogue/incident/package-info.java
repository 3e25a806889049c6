/**
 * The contracts of the {@code incident.*} actions, one class each with its input and output.
 *
 * <p>Enter by {@link dev.tasuki.catalogue.StandardCatalogue}. Nothing that answers them comes in.
 */
@NullMarked
package dev.tasuki.catalogue.incident;

import org.jspecify.annotations.NullMarked;
