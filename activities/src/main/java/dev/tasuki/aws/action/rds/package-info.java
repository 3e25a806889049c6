/**
 * Hands that restore a database and put it in the place of another. Begin at {@link
 * RestoreDatabaseHand}.
 */
@NullMarked
package dev.tasuki.aws.action.rds;

import org.jspecify.annotations.NullMarked;
