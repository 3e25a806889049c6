/**
 * Scenarios of the AWS stand-in: resources, answers and faults, read from YAML and played.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.aws.scenario.AwsScenario} and {@link
 * dev.tasuki.sandbox.aws.scenario.ScenarioPlayer}. Nothing here is thread-safe or knows moto.
 */
@NullMarked
package dev.tasuki.sandbox.aws.scenario;

import org.jspecify.annotations.NullMarked;
