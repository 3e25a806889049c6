/**
 * The runners in tasuki.yml: where scripts run, under which identities, and which runbooks may use
 * them. Start with {@link dev.tasuki.configuration.runner.Runner}.
 */
@NullMarked
package dev.tasuki.configuration.runner;

import org.jspecify.annotations.NullMarked;
