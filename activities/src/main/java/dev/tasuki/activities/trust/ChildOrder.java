package dev.tasuki.activities.trust;

/**
 * The start of a child workflow, as recorded in its parent's history.
 *
 * @param type the child's workflow type
 * @param inputDigest digest of the input bytes, as in {@link ExecutionStart#inputDigest}
 */
public record ChildOrder(String type, String inputDigest) {}
