/**
 * What {@code tasuki doctor} looks at with what a starter has: its signing key, runbooks and
 * policy, who may knock, and who users are in Slack. And what {@code tasuki setup} adds to
 * Temporal's namespace.
 *
 * <p>Enter by {@link dev.tasuki.starter.doctor.StarterDoctorApplication} and {@link
 * dev.tasuki.starter.doctor.NamespaceSetupApplication}, which the command line starts as processes.
 */
@NullMarked
package dev.tasuki.starter.doctor;

import org.jspecify.annotations.NullMarked;
