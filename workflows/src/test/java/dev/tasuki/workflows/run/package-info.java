/** Tests of the shell on Temporal's in-memory server, with time skipped, and of its replay. */
@NullMarked
package dev.tasuki.workflows.run;

import org.jspecify.annotations.NullMarked;
