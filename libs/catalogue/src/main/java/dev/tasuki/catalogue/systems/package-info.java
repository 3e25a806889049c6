/**
 * Contracts of the actions that contact users: {@code pager.*}, {@code ticket.*}, {@code mail.*},
 * {@code phone.*} and {@code people.*}. Each is one class with its input and output.
 *
 * <p>Start at {@link dev.tasuki.catalogue.StandardCatalogue}. This package contains no clients.
 */
@NullMarked
package dev.tasuki.catalogue.systems;

import org.jspecify.annotations.NullMarked;
