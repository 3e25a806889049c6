/**
 * Who sent a post of alerts: tokens and signatures, on the raw bytes. Enter by {@link
 * dev.tasuki.starter.alert.sender.Integrations}.
 */
@NullMarked
package dev.tasuki.starter.alert.sender;

import org.jspecify.annotations.NullMarked;
