/**
 * Handles forms and manual tasks; approvals are in {@code gates}. Start with {@link
 * dev.tasuki.workflows.interpreter.forms.Forms}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.forms;

import org.jspecify.annotations.NullMarked;
