/**
 * An upgrade from the released version while runs are open: its own processes, built from the
 * history, run the first half, those of this checkout the second.
 *
 * <p>Enter by {@link dev.tasuki.e2e.upgrade.UpgradeIT}.
 */
@NullMarked
package dev.tasuki.e2e.upgrade;

import org.jspecify.annotations.NullMarked;
