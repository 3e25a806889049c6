/**
 * Handlers that restore a database and put it in the place of another. Begin at {@link
 * RestoreDatabaseHandler}.
 */
@NullMarked
package dev.tasuki.activities.aws.action.rds;

import org.jspecify.annotations.NullMarked;
