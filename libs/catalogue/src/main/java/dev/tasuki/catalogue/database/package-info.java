/** The sessions of PostgreSQL and MySQL: {@link ReadSessions} and {@link EndSessions}. */
@NullMarked
package dev.tasuki.catalogue.database;

import org.jspecify.annotations.NullMarked;
