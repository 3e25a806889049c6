/** Makes text safe for a terminal, and fits it to its width. */
@NullMarked
package dev.tasuki.runs.terminal;

import org.jspecify.annotations.NullMarked;
