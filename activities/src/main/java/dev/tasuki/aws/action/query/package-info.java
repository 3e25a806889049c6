/** Hands that run a query and wait for its rows. Begin at {@link QueryLogsHand}. */
@NullMarked
package dev.tasuki.aws.action.query;

import org.jspecify.annotations.NullMarked;
