/**
 * Renders an Application as Argo CD's repository server does. Start at {@code
 * ApplicationRendering}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render.argocd;

import org.jspecify.annotations.NullMarked;
