/** Gathers the snapshot that the module {@code diagnosis} judges. Start with {@link Gatherer}. */
@NullMarked
package dev.tasuki.activities.diagnosis;

import org.jspecify.annotations.NullMarked;
