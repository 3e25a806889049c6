/**
 * Who may do what in tasuki.yml: members, groups, on-call schedules, API clients, policy, channels
 * and freezes.
 */
@NullMarked
package dev.tasuki.configuration.policy;

import org.jspecify.annotations.NullMarked;
