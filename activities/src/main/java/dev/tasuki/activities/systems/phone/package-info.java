/**
 * Calls users by Amazon Connect or Twilio.
 *
 * <p>Enter by {@link dev.tasuki.activities.systems.phone.CallPhoneHandler}.
 */
@NullMarked
package dev.tasuki.activities.systems.phone;

import org.jspecify.annotations.NullMarked;
