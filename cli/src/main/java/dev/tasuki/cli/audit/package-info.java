/** Commands for auditors: history, journal and evidence. */
@NullMarked
package dev.tasuki.cli.audit;

import org.jspecify.annotations.NullMarked;
