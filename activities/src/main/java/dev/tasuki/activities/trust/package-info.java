/**
 * Whether a call may be obeyed: Temporal is the memory, not the authority, so every handler makes
 * sure of what the starter signed before it touches anything.
 *
 * <p>Enter by {@link dev.tasuki.activities.trust.Trust}. What Temporal itself knows comes in by
 * {@link dev.tasuki.activities.trust.RunHistories}; what the handler then does is no matter of this
 * package.
 */
@NullMarked
package dev.tasuki.activities.trust;

import org.jspecify.annotations.NullMarked;
