/**
 * Finds out where Tasuki itself runs, and warns of changes that would interrupt it.
 *
 * <p>Start at {@link dev.tasuki.activities.hosting.HostingWarnings}. A new action that can stop a
 * pod, a node or a cluster needs a row in {@code ClusterDisruptions} or {@code AwsDisruptions}.
 */
@NullMarked
package dev.tasuki.activities.hosting;

import org.jspecify.annotations.NullMarked;
