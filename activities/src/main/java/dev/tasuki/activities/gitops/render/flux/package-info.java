/**
 * Renders as Flux's controllers do. Start at {@code KustomizationRendering} and {@code
 * ReleaseRendering}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render.flux;

import org.jspecify.annotations.NullMarked;
