/**
 * Programs that write new versions to Git, and would bring a bad one back: Argo CD Image Updater,
 * Flux's image automation, Renovate and Dependabot. Start at {@link
 * dev.tasuki.activities.gitops.updaters.Updaters}.
 */
@NullMarked
package dev.tasuki.activities.gitops.updaters;

import org.jspecify.annotations.NullMarked;
