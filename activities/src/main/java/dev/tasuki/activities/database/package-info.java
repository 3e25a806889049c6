/**
 * Reads and ends the sessions of PostgreSQL and MySQL, and watches their statements. Start with
 * {@link ReadSessionsHandler} or {@link ReadStatementsHandler}.
 */
@NullMarked
package dev.tasuki.activities.database;

import org.jspecify.annotations.NullMarked;
