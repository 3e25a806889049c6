/**
 * Sends mail by SMTP or Amazon SES.
 *
 * <p>Enter by {@link dev.tasuki.activities.systems.mail.SendMailHandler}.
 */
@NullMarked
package dev.tasuki.activities.systems.mail;

import org.jspecify.annotations.NullMarked;
