/** Reads and ends the sessions of PostgreSQL and MySQL. Start with {@link ReadSessionsHandler}. */
@NullMarked
package dev.tasuki.activities.database;

import org.jspecify.annotations.NullMarked;
