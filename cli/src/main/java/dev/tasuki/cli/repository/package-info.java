/**
 * A team's repository of runbooks. {@link dev.tasuki.cli.repository.NewRepository} creates one, and
 * the other classes serve {@code tasuki check} in its CI.
 */
@NullMarked
package dev.tasuki.cli.repository;

import org.jspecify.annotations.NullMarked;
