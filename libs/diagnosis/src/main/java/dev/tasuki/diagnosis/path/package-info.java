/** Who calls whom, by configuration and by error lines. Start with {@link Situation}. */
@NullMarked
package dev.tasuki.diagnosis.path;

import org.jspecify.annotations.NullMarked;
