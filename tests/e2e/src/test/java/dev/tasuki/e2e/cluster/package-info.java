/**
 * Tasuki as a team runs it: two workers, two starters, and the released Temporal server on
 * PostgreSQL, each of which dies once.
 *
 * <p>Enter by {@link dev.tasuki.e2e.cluster.ClusterIT}.
 */
@NullMarked
package dev.tasuki.e2e.cluster;

import org.jspecify.annotations.NullMarked;
