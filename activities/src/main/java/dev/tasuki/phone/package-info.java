/**
 * Calls people by Amazon Connect or Twilio.
 *
 * <p>Enter by {@link dev.tasuki.phone.CallPhoneHand}.
 */
@NullMarked
package dev.tasuki.phone;

import org.jspecify.annotations.NullMarked;
