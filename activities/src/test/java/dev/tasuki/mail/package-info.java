/** Mail through an SMTP server on this machine. */
@NullMarked
package dev.tasuki.mail;

import org.jspecify.annotations.NullMarked;
