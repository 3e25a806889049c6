/** The mode and target of a run. They keep their released names for own actions. */
@NullMarked
package dev.tasuki.record;

import org.jspecify.annotations.NullMarked;
