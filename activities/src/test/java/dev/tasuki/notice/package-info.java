/** Notices of incidents through Temporal, to a pager, a mail server and phones on this machine. */
@NullMarked
package dev.tasuki.notice;

import org.jspecify.annotations.NullMarked;
