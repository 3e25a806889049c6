/**
 * The handlers that work on Applications of Argo CD, by its objects and not by its API.
 *
 * <p>Enter by a handler. Clusters are reached by {@code dev.tasuki.activities.kubernetes}; what
 * Argo CD deploys does not come in.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.argocd;

import org.jspecify.annotations.NullMarked;
