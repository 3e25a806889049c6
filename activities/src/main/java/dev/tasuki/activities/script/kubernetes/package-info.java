/**
 * Runs scripts in Kubernetes. Start with {@link dev.tasuki.activities.script.kubernetes.PodPlace}.
 */
@NullMarked
package dev.tasuki.activities.script.kubernetes;

import org.jspecify.annotations.NullMarked;
