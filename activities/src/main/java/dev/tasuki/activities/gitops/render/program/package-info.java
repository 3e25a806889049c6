/**
 * Runs Helm and Kustomize on outside data within limits, and fetches the charts that they need.
 * Start at {@code RenderPrograms} and {@code DeclaredCharts}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render.program;

import org.jspecify.annotations.NullMarked;
