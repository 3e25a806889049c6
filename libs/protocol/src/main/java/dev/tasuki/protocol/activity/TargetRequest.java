package dev.tasuki.protocol.activity;

/**
 * Looks up, in the worker's configuration, the target of a step that overrides the run's target.
 *
 * @param name the name of a configured cluster or account
 */
public record TargetRequest(String name) {}
