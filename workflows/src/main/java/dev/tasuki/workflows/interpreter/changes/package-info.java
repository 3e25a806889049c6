/**
 * What a run knows about its changes. An <em>attempt</em> is one call to a worker. A <em>try</em>
 * is the attempts that the run makes by itself, until a responder's retry begins the next one.
 * {@code Tries} owns those of one step, and {@code ChangeList} in {@code context} lists all of
 * them.
 *
 * <pre>
 *               act                 fail
 *   NoEffect --------► Unfinished --------► Failed
 *       ▲               |      ▲
 *       |         doubt |      | stopDoubting
 *       |    ruleOut    ▼      |
 *       +-------------- Unknown
 *
 *   any outcome -- succeed --► Succeeded
 * </pre>
 *
 * <p>These are the ways of a first try. A repeat leaves {@code Failed} or {@code Succeeded} by
 * {@code act}, and ruling it out leaves the earlier effect counted. Shelving a try starts again at
 * {@code NoEffect}. Nothing but {@code succeed}, {@code ruleOut} and {@code stopDoubting} leaves
 * {@code Unknown}.
 *
 * <h2>When a change is unknown</h2>
 *
 * <p>A worker took an attempt and gave no definite answer, a script's place has lost it or cannot
 * be reached, nobody confirmed a manual task, or the run has lost a part of its history. An attempt
 * that no worker took, or that the target refused, has no effect. The run repeats an unknown
 * attempt if that is safe or has a token, and otherwise probes. If that does not tell, it asks.
 *
 * <h2>What a retry repeats</h2>
 *
 * <p>{@code Repetition} lists the cases.
 *
 * <h2>Which values an undo gets</h2>
 *
 * <p>Every try that may have acted is undone, unless the step succeeded and found nothing to
 * change. A {@code Try} is shelved before a retry if its inputs are replaced, or if the undo reads
 * its output. Each is then undone separately, the latest first, with its own inputs, approval and
 * output. That includes the output of a script that failed. If the undo needs an output that is not
 * known, the run asks.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.changes;

import org.jspecify.annotations.NullMarked;
