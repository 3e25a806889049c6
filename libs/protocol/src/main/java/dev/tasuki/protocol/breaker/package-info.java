/** What a breaker reports to Slack. */
@NullMarked
package dev.tasuki.protocol.breaker;

import org.jspecify.annotations.NullMarked;
