/** Gathers the snapshot that the module {@code diagnosis} judges. Start with {@link Gatherer}. */
@NullMarked
package dev.tasuki.activities.kubernetes.diagnosis;

import org.jspecify.annotations.NullMarked;
