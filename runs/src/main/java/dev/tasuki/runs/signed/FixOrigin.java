package dev.tasuki.runs.signed;

/**
 * Marks a run that carries out what a diagnosis has proposed, and the runs below it.
 *
 * @param diagnosis the id of that run
 * @param finding what it has found, bounded
 * @param openedBy who has asked for the fix, also where the alert counts as the requester
 */
public record FixOrigin(String diagnosis, String finding, Person openedBy) {}
