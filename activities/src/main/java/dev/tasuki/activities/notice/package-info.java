/**
 * Carries the notices of an incident to responders: by Slack, pager, phone and mail.
 *
 * <p>Enter by {@link dev.tasuki.activities.notice.DeliverNotice}. Who is told what, and when again,
 * is decided by the workflow of the incident and not here.
 */
@NullMarked
package dev.tasuki.activities.notice;

import org.jspecify.annotations.NullMarked;
