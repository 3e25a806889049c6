/**
 * The starter's checks for {@code tasuki doctor} (signing key, runbooks, policy, authentication and
 * Slack users), and the Temporal namespace setup for {@code tasuki setup}.
 *
 * <p>Start at {@link dev.tasuki.starter.doctor.StarterDoctorApplication} and {@link
 * dev.tasuki.starter.doctor.NamespaceSetupApplication}, which the CLI runs as child processes.
 */
@NullMarked
package dev.tasuki.starter.doctor;

import org.jspecify.annotations.NullMarked;
