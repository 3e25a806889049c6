/**
 * What an installation knows of itself: freezes, runbooks and services.
 *
 * <p>Enter by {@link dev.tasuki.activities.knowledge.ChangeFreezeHandler}, {@link
 * dev.tasuki.activities.knowledge.MatchRunbooksHandler} and {@link
 * dev.tasuki.activities.knowledge.DescribeServiceHandler}.
 */
@NullMarked
package dev.tasuki.activities.knowledge;

import org.jspecify.annotations.NullMarked;
