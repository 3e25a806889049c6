/**
 * What an installation knows of itself: freezes, runbooks and services.
 *
 * <p>Enter by {@link dev.tasuki.knowledge.ChangeFreezeHand}, {@link
 * dev.tasuki.knowledge.MatchRunbooksHand} and {@link dev.tasuki.knowledge.DescribeServiceHand}.
 */
@NullMarked
package dev.tasuki.knowledge;

import org.jspecify.annotations.NullMarked;
