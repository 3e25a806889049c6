/**
 * Scenarios of the AWS fake: resources, answers and faults, read from YAML and simulated.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.aws.scenario.AwsScenario} and {@link
 * dev.tasuki.sandbox.aws.scenario.ScenarioSimulator}. Nothing here is thread-safe or knows moto.
 */
@NullMarked
package dev.tasuki.sandbox.aws.scenario;

import org.jspecify.annotations.NullMarked;
