package dev.tasuki.configuration.policy;

import java.time.LocalDate;

/**
 * The substitute of an absent member. The substitute gets that member's groups, but still counts as
 * one person.
 *
 * @param by the substitute's member name
 * @param until the first day, in UTC, on which the substitution no longer applies
 */
public record Substitute(String by, LocalDate until) {}
