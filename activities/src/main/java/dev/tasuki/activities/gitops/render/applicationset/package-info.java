/** Generates the Applications of an ApplicationSet. Start at {@code ApplicationSetRendering}. */
@NullMarked
package dev.tasuki.activities.gitops.render.applicationset;

import org.jspecify.annotations.NullMarked;
