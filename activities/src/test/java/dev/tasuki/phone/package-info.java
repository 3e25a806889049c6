/** Calls through a stand-in for Twilio. */
@NullMarked
package dev.tasuki.phone;

import org.jspecify.annotations.NullMarked;
