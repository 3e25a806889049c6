/**
 * Authorizes action calls. Temporal stores state but is not trusted, so every handler verifies what
 * the starter signed before it acts.
 *
 * <p>Start at {@link dev.tasuki.activities.trust.Trust}. {@link
 * dev.tasuki.activities.trust.RunHistories} supplies the facts recorded by the Temporal server. The
 * actions themselves are in other packages.
 *
 * <h2>What stops a change under a revoked standing approval</h2>
 *
 * <p>The run is not told of a revocation. The worker finds it, in {@code
 * StandingCheck.requireInForce}, at three moments:
 *
 * <ol>
 *   <li>{@code claim}, when the run reaches the gate. The gate then asks approvers.
 *   <li>{@code Trust.checkChange}, before the handler gets a change.
 *   <li>{@code Trust.checkBeforeSending}, which {@code ActionActivity} calls directly before the
 *       first request of that change, and before each further one if the change is safe to repeat.
 *       Any other change runs to its end, because half of it would be an unknown outcome.
 * </ol>
 *
 * <p>The last two use a reading of Temporal and the journal that is less than two seconds old. They
 * throw {@code APPROVAL_STALE}, upon which the run asks approvers. Undo and {@code finally} steps,
 * which the code calls asides, are exempt, so that a run can still roll back.
 */
@NullMarked
package dev.tasuki.activities.trust;

import org.jspecify.annotations.NullMarked;
