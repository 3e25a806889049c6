/**
 * Sends mail by SMTP or Amazon SES.
 *
 * <p>Enter by {@link dev.tasuki.mail.SendMailHand}.
 */
@NullMarked
package dev.tasuki.mail;

import org.jspecify.annotations.NullMarked;
