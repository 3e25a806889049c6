/** Calls through a fake for Twilio. */
@NullMarked
package dev.tasuki.activities.systems.phone;

import org.jspecify.annotations.NullMarked;
