/**
 * Delivers incident notices to responders by Slack, pager, phone and mail.
 *
 * <p>Start at {@link dev.tasuki.activities.notice.DeliverNotice}. The incident workflow decides
 * recipients, content and reminders.
 */
@NullMarked
package dev.tasuki.activities.notice;

import org.jspecify.annotations.NullMarked;
