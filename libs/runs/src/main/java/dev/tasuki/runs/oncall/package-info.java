/**
 * What changes an on-call schedule from outside tasuki.yml: shifts that were taken over, and shifts
 * from PagerDuty. Start with {@link dev.tasuki.runs.oncall.OnCallBoard}.
 */
@NullMarked
package dev.tasuki.runs.oncall;

import org.jspecify.annotations.NullMarked;
