package dev.tasuki.configuration.runner;

import java.util.Optional;

/**
 * Where and as whom a step's script may run, with the runner's defaults filled in.
 *
 * @param host present for SSH and Systems Manager. If the runner does not list it, the place must
 *     verify that it has the runner's EC2 tags
 * @param workload present for a running pod and for a Job from a template
 * @param container absent for the pod's default container
 */
public record RunnerGrant(
    Runner runner,
    RunnerIdentity identity,
    Optional<String> host,
    Optional<RunnerWorkload> workload,
    Optional<String> container) {}
