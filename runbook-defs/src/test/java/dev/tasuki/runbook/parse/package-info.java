@NullMarked
package dev.tasuki.runbook.parse;

import org.jspecify.annotations.NullMarked;
