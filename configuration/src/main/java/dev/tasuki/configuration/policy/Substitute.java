package dev.tasuki.configuration.policy;

import java.time.LocalDate;

/**
 * Who stands in for a person who is away: has that person's groups meanwhile, and counts as one
 * person.
 *
 * @param by name of the member
 * @param until ISO date, in UTC; from its beginning on nobody stands in
 */
public record Substitute(String by, LocalDate until) {}
