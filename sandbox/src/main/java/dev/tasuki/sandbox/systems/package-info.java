/**
 * Fakes for Alertmanager, Datadog, PagerDuty, Jira, GitHub and GitLab. Enter by {@link
 * dev.tasuki.sandbox.systems.FakeSystems}. They share no code with the handlers that they check.
 */
@NullMarked
package dev.tasuki.sandbox.systems;

import org.jspecify.annotations.NullMarked;
