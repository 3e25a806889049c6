/** Who is on call, and taking over a shift: {@link dev.tasuki.starter.oncall.OnCallShifts}. */
@NullMarked
package dev.tasuki.starter.oncall;

import org.jspecify.annotations.NullMarked;
