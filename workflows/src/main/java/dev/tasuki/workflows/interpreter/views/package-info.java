/**
 * A run as users see it. Enter by {@link dev.tasuki.workflows.interpreter.views.RunViews}; the
 * workflow writes the {@code RunExcerpt} that it gives as {@code RunMarkdown}. Nothing here decides
 * anything or gives an order.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.views;

import org.jspecify.annotations.NullMarked;
