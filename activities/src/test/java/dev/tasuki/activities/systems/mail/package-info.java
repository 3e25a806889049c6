/** Mail through an SMTP server on this machine. */
@NullMarked
package dev.tasuki.activities.systems.mail;

import org.jspecify.annotations.NullMarked;
