/**
 * The contracts of the actions that reach users: {@code pager.*}, {@code ticket.*}, {@code mail.*},
 * {@code phone.*}, {@code people.*}, one class each with its input and output.
 *
 * <p>Enter by {@link dev.tasuki.catalogue.StandardCatalogue}. No client of any of them comes in.
 */
@NullMarked
package dev.tasuki.catalogue.systems;

import org.jspecify.annotations.NullMarked;
