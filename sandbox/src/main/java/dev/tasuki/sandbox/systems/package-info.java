/**
 * Stand-ins for Alertmanager, Datadog, PagerDuty, Jira, GitHub and GitLab. Enter by {@link
 * dev.tasuki.sandbox.systems.SystemsStandIn}. They share no code with the hands that they check.
 */
@NullMarked
package dev.tasuki.sandbox.systems;

import org.jspecify.annotations.NullMarked;
