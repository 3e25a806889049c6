/** A team's repository: its CI, and the agreement of {@code tasuki check} with the server. */
@NullMarked
package dev.tasuki.e2e.repository;

import org.jspecify.annotations.NullMarked;
