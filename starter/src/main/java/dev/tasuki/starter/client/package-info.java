/**
 * Runs that other systems start, and the call-backs to them. Enter at {@link
 * dev.tasuki.starter.client.ClientStarts}.
 */
@NullMarked
package dev.tasuki.starter.client;

import org.jspecify.annotations.NullMarked;
