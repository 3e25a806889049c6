/**
 * What an approval binds besides inputs and facts: where a change goes, and the files that a script
 * calls. Gates, standing approvals and rollbacks share this definition. Start at {@link
 * dev.tasuki.runs.binding.Binding}.
 */
@NullMarked
package dev.tasuki.runs.binding;

import org.jspecify.annotations.NullMarked;
