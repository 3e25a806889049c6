/**
 * Renders an application at any state of its repositories, and compares the results. Start at
 * {@code RenderedApplication}.
 */
@NullMarked
package dev.tasuki.activities.gitops.compare;

import org.jspecify.annotations.NullMarked;
