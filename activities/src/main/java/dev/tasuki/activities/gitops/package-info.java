/**
 * Ties a cluster to Git: the commit behind a faulty field, the fix that stays, and whether it has
 * arrived.
 */
@NullMarked
package dev.tasuki.activities.gitops;

import org.jspecify.annotations.NullMarked;
