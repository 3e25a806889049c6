/**
 * Processes of a sandbox or of {@code tasuki server}: started, awaited, stopped, killed, and never
 * left behind, whatever becomes of the process that started them.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.process.ChildProcess}, or by the servers and applications
 * made of it. {@link dev.tasuki.sandbox.process.Supervisor} notices when one crashes.
 */
@NullMarked
package dev.tasuki.sandbox.process;

import org.jspecify.annotations.NullMarked;
