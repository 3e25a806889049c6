@NullMarked
package dev.tasuki.runbook.format;

import org.jspecify.annotations.NullMarked;
