/**
 * What an installation has decided about incidents beforehand: what follows from a severity, and
 * who has to be told outside.
 *
 * <p>Enter by {@link dev.tasuki.incidents.rule.IncidentRules}. No secret and no clock comes in: the
 * rules travel in workflows.
 */
@NullMarked
package dev.tasuki.incidents.rule;

import org.jspecify.annotations.NullMarked;
