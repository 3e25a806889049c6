/**
 * Authorizes action calls. Temporal stores state but is not trusted, so every handler verifies what
 * the starter signed before it acts.
 *
 * <p>Start at {@link dev.tasuki.activities.trust.Trust}. {@link
 * dev.tasuki.activities.trust.RunHistories} supplies the facts recorded by the Temporal server. The
 * actions themselves are in other packages.
 */
@NullMarked
package dev.tasuki.activities.trust;

import org.jspecify.annotations.NullMarked;
