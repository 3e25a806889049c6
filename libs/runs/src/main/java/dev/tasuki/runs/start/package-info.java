/** The mode and the target that a run is started with. */
@NullMarked
package dev.tasuki.runs.start;

import org.jspecify.annotations.NullMarked;
