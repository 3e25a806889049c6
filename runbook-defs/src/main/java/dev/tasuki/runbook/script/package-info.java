/** Scripts in runbooks: how their text is loaded, and how it is read from a definition. */
@NullMarked
package dev.tasuki.runbook.script;

import org.jspecify.annotations.NullMarked;
