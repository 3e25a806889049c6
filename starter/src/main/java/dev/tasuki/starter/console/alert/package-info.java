/** The page of received alerts. */
@NullMarked
package dev.tasuki.starter.console.alert;

import org.jspecify.annotations.NullMarked;
