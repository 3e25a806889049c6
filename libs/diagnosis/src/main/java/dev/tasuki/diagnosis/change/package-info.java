/** What changed, when and by whom. Start with {@link WorkloadRelease} and {@link Writes}. */
@NullMarked
package dev.tasuki.diagnosis.change;

import org.jspecify.annotations.NullMarked;
