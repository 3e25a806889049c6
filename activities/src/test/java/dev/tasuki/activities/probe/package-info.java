/** Probes against servers on this machine. Databases are tried in the sandbox's tests. */
@NullMarked
package dev.tasuki.activities.probe;

import org.jspecify.annotations.NullMarked;
