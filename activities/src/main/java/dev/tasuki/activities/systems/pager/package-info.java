/**
 * Pages responders through PagerDuty.
 *
 * <p>Start at {@link dev.tasuki.activities.systems.pager.PagerDutyEvents}, which sends every event.
 * A page has a key, so that sending it again does not open a second alert.
 */
@NullMarked
package dev.tasuki.activities.systems.pager;

import org.jspecify.annotations.NullMarked;
