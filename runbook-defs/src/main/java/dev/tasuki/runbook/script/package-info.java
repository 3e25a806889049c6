/** Loads the scripts of a runbook as literal text, and reads them from its definition. */
@NullMarked
package dev.tasuki.runbook.script;

import org.jspecify.annotations.NullMarked;
