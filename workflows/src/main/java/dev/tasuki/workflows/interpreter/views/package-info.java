/**
 * Builds the views of a run, without deciding anything or issuing orders. Start with {@link
 * dev.tasuki.workflows.interpreter.views.RunViews}, whose excerpts {@code RunMarkdown} renders.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.views;

import org.jspecify.annotations.NullMarked;
