/**
 * Binds the YAML of tasuki.yml to records, for the readers of all sections. Start with {@code
 * Binder}.
 */
@NullMarked
package dev.tasuki.configuration.binding;

import org.jspecify.annotations.NullMarked;
