/**
 * Runs scripts wherever a POSIX shell can be reached, under a supervisor that outlives the
 * connection. Begin at {@link ShellPlace}.
 */
@NullMarked
package dev.tasuki.activities.script.shell;

import org.jspecify.annotations.NullMarked;
