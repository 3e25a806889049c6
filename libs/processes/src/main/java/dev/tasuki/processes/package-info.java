/**
 * Starts, awaits and stops the child processes of {@code tasuki server}, a local run or a sandbox.
 * None is left behind, whatever becomes of its parent.
 *
 * <p>Start at {@link dev.tasuki.processes.ChildProcess}. {@link dev.tasuki.processes.Supervisor}
 * notices when one crashes.
 */
@NullMarked
package dev.tasuki.processes;

import org.jspecify.annotations.NullMarked;
