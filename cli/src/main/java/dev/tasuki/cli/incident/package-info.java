/** Commands for incidents and drills. */
@NullMarked
package dev.tasuki.cli.incident;

import org.jspecify.annotations.NullMarked;
