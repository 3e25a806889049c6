/** Notices and pages that workflows send, and the answers to them. */
@NullMarked
package dev.tasuki.protocol.notice;

import org.jspecify.annotations.NullMarked;
