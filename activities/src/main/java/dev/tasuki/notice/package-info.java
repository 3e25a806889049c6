/**
 * Carries the notices of an incident to people: by Slack, pager, phone and mail.
 *
 * <p>Enter by {@link dev.tasuki.notice.DeliverNotice}. Who is told what, and when again, is decided
 * by the workflow of the incident and not here.
 */
@NullMarked
package dev.tasuki.notice;

import org.jspecify.annotations.NullMarked;
