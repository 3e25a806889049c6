/** The mode and the target that a run is started with, and the reference that names it. */
@NullMarked
package dev.tasuki.runs.start;

import org.jspecify.annotations.NullMarked;
