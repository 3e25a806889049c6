/** Notices of incidents through Temporal, to a pager, a mail server and phones on this machine. */
@NullMarked
package dev.tasuki.activities.notice;

import org.jspecify.annotations.NullMarked;
