/** Prepares a chart, its dependencies and its values for Helm. Start at {@code HelmTemplate}. */
@NullMarked
package dev.tasuki.activities.gitops.render.helm;

import org.jspecify.annotations.NullMarked;
