/**
 * Handles approval requests, their decisions, and what an approval covers. It starts no steps.
 * Start with {@link dev.tasuki.workflows.interpreter.gates.Gatekeeper}.
 *
 * <h2>Who may change a gate's state</h2>
 *
 * <p>Only this package calls the transitions of {@code GateMemory}. {@code SubjectsTest} enforces
 * that. All others ask {@code Gatekeeper}. They may only note that work goes on, which keeps the
 * approval of a rollout alive.
 *
 * <pre>
 *           prepare               open           pass
 *   CLOSED --------► PREPARING --------► OPEN --------► PASSED
 *                                          |
 *                                          +----------► DENIED
 *                                            count
 *
 *   any state -- prepare --► PREPARING      any state -- close --► CLOSED
 * </pre>
 *
 * <ul>
 *   <li>{@code ApprovalRequests} prepares a request when a step reaches the gate, or is no longer
 *       covered. It opens the request once the previews and the policy have arrived.
 *   <li>{@code GateDecisions} counts signed decisions. One denial denies the request, and a quorum
 *       or break-glass passes it.
 *   <li>{@code ApprovalRequests} passes a request without decisions under a standing approval,
 *       which a worker has confirmed, or under {@code contain-first}. A dry run passes without
 *       opening one, and gets no proof for a change.
 *   <li>{@code ApprovalRequests} closes a request that expires or cannot be prepared. {@code
 *       GateTimers} reminds and escalates before that.
 *   <li>{@code Gatekeeper} closes a gate when its step or the run is stopped, when its lock is
 *       taken, and before a change that was accepted is repeated. After a reset, it closes a passed
 *       gate, and renews an open request that has decisions.
 * </ul>
 *
 * <p>A passed gate proves nothing by itself: the worker checks the proof of each change, in the
 * package {@code dev.tasuki.activities.trust}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.gates;

import org.jspecify.annotations.NullMarked;
