/** Handlers that run a query and wait for its rows. Begin at {@link QueryLogsHandler}. */
@NullMarked
package dev.tasuki.activities.aws.action.query;

import org.jspecify.annotations.NullMarked;
